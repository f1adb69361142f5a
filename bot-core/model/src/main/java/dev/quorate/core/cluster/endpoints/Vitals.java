package dev.quorate.core.cluster.endpoints;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The diagnostic data of one endpoint, read only to find a cause.
///
/// - `credentials`: what the bot shows there
/// - `denial`: why etcd turns the bot away, if it does
/// - `samples`: of the member's metrics, the oldest first; at most two
/// - `peerPort`: what the member's peer port shows
/// - `resampled`: whether a second sample was tried, so that missing metrics are no accident
/// - `gateway`: whether the member serves its JSON gateway, if that was tried
/// - `launch`: how the member was started, if that was read
@Copyable
public record Vitals(
        Credentials credentials,
        Contact clientPort,
        Optional<Denial> denial,
        List<Metrics> samples,
        Contact peerPort,
        boolean resampled,
        Contents contents,
        Optional<Boolean> gateway,
        Optional<Launch> launch)
        implements VitalsBuilder.With {

    public static final Vitals NONE = new Vitals(
            Credentials.NONE,
            new Contact.Untried(),
            Optional.empty(),
            List.of(),
            new Contact.Untried(),
            false,
            Contents.UNKNOWN,
            Optional.empty(),
            Optional.empty());

    /// What can be asked for.
    public enum Part {
        /// Whether the port takes a connection. A frozen member does not delay this.
        CONNECTION,
        /// CONNECTION, and what the port speaks and shows.
        HANDSHAKE,
        /// Whether a client gets an answer that connects for the first time, and which certificate it is shown.
        NEW_CLIENT,
        DENIAL,
        METRICS,
        GATEWAY,
        /// Whether Kubernetes keeps its data there.
        KUBERNETES,
        /// What fills the database. The member sends all of it for that.
        USAGE,
        /// The number of keys, now and at some earlier revisions.
        KEY_HISTORY,
        /// What the member's command line tells of its installation.
        LAUNCH,
        /// Which programs keep their data there, with Patroni's settings.
        CLIENTS,
        /// What Raft on a leader says of the members.
        FOLLOWERS
    }

    public enum Denial {
        NO_USER,
        WRONG_PASSWORD,
        TOKEN_REFUSED,
        NOT_ROOT
    }

    public Vitals {
        samples = List.copyOf(samples);
    }

    public Optional<Metrics> latest() {
        return samples.isEmpty() ? Optional.empty() : Optional.of(samples.getLast());
    }

    /// The size in bytes at which this member's database raises NOSPACE. Empty if it was not read, or there is none.
    public Optional<Long> quota() {
        return latest().flatMap(sample -> sample.of(Metric.QUOTA)).filter(bytes -> bytes > 0);
    }

    /// Returns what the counters have gained between the two samples; empty if etcd has restarted between them.
    public Optional<Metrics> gained() {
        var isOfOneProcess = samples.size() >= 2
                && samples.getFirst().started().equals(samples.getLast().started());
        return isOfOneProcess ? Optional.of(samples.getLast().minus(samples.getFirst())) : Optional.empty();
    }

    /// Takes from a later reading what that has found.
    public Vitals completedBy(Vitals later) {
        var port = later.clientPort instanceof Contact.Untried ? clientPort : later.clientPort;
        var denied = later.denial.or(() -> denial);
        return withCredentials(later.credentials).withClientPort(port).withDenial(denied);
    }

    /// Returns this reading with the last sample of an earlier one, and its certificates if this has none.
    public Vitals following(Vitals earlier) {
        var both = samples.isEmpty()
                ? samples
                : Stream.concat(earlier.latest().stream(), latest().stream()).toList();
        var port = clientPort instanceof Contact.Untried ? earlier.clientPort : clientPort;
        var peer = peerPort instanceof Contact.Untried ? earlier.peerPort : peerPort;
        // Only some polls read the rest, so a finding that rests on it would come and go.
        return withClientPort(port)
                .withSamples(both)
                .withPeerPort(peer)
                .withContents(Contents.UNKNOWN)
                .withGateway(Optional.empty())
                .withLaunch(Optional.empty());
    }

    public Vitals sampledAgain(List<Metrics> all, Contact peer) {
        return withSamples(all).withPeerPort(peer).withResampled(true);
    }
}
