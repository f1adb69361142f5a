package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.GrpcDialer;
import dev.quorate.etcd.connection.TlsContextCache;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/// Finds out whether etcd's authentication is on, without an entry in the Raft log:
///
/// 1. It is on if etcd denies a read without a token. Without TLS, that is the whole answer.
/// 2. With TLS, our certificate may have logged us in. It is off if there has never been a user.
/// 3. Otherwise only a login tells. etcd logs a failed one, so that is not repeated until the auth revision changes,
///    as it does when authentication is turned off.
final class LoginProbe {
    private final GrpcDialer dialer;
    private final AuthTokens authTokens;
    private final EndpointVitalsReader vitals;
    private volatile long requiredAtRevision = -1;

    LoginProbe(GrpcDialer dialer, AuthTokens authTokens, EndpointVitalsReader vitals) {
        this.dialer = dialer;
        this.authTokens = authTokens;
        this.vitals = vitals;
    }

    /// Empty if the member does not tell.
    Optional<Boolean> isRequired(Url endpoint, Duration within) {
        try (var lease = dialer.lease(endpoint, within)) {
            var read = RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(AuthTokens.PROBE_KEY));
            KVGrpc.newBlockingStub(lease.channel())
                    .withDeadline(GrpcDeadlines.after(within))
                    .range(read.setSerializable(true).build());
            var isRequired = endpoint.scheme().equals("https")
                    ? vitals.readVitals(endpoint, Set.of(Vitals.Part.METRICS), within)
                            .latest()
                            .flatMap(metrics -> metrics.of(Metric.AUTH_REVISION))
                            .map(revision -> revision > 1 && checksPasswords(lease.channel(), revision, within))
                    : Optional.of(false);
            if (isRequired.equals(Optional.of(false))) {
                authTokens.forgetTokens();
            }
            lease.keep();
            return isRequired;
        } catch (StatusRuntimeException | TlsContextCache.UnusableFilesException e) {
            return CallFailure.of(e).isDenial() ? Optional.of(true) : Optional.empty();
        }
    }

    private boolean checksPasswords(Channel channel, long authRevision, Duration within) {
        try {
            if (authRevision != requiredAtRevision) {
                var login = AuthenticateRequest.newBuilder().setName("quorate-checks-for-authentication");
                AuthGrpc.newBlockingStub(channel)
                        .withDeadline(GrpcDeadlines.after(within))
                        .authenticate(login.build());
            }
        } catch (StatusRuntimeException e) {
            var failure = CallFailure.of(e);
            if (failure.mentions("authentication is not enabled")) {
                return false;
            }
            if (!failure.isDenial()) {
                throw e;
            }
        }
        requiredAtRevision = authRevision;
        return true;
    }
}
