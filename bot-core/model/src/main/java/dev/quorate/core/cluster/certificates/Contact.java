package dev.quorate.core.cluster.certificates;

import java.util.List;

/// The result of a TCP or TLS connection attempt to a port, before etcd's API is used.
public sealed interface Contact {

    record Untried() implements Contact {}

    /// The bot's resolver has no address for this name.
    record Unresolved(String name) implements Contact {}

    /// Nothing listens there, or a firewall rejects.
    record Refused() implements Contact {}

    /// There is no route, or packets are dropped.
    record Unreachable() implements Contact {}

    /// The port takes connections. Nothing more is known.
    record Open() implements Contact {}

    /// A client that connects for the first time does not get in.
    record Failed(Cause cause) implements Contact {
        public enum Cause {
            REFUSED("the connection is refused"),
            DROPPED("the connection is rejected or dropped on the way"),
            NO_CERTIFICATE("etcd ends the TLS handshake before it shows a certificate"),
            NO_ANSWER("the port accepts the connection, but etcd does not answer");

            private final String clause;

            Cause(String clause) {
                this.clause = clause;
            }

            public String clause() {
                return clause;
            }
        }
    }

    /// etcd answers there without TLS.
    record Plain() implements Contact {}

    /// The port speaks TLS.
    ///
    /// - `dialed`: the name or address that the certificate has to be for
    /// - `authorities`: the subjects of those whose client certificates the running process takes, if it said so
    /// - `refusesUs`: whether the bot trusted the member, and the member then ended the connection
    record Tls(String dialed, CertificateChain shown, List<String> authorities, boolean refusesUs) implements Contact {
        public Tls {
            authorities = List.copyOf(authorities);
        }
    }
}
