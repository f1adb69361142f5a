package dev.quorate.etcd;

import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import io.etcd.jetcd.api.HashKVRequest;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;

/// Finds out whether etcd takes us for root, by login or by certificate. It asks for the hash of a revision that never
/// comes: etcd checks the role as for a change of members, then refuses without reading or writing anything.
record RootCheck(Dialer dialer, Logins logins) {
    /// Empty if we are root, or if the member does not say.
    Optional<Vitals.Denial> denial(Url endpoint, Duration within) {
        try {
            ask(endpoint, within);
            return Optional.empty();
        } catch (StatusRuntimeException | Trust.Unusable e) {
            return Optional.of(Failure.of(e)).filter(Failure::isDenial).map(SilenceCause::denial);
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
