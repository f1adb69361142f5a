package dev.quorate.etcd.connection;

import com.google.common.base.Throwables;
import dev.quorate.core.port.SshTunnelPort;
import io.etcd.jetcd.common.exception.EtcdException;
import io.grpc.Status;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;

/// A failed gRPC call: its code, etcd's message (empty if none), and the chain of causes, outermost first. Decisions
/// go by the code, and by the message only where etcd uses one code for two meanings.
public record CallFailure(Status.Code code, String text, List<Throwable> causes) {

    public CallFailure {
        causes = List.copyOf(causes);
    }

    public static CallFailure of(Throwable thrown) {
        var causes = Throwables.getCausalChain(thrown);
        var status = Status.fromThrowable(thrown);
        for (var cause : causes) {
            if (cause instanceof EtcdException etcd) {
                var code = Status.Code.valueOf(etcd.getErrorCode().name());
                return new CallFailure(code, Objects.toString(etcd.getMessage(), ""), causes);
            }
        }
        var text = Objects.toString(status.getDescription(), "");
        // The server gets our deadline too. If its timer ends first, older releases send no code
        // (etcd-io/etcd#8809).
        var isLate = status.getCode() == Status.Code.UNKNOWN && text.equals("context deadline exceeded");
        return new CallFailure(isLate ? Status.Code.DEADLINE_EXCEEDED : status.getCode(), text, causes);
    }

    public boolean mentions(String words) {
        return text.contains(words);
    }

    /// Checks whether the message comes from etcd rather than from our gRPC library.
    public boolean isFromEtcd() {
        return text.startsWith("etcdserver:") || text.startsWith("auth:") || text.startsWith("raft:");
    }

    /// A member refuses calls until it knows its cluster's version, which takes a second or two.
    public boolean isNotCapable() {
        // 3.6 uses FAILED_PRECONDITION for this; 3.4 and 3.5 use UNAVAILABLE.
        return (code == Status.Code.FAILED_PRECONDITION || code == Status.Code.UNAVAILABLE) && mentions("not capable");
    }

    public boolean isFromLearner() {
        return isFromEtcd() && mentions("not supported for learner");
    }

    /// Checks whether the token is missing, has expired, or is older than the last change of users and roles.
    public boolean needsNewToken() {
        return code == Status.Code.UNAUTHENTICATED
                || (code == Status.Code.INVALID_ARGUMENT
                        && (mentions("user name is empty") || mentions("auth store is old")));
    }

    public boolean isDenial() {
        return switch (code) {
            case PERMISSION_DENIED, UNAUTHENTICATED -> true;
            case INVALID_ARGUMENT ->
                mentions("user name is empty")
                        || mentions("invalid user ID or password")
                        || mentions("auth store is old");
            case FAILED_PRECONDITION -> mentions("authentication failed") || mentions("user name not found");
            // Older releases send the errors of their maintenance calls without a code.
            case UNKNOWN -> text.startsWith("auth:");
            case OK,
                    CANCELLED,
                    DEADLINE_EXCEEDED,
                    NOT_FOUND,
                    ALREADY_EXISTS,
                    RESOURCE_EXHAUSTED,
                    ABORTED,
                    OUT_OF_RANGE,
                    UNIMPLEMENTED,
                    INTERNAL,
                    UNAVAILABLE,
                    DATA_LOSS -> false;
        };
    }

    /// Checks whether connecting failed. Each call has its own connection, so nothing was sent. A broken connection
    /// does not count.
    public boolean isNeverSent() {
        return findCause(ConnectException.class).isPresent()
                || findCause(SshTunnelPort.TunnelClosed.class).isPresent()
                || findCause(NoRouteToHostException.class).isPresent()
                || findCause(UnknownHostException.class).isPresent()
                || findCause(SSLHandshakeException.class).isPresent();
    }

    public <T extends Throwable> Optional<T> findCause(Class<T> kind) {
        return causes.stream().filter(kind::isInstance).map(kind::cast).findFirst();
    }
}
