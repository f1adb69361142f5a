package dev.quorate.etcd;

import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.plan.Probe;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;

/// Finds out whether etcd takes us for root, by login or by certificate. It asks for the hash of a revision that never
/// comes: etcd checks the role as for a change of members, then refuses without reading or writing anything.
record RootCheck(Dialer dialer, Logins logins) {
    static final Probe.Result UNANSWERED = new Probe.Result.Untried("it did not answer");

    /// Empty if we are root, or if the member does not say.
    Optional<Vitals.Denial> denial(Url endpoint, Duration within) {
        return failure(endpoint, within).filter(Failure::isDenial).map(SilenceCause::denial);
    }

    Probe.Result of(Url endpoint, Duration within) {
        return failure(endpoint, within)
                .filter(failure -> !failure.says("is a future revision"))
                .map(failure -> failure.isDenial()
                        ? new Probe.Result.Unmet(SilenceCause.clause(SilenceCause.denial(failure)))
                        : UNANSWERED)
                .orElseGet(Probe.Result.Met::new);
    }

    private Optional<Failure> failure(Url endpoint, Duration within) {
        try {
            ask(endpoint, within);
            return Optional.empty();
        } catch (StatusRuntimeException | Trust.Unusable e) {
            return Optional.of(Failure.of(e));
        }
    }

    private void ask(Url endpoint, Duration within) {
        var deadline = Waits.deadline(within);
        var channel = dialer.channel(endpoint, within);
        try {
            MaintenanceGrpc.newBlockingStub(logins.on(channel, endpoint, deadline))
                    .withDeadline(deadline)
                    .hashKV(HashKVRequest.newBuilder()
                            .setRevision(Long.MAX_VALUE)
                            .build());
        } finally {
            channel.shutdownNow();
        }
    }
}
