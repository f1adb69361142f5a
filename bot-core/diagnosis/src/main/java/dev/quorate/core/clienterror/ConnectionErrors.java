package dev.quorate.core.clienterror;

import static dev.quorate.core.clienterror.ClientError.Kind.OUTAGE;
import static dev.quorate.core.clienterror.ClientError.Kind.SPECIFIC;
import static dev.quorate.core.clienterror.ClientError.Kind.VAGUE;

import java.util.List;

/// The errors of gRPC, TLS and the network, in the words of Go, Java, Python and curl. Most do not say which server
/// was called, so their meanings do not claim that it was etcd.
final class ConnectionErrors {
    static final List<ClientError> ALL = List.of(
            // Sizes and pings.
            ClientError.of(
                            "received message larger than max (4 MiB)",
                            SPECIFIC,
                            "The answer was larger than the 4 MiB that a gRPC client accepts by default.",
                            "Read the keys in pages, with a limit. Or raise the client's limit: maxInboundMessageSize"
                                    + " in Java, grpc.max_receive_message_length in Python.")
                    .onlyAs("received message larger than max & vs. 4194304", "gRPC message exceeds maximum size"),
            ClientError.of(
                            "message larger than max (2 GiB)",
                            SPECIFIC,
                            "The answer to one read was larger than 2 GiB, which is the most that etcd sends.",
                            "Read the keys in pages, with a limit. Such a read can exhaust a member's memory. `space`"
                                    + " shows which keys are that large.")
                    .onlyAs("trying to send message larger than max & vs. 2147483647"),
            ClientError.of(
                            "received message larger than max",
                            SPECIFIC,
                            "The receiver refused a gRPC message. etcd does that with a request that exceeds"
                                    + " max-request-bytes by more than 512 KiB. If it was a read, the limit is the"
                                    + " client's own.",
                            "Make the value smaller, or split it over several keys.")
                    .withShownFacts(SettingFact.MAX_REQUEST_BYTES)
                    .orChange("If it must be that large, raise max-request-bytes on every member, to 10 MiB at most."
                            + " Large writes delay all others."),
            ClientError.of(
                            "trying to send message larger than max",
                            SPECIFIC,
                            "The client refused to send a request above its own limit, which is 2 MiB for Go clients."
                                    + " The request never reached etcd.",
                            "Make the value smaller. Otherwise both the client's MaxCallSendMsgSize and etcd's"
                                    + " max-request-bytes must allow it. kube-apiserver has no flag for its limit.")
                    .or("Sent message larger than max")
                    .withShownFacts(SettingFact.MAX_REQUEST_BYTES),
            ClientError.of(
                            "too_many_pings",
                            SPECIFIC,
                            "The server closed the connection, because the client sent keepalive pings too often, or"
                                    + " while it had no request open.",
                            "Set the client's keepalive time above etcd's grpc-keepalive-min-time, and switch off its"
                                    + " pings without a stream.")
                    .or("ENHANCE_YOUR_CALM")
                    .withShownFacts(SettingFact.GRPC_KEEPALIVE_MIN_TIME),
            ClientError.of(
                            "too many open files",
                            SPECIFIC,
                            "The process that logged it has used all its file descriptors, usually for connections."
                                    + " That can be etcd or a client.",
                            "Look for a client that opens connections and never closes them. If the number is"
                                    + " legitimate, raise LimitNOFILE in the unit of the process that logged it.")
                    .withShownFacts(ClusterFact.OPEN_FILES)
                    .causedBy("too-many-open-files"),
            // TLS.
            ClientError.of(
                            "x509: certificate has expired or is not yet valid",
                            SPECIFIC,
                            "A certificate is outside its period of validity, or the clock of the machine that checked"
                                    + " it is wrong.",
                            "Check the client's own certificate, its CA file and its clock.")
                    .or(
                            "x509: certificate has expired",
                            "tls: expired certificate",
                            "alert certificate expired",
                            "certificate verify failed: certificate has expired",
                            "certificate verify failed: certificate is not yet valid",
                            "CertificateExpiredException",
                            "SSL certificate problem: certificate has expired",
                            "fatal alert: certificate_expired")
                    .withShownFacts(ClusterFact.CERTIFICATE_END)
                    .causedBy(
                            "certificate-expired",
                            "certificate-not-yet-valid",
                            "certificate-not-reloaded",
                            "clock-skew"),
            ClientError.of(
                            "x509: certificate signed by unknown authority",
                            SPECIFIC,
                            "The side that logged it does not trust the CA that signed the other side's certificate.",
                            "Give the client the CA file of etcd, as with `etcdctl --cacert`. With kubeadm, that is"
                                    + " pki/etcd/ca.crt, and not pki/ca.crt. Do not switch off the verification.")
                    .or(
                            "unable to get local issuer certificate",
                            "PKIX path building failed",
                            "certificate verify failed: self-signed certificate",
                            "SSL certificate problem: self-signed certificate")
                    .withShownFacts(ClusterFact.CERTIFICATE_ISSUER)
                    .causedBy("certificate-wrong-authority", "certificate-ca-not-read", "certificate-not-reloaded"),
            ClientError.of(
                            "x509: certificate is valid for other names",
                            SPECIFIC,
                            "The server's certificate does not list the name or the address that the client called.",
                            "Have the client call a name that the certificate lists, or get a certificate with that"
                                    + " name. Do not switch off the verification.")
                    .onlyAs(
                            "x509: certificate is valid for",
                            "x509: certificate is not valid for any names",
                            "doesn't contain any IP SANs",
                            "x509: certificate relies on legacy Common Name",
                            "certificate verify failed: Hostname mismatch",
                            "certificate verify failed: IP address mismatch",
                            "No subject alternative names matching",
                            "No subject alternative DNS name matching",
                            "no alternative certificate subject name matches")
                    .withShownFacts(ClusterFact.CERTIFICATE_NAMES)
                    .causedBy("certificate-wrong-names"),
            ClientError.of(
                            "x509: certificate specifies an incompatible key usage",
                            SPECIFIC,
                            "A certificate was used by a client but allows only server authentication, or the reverse."
                                    + " etcd's JSON gateway uses the server's certificate as a client too.",
                            "Get a certificate with the missing usage: clientAuth or serverAuth.")
                    .causedBy("certificate-lacks-usage"),
            ClientError.of(
                            "tls: certificate required",
                            SPECIFIC,
                            "The server demands a client certificate, and the client sent none that fits. etcd demands"
                                    + " one if client-cert-auth or trusted-ca-file is set.",
                            "Give the client a certificate from that CA, and its key, as with `etcdctl --cert` and"
                                    + " `--key`.")
                    .or(
                            "alert certificate required",
                            "fatal alert: certificate_required",
                            "tls: client didn't provide a certificate")
                    .withShownFacts(SettingFact.CLIENT_CERT_AUTH, SettingFact.TRUSTED_CA_FILE),
            ClientError.of(
                            "tls: bad certificate",
                            SPECIFIC,
                            "The other side rejected the certificate of the side that logged it. In a client's log,"
                                    + " that is the client's certificate. In etcd's log, the caller did not trust the"
                                    + " member.",
                            "Read the log of the other side, which has the reason. Check that the client's certificate"
                                    + " is valid and from etcd's CA, and that the client has etcd's CA file.")
                    .or(
                            "alert bad certificate",
                            "fatal alert: bad_certificate",
                            "tls: unknown certificate authority",
                            "alert unknown ca")
                    .withShownFacts(SettingFact.TRUSTED_CA_FILE, ClusterFact.CERTIFICATE_END)
                    .causedBy(
                            "certificate-expired",
                            "certificate-refused",
                            "certificate-wrong-authority",
                            "certificate-wrong-names",
                            "certificate-lacks-usage",
                            "certificate-ca-not-read",
                            "certificate-not-reloaded"),
            ClientError.of(
                            "tls: first record does not look like a TLS handshake",
                            SPECIFIC,
                            "One side of the connection speaks TLS, and the other does not.",
                            "Use the scheme of etcd's URLs in the client: https with a CA file, or http without one.")
                    .or(
                            "server gave HTTP response to HTTPS client",
                            "Client sent an HTTP request to an HTTPS server",
                            "malformed HTTP response & x15",
                            "wrong version number & SSL",
                            "not an SSL/TLS record",
                            "tls: oversized record received")
                    .withShownFacts(ClusterFact.ENDPOINTS)
                    .causedBy("peer-scheme-differs", "client-url-wrong"),
            // HTTP.
            ClientError.of(
                            "404 page not found (/v2)",
                            SPECIFIC,
                            "The client uses the v2 API. That is off by default since etcd 3.4, and was removed in"
                                    + " 3.6.",
                            "Switch the client to v3: `etcd3` in place of `etcd` in Patroni, or ETCDCTL_API=3. v3 does"
                                + " not see the keys of v2, so pause a running Patroni cluster first, and switch all"
                                + " its nodes together.")
                    .onlyAs(
                            "404 page not found & /v2",
                            "response is invalid json. The endpoint is probably not valid etcd cluster endpoint")
                    .withShownFacts(ClusterFact.VERSIONS),
            ClientError.of(
                            "404 page not found",
                            SPECIFIC,
                            "The server has nothing at this path. etcd answers so under /v3 if its JSON gateway is"
                                    + " off, under /v2 if its v2 API is off, and on its peer and metrics ports.",
                            "Check the client's port and path. Since etcd 3.4, the path begins with /v3, and /v3alpha"
                                + " is gone. The v2 API, which Patroni uses with `etcd:` instead of `etcd3:`, is off"
                                + " by default since 3.4.")
                    .withShownFacts(ClusterFact.GATEWAY, ClusterFact.ENDPOINTS)
                    .causedBy("gateway-off"),
            // The network.
            ClientError.of(
                            "no such host",
                            SPECIFIC,
                            "The caller's DNS did not resolve the name of the server.",
                            "Check the name and the resolver on the caller's machine.")
                    .onlyAs(
                            "no such host & lookup",
                            "Name or service not known",
                            "Temporary failure in name resolution",
                            "UnknownHostException",
                            "Could not resolve host")
                    .withShownFacts(ClusterFact.ENDPOINTS)
                    .causedBy("peer-name-unresolved", "client-url-wrong"),
            ClientError.of(
                            "connection refused",
                            OUTAGE,
                            "Nothing listened at the address that was called, or a firewall rejected the connection.",
                            "Compare the client's endpoints with those addresses. Without `--endpoints`, etcdctl calls"
                                    + " 127.0.0.1:2379.")
                    .or("ECONNREFUSED")
                    .withShownFacts(ClusterFact.DIALED, ClusterFact.ENDPOINTS, SettingFact.LISTEN_CLIENT_URLS)
                    .causedBy(
                            "client-url-wrong",
                            "new-connections-fail",
                            "peer-url-wrong",
                            "peer-port-blocked",
                            "member-left-over",
                            "bot-blocked-from-client-port",
                            "quorum-hidden"),
            ClientError.of(
                            "no route to host",
                            OUTAGE,
                            "The connection got no answer from the host. The host was down, or a firewall or a route"
                                    + " is in the way.",
                            "Compare the client's endpoints with those addresses, and test the port from the client's"
                                    + " machine.")
                    .or(
                            "i/o timeout & dial tcp",
                            "ConnectTimeoutError",
                            "connect: connection timed out",
                            "network is unreachable")
                    .withShownFacts(ClusterFact.DIALED, ClusterFact.ENDPOINTS)
                    .causedBy(
                            "client-url-wrong",
                            "new-connections-fail",
                            "peer-url-wrong",
                            "peer-port-blocked",
                            "member-left-over",
                            "bot-blocked-from-client-port",
                            "quorum-hidden"),
            ClientError.of(
                            "connection closed during the handshake",
                            SPECIFIC,
                            "The server closed a new connection at once. Usually one side speaks TLS and the other"
                                    + " does not, or the client's certificate is missing.",
                            "Use the scheme of etcd's URLs in the client. For https, give it the CA file, a"
                                    + " certificate and its key.")
                    .onlyAs(
                            "authentication handshake failed: EOF",
                            "error reading server preface: EOF",
                            "connection reset by peer & error reading server preface",
                            "connection reset by peer & authentication handshake failed",
                            "connection closed before server preface received")
                    .withShownFacts(ClusterFact.ENDPOINTS, SettingFact.CLIENT_CERT_AUTH)
                    .causedBy("certificate-unusable", "new-connections-fail", "too-many-open-files"),
            ClientError.of(
                            "connection reset by peer",
                            VAGUE,
                            "An open connection was closed. A member restarted, or a proxy or a firewall ended an idle"
                                    + " connection.",
                            "The client can reconnect. If that happens at regular times, check the idle timeout of the"
                                    + " proxy.")
                    .or(
                            "transport is closing",
                            "error reading from server: EOF",
                            "received prior goaway",
                            "keepalive ping failed to receive ACK")
                    .withShownFacts(ClusterFact.ENDPOINTS),
            ClientError.of(
                            "context deadline exceeded",
                            VAGUE,
                            "The client's own timeout ended before it had an answer. It says that for a slow cluster,"
                                    + " and also if it could not connect at all. A write may have been applied all the"
                                    + " same.",
                            "Check the client's endpoints, their scheme, its certificates, and any firewall on its"
                                    + " way. The line above the error often has the cause, so paste that too.")
                    .or(
                            "etcdserver: context deadline exceeded",
                            "DEADLINE_EXCEEDED",
                            "ReadTimeoutError",
                            "i/o timeout",
                            "Client.Timeout exceeded")
                    .withShownFacts(ClusterFact.LEADER, ClusterFact.ENDPOINTS)
                    .causedBy(
                            "new-connections-fail",
                            "certificate-expired",
                            "client-url-wrong",
                            "bot-blocked-from-client-port"));

    private ConnectionErrors() {}
}
