package dev.quorate.etcd;

import dev.quorate.core.port.SshTunnelPort;
import io.etcd.jetcd.common.exception.EtcdException;
import io.grpc.Status;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLHandshakeException;

/// A failed gRPC call: its code, etcd's message (empty if none), and the chain of causes, outermost first. Decisions
/// go by the code, and by the message only where etcd uses one code for two meanings.
record Failure(Status.Code code, String text, List<Throwable> causes) {
    private static final int DEEPEST = 20;

    Failure {
        causes = List.copyOf(causes);
    }

    static Failure of(Throwable thrown) {
        var causes = causes(thrown);
        var status = Status.fromThrowable(thrown);
        return causes.stream()
                .filter(EtcdException.class::isInstance)
                .map(EtcdException.class::cast)
                .findFirst()
                .map(etcd -> new Failure(
                        Status.Code.valueOf(etcd.getErrorCode().name()),
                        Objects.toString(etcd.getMessage(), ""),
                        causes))
                .orElseGet(() -> new Failure(status.getCode(), Objects.toString(status.getDescription(), ""), causes));
    }

    boolean says(String words) {
        return text.contains(words);
    }

    /// Checks whether the message comes from etcd rather than from our gRPC library.
    boolean isFromEtcd() {
        return text.startsWith("etcdserver:") || text.startsWith("auth:") || text.startsWith("raft:");
    }

    /// A member refuses calls until it knows its cluster's version, which takes a second or two.
    boolean isNotCapable() {
        return switch (code) {
            // 3.6 uses FAILED_PRECONDITION for this; 3.4 and 3.5 use UNAVAILABLE.
            case FAILED_PRECONDITION, UNAVAILABLE -> says("not capable");
            case OK,
                    CANCELLED,
                    UNKNOWN,
                    INVALID_ARGUMENT,
                    DEADLINE_EXCEEDED,
                    NOT_FOUND,
                    ALREADY_EXISTS,
                    PERMISSION_DENIED,
                    RESOURCE_EXHAUSTED,
                    ABORTED,
                    OUT_OF_RANGE,
                    UNIMPLEMENTED,
                    INTERNAL,
                    DATA_LOSS,
                    UNAUTHENTICATED -> false;
        };
    }

    boolean isFromLearner() {
        return isFromEtcd() && says("not supported for learner");
    }

    /// Checks whether the token is missing, has expired, or is older than the last change of users and roles.
    boolean wantsNewToken() {
        return code == Status.Code.UNAUTHENTICATED
                || (code == Status.Code.INVALID_ARGUMENT && (says("user name is empty") || says("auth store is old")));
    }

    boolean isDenial() {
        return switch (code) {
            case PERMISSION_DENIED, UNAUTHENTICATED -> true;
            case INVALID_ARGUMENT ->
                says("user name is empty") || says("invalid user ID or password") || says("auth store is old");
            case FAILED_PRECONDITION -> says("authentication failed") || says("user name not found");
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
    boolean isNeverSent() {
        return cause(ConnectException.class).isPresent()
                || cause(SshTunnelPort.Closed.class).isPresent()
                || cause(NoRouteToHostException.class).isPresent()
                || cause(UnknownHostException.class).isPresent()
                || cause(SSLHandshakeException.class).isPresent();
    }

    <T extends Throwable> Optional<T> cause(Class<T> kind) {
        return causes.stream().filter(kind::isInstance).map(kind::cast).findFirst();
    }

    private static List<Throwable> causes(Throwable thrown) {
        var causes = new ArrayList<Throwable>();
        for (var each = Optional.of(thrown);
                each.isPresent() && causes.size() < DEEPEST;
                each = Optional.ofNullable(each.get().getCause())) {
            causes.add(each.get());
        }
        return causes;
    }
}
