package dev.quorate.etcd;

import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Probe;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.TlsContextCache;
import io.etcd.jetcd.api.HashKVRequest;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;

/// Finds out whether etcd takes us for root, by login or by certificate. It asks for the hash of a revision that never
/// comes: etcd checks the role as for a change of members, then refuses without reading or writing anything.
record RootRoleProbe(AuthTokens logins) {
    static final Probe.Result UNANSWERED = new Probe.Result.Untried("it did not answer");

    /// Empty if we are root, or if the member does not say.
    Optional<Vitals.Denial> findDenial(Url endpoint, Duration within) {
        return tryRootOnlyCall(endpoint, within).filter(CallFailure::isDenial).map(NoAnswerCause::classifyDenial);
    }

    Probe.Result check(Url endpoint, Duration within) {
        return tryRootOnlyCall(endpoint, within)
                .filter(failure -> !failure.mentions("is a future revision"))
                .map(RootRoleProbe::explain)
                .orElseGet(Probe.Result.Met::new);
    }

    private static Probe.Result explain(CallFailure failure) {
        if (failure.isDenial()) {
            return new Probe.Result.Unmet(NoAnswerCause.describeDenial(NoAnswerCause.classifyDenial(failure)));
        }
        return failure.code() == Status.Code.UNIMPLEMENTED
                ? new Probe.Result.Untried("etcd before 3.3 lacks the call that I use for that")
                : UNANSWERED;
    }

    private Optional<CallFailure> tryRootOnlyCall(Url endpoint, Duration within) {
        try {
            var request = HashKVRequest.newBuilder().setRevision(Long.MAX_VALUE).build();
            logins.callMaintenance(endpoint, within, etcd -> etcd.hashKV(request));
            return Optional.empty();
        } catch (StatusRuntimeException | TlsContextCache.UnusableFilesException e) {
            return Optional.of(CallFailure.of(e));
        }
    }
}
