package dev.quorate.etcd;

import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.Launch;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.keys.Usage;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.port.Clock;
import dev.quorate.etcd.connection.BotCertificateFiles;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.EtcdHttpClient;
import dev.quorate.etcd.connection.EtcdHttpConnection;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.PortProbe;
import dev.quorate.etcd.connection.TlsContextCache;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;

/// Reads the parts of an endpoint's vitals side by side, each over a connection of its own. Through a costly tunnel
/// the requests over HTTP take turns on one connection.
record EndpointVitalsReader(
        EtcdAccess access,
        EtcdHttpClient httpClient,
        RootRoleProbe rootCheck,
        KeyspaceReader contents,
        DeadlineExecutor executor,
        Clock clock,
        AtomicReference<Optional<BotCertificateFiles>> lastFiles) {

    Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration within) {
        var deadline = GrpcDeadlines.after(within);
        var counts = parts.contains(Vitals.Part.KEY_HISTORY);
        var metrics = startIfWanted(counts || parts.contains(Vitals.Part.METRICS), () -> readMetrics(endpoint, within));
        var keys =
                startIfWanted(counts, () -> contents.readKeyHistory(endpoint, awaitMetrics(metrics, within), deadline));
        var gateway = startIfWanted(parts.contains(Vitals.Part.GATEWAY), () -> {
            if (httpClient.sharesConnections()) {
                var _ = awaitMetrics(metrics, within);
            }
            return hasGateway(endpoint, within);
        });
        var launch = startIfWanted(parts.contains(Vitals.Part.LAUNCH), () -> readLaunch(endpoint, within));
        var followers = startIfWanted(parts.contains(Vitals.Part.FOLLOWERS), () -> readFollowers(endpoint, within));
        var denial = startIfWanted(parts.contains(Vitals.Part.DENIAL), () -> rootCheck.findDenial(endpoint, within));
        var kubernetes = startIfWanted(
                parts.contains(Vitals.Part.KUBERNETES),
                () -> contents.readClientKeys(endpoint, within, ClientKeysReader::hasKubernetes));
        var clients = startIfWanted(
                parts.contains(Vitals.Part.CLIENTS),
                () -> contents.readClientKeys(endpoint, within, ClientKeysReader::readClients));
        var own = BotCertificateFiles.read(access, lastFiles.get());
        lastFiles.set(Optional.of(own));
        var shakes = parts.contains(Vitals.Part.HANDSHAKE);
        var isNewClient = parts.contains(Vitals.Part.NEW_CLIENT);
        var port = startIfWanted(isNewClient || shakes || parts.contains(Vitals.Part.CONNECTION), () -> {
            // It ends a little earlier, to hand over what it has seen until then.
            var probe = new PortProbe(endpoint, access.tunnel(), GrpcDeadlines.shorten(deadline, within.dividedBy(10)));
            if (isNewClient) {
                return Optional.of(probe.tryAsNewClient(own));
            }
            return Optional.of(shakes ? probe.tryHandshake(own) : probe.tryConnect());
        });
        // The scan computes for long, so it stays on the thread that the caller has chosen for it.
        var usage = parts.contains(Vitals.Part.USAGE)
                ? Optional.of(contents.readUsage(endpoint, within))
                : Optional.<Usage>empty();
        var history = awaitPart(keys, deadline);
        return Vitals.NONE
                .withCredentials(own.credentials())
                .withClientPort(awaitPart(port, deadline).orElseGet(Contact.Untried::new))
                .withDenial(awaitPart(denial, deadline))
                .withSamples(awaitPart(metrics, deadline).stream().toList())
                .withContents(new Contents(
                        awaitPart(kubernetes, deadline),
                        usage,
                        history,
                        awaitPart(clients, deadline),
                        awaitPart(followers, deadline)))
                .withGateway(awaitPart(gateway, deadline))
                .withLaunch(awaitPart(launch, deadline));
    }

    /// Waits at most half of the time for the metrics, and leaves the rest to the key search.
    private static Optional<Metrics> awaitMetrics(Future<Optional<Metrics>> metrics, Duration within) {
        try {
            return GrpcDeadlines.await(metrics, GrpcDeadlines.after(within.dividedBy(2)));
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    /// etcd asks for no login here.
    private Optional<Metrics> readMetrics(Url endpoint, Duration within) {
        try (var http = connect(endpoint, within)) {
            var text = http.getLarge("/metrics").body();
            return Metrics.parse(clock.now(), text);
        } catch (IOException | TlsContextCache.UnusableFilesException _) {
            return Optional.empty();
        }
    }

    /// Asks what Patroni asks first. A gateway that wants a login is there too.
    private Optional<Boolean> hasGateway(Url endpoint, Duration within) {
        try (var http = connect(endpoint, within)) {
            var answer = http.query("/v3/cluster/member/list", "{}");
            return Optional.of(answer.status() != 404);
        } catch (IOException | TlsContextCache.UnusableFilesException _) {
            return Optional.empty();
        }
    }

    /// etcd shows its command line without a login.
    private Optional<Launch> readLaunch(Url endpoint, Duration within) {
        try (var http = connect(endpoint, within)) {
            var words = new ArrayList<String>();
            http.get("/debug/vars").json().path("cmdline").forEach(word -> words.add(word.asText()));
            return Launch.of(words);
        } catch (IOException | TlsContextCache.UnusableFilesException _) {
            return Optional.empty();
        }
    }

    /// Only a leader has a `progress`. etcd 2 and 3.3 call the state `ProgressStateReplicate`.
    private Optional<Contents.Followers> readFollowers(Url endpoint, Duration within) {
        try (var http = connect(endpoint, within)) {
            var known = new HashSet<MemberId>();
            var replicating = new HashSet<MemberId>();
            for (var entry : http.get("/debug/vars")
                    .json()
                    .path("raft.status")
                    .path("progress")
                    .properties()) {
                var id = MemberId.parse(entry.getKey());
                id.ifPresent(known::add);
                if (entry.getValue().path("state").asText().endsWith("StateReplicate")) {
                    id.ifPresent(replicating::add);
                }
            }
            return Optional.of(new Contents.Followers(Set.copyOf(known), Set.copyOf(replicating)));
        } catch (IOException | TlsContextCache.UnusableFilesException _) {
            return Optional.empty();
        }
    }

    private EtcdHttpConnection connect(Url endpoint, Duration within) {
        return httpClient.openForReads(endpoint, Optional.empty(), within);
    }

    private <T> Future<Optional<T>> startIfWanted(boolean wanted, Callable<Optional<T>> part) {
        return executor.threads().submit(() -> wanted ? part.call() : Optional.<T>empty());
    }

    private static <T> Optional<T> awaitPart(Future<Optional<T>> part, Deadline deadline) {
        try {
            return GrpcDeadlines.await(part, deadline);
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        } finally {
            part.cancel(true);
        }
    }
}
