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
record RootCheck(Logins logins) {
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
            var request = HashKVRequest.newBuilder().setRevision(Long.MAX_VALUE).build();
            logins.callMember(
                    endpoint,
                    within,
                    (channel, deadline) -> MaintenanceGrpc.newBlockingStub(channel)
                            .withDeadline(deadline)
                            .hashKV(request));
            return Optional.empty();
        } catch (StatusRuntimeException | Trust.Unusable e) {
            return Optional.of(Failure.of(e));
        }
    }
}
