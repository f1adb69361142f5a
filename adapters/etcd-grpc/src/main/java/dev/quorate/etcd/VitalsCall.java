package dev.quorate.etcd;

import dev.quorate.core.cluster.Contact;
import dev.quorate.core.cluster.Contents;
import dev.quorate.core.cluster.Metrics;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.port.Clock;
import io.grpc.Deadline;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;

/// Reads the parts of an endpoint's vitals side by side, each over a connection of its own.
record VitalsCall(
        EtcdAccess access, Trust trust, RootCheck rootCheck, ContentsCall contents, CallThreads executor, Clock clock) {

    Vitals at(Url endpoint, Set<Vitals.Part> parts, Duration within) {
        var deadline = Waits.deadline(within);
        var counts = parts.contains(Vitals.Part.KEY_HISTORY);
        var metrics = begin(counts || parts.contains(Vitals.Part.METRICS), () -> metrics(endpoint, within));
        var keys = begin(counts, () -> contents.keyHistory(endpoint, early(metrics, within), deadline));
        var gateway = begin(parts.contains(Vitals.Part.GATEWAY), () -> gateway(endpoint, within));
        var denial = begin(parts.contains(Vitals.Part.DENIAL), () -> rootCheck.denial(endpoint, within));
        var kubernetes = begin(parts.contains(Vitals.Part.KUBERNETES), () -> contents.hasKubernetes(endpoint, within));
        var usage = begin(
                parts.contains(Vitals.Part.USAGE),
                () -> Optional.of(contents.usage(endpoint, within.minus(within.dividedBy(20)))));
        var own = OwnCertificates.read(access);
        var shakes = parts.contains(Vitals.Part.HANDSHAKE);
        var port = begin(shakes || parts.contains(Vitals.Part.CONNECTION), () -> {
            // It ends a little earlier, to hand over what it has seen until then.
            var probe = new PortProbe(endpoint, access.tunnel(), Waits.before(deadline, within.dividedBy(10)));
            return Optional.of(shakes ? probe.handshake(own) : probe.connection());
        });
        var history = result(keys, deadline);
        return new Vitals(
                        own.credentials(),
                        result(port, deadline).orElseGet(Contact.Untried::new),
                        result(denial, deadline),
                        result(metrics, deadline).stream().toList())
                .holding(new Contents(result(kubernetes, deadline), result(usage, deadline), history))
                .withGateway(result(gateway, deadline));
    }

    /// Waits at most half of the time for the metrics, and leaves the rest to the key search.
    private static Optional<Metrics> early(Future<Optional<Metrics>> metrics, Duration within) {
        try {
            return Waits.answer(metrics, Waits.deadline(within.dividedBy(2)));
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        }
    }

    /// etcd asks for no login here.
    private Optional<Metrics> metrics(Url endpoint, Duration within) throws InterruptedException {
        try (var http =
                HttpConnection.to(endpoint, trust, access.tunnel(), Optional.empty(), executor.threads(), within)) {
            var text = http.getLong("/metrics").body();
            return Metrics.parse(clock.now(), text);
        } catch (IOException | Trust.Unusable _) {
            return Optional.empty();
        }
    }

    /// Asks what Patroni asks first. A gateway that wants a login is there too.
    private Optional<Boolean> gateway(Url endpoint, Duration within) throws InterruptedException {
        try (var http =
                HttpConnection.to(endpoint, trust, access.tunnel(), Optional.empty(), executor.threads(), within)) {
            return Optional.of(
                    http.send("POST", "/v3/cluster/member/list", "{}").status() != 404);
        } catch (IOException | Trust.Unusable _) {
            return Optional.empty();
        }
    }

    private <T> Future<Optional<T>> begin(boolean wanted, Callable<Optional<T>> part) {
        return executor.threads().submit(() -> wanted ? part.call() : Optional.<T>empty());
    }

    private static <T> Optional<T> result(Future<Optional<T>> part, Deadline deadline) {
        try {
            return Waits.answer(part, deadline);
        } catch (StatusRuntimeException _) {
            return Optional.empty();
        } finally {
            part.cancel(true);
        }
    }
}
