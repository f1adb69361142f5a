package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.SshTunnelPort;
import dev.quorate.core.text.Amounts;
import io.grpc.Status;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.NotSslRecordException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.time.Duration;
import java.util.Optional;
import javax.net.ssl.SSLException;

/// Why an endpoint did not answer: a kind for decisions, and one clause for people. The reason is deep in the chain of
/// causes, because gRPC's own message is nearly always "io exception".
public record NoAnswerCause(Silence kind, String clause) {
    public static NoAnswerCause of(Throwable thrown, Url endpoint, Duration within) {
        if (thrown instanceof TlsContextCache.UnusableFilesException unusable) {
            return ofOwnCredentials(unusable);
        }
        var failure = CallFailure.of(thrown);
        return findClosedTunnel(failure)
                .or(() -> findDenial(failure))
                .or(() -> findTlsFailure(failure))
                .or(() -> findTimeout(failure, within))
                .or(() -> findUnreachable(failure))
                .or(() -> findDisconnect(failure, endpoint))
                .orElseGet(() -> new NoAnswerCause(Silence.OTHER, explainOther(failure)));
    }

    /// Classifies a failure of a request over HTTP. A timeout closes the socket, which can break a handshake, so
    /// it comes before the failures of TLS.
    public static NoAnswerCause ofHttpFailure(Throwable thrown, Duration within) {
        if (thrown instanceof TlsContextCache.UnusableFilesException unusable) {
            return ofOwnCredentials(unusable);
        }
        var failure = CallFailure.of(thrown);
        return findClosedTunnel(failure)
                .or(() -> findTimeout(failure, within))
                .or(() -> findTlsFailure(failure))
                .or(() -> findUnreachable(failure))
                .orElseGet(
                        () -> new NoAnswerCause(Silence.OTHER, "it closed the connection in the middle of its answer"));
    }

    private static NoAnswerCause ofOwnCredentials(TlsContextCache.UnusableFilesException unusable) {
        return new NoAnswerCause(
                unusable instanceof CredentialsUnavailableException ? Silence.TUNNEL : Silence.TLS, unusable.reason());
    }

    public static NoAnswerCause timeout(Duration within) {
        return new NoAnswerCause(Silence.TIMEOUT, "no answer within " + Amounts.duration(within));
    }

    private static Optional<NoAnswerCause> findClosedTunnel(CallFailure failure) {
        return failure.findCause(SshTunnelPort.TunnelClosed.class)
                .map(closed -> new NoAnswerCause(Silence.TUNNEL, closed.clause()));
    }

    private static Optional<NoAnswerCause> findDenial(CallFailure failure) {
        return failure.isDenial()
                ? Optional.of(new NoAnswerCause(Silence.DENIED, describeDenial(classifyDenial(failure))))
                : Optional.empty();
    }

    public static Vitals.Denial classifyDenial(CallFailure failure) {
        if (failure.mentions("user name is empty")) {
            return Vitals.Denial.NO_USER;
        }
        if (failure.mentions("invalid user ID or password")) {
            return Vitals.Denial.WRONG_PASSWORD;
        }
        return failure.needsNewToken() ? Vitals.Denial.TOKEN_REFUSED : Vitals.Denial.NOT_ROOT;
    }

    public static String describeDenial(Vitals.Denial denial) {
        return "permission denied: "
                + switch (denial) {
                    case NO_USER -> "etcd asks for a user and none is configured";
                    case WRONG_PASSWORD -> "wrong user or password";
                    case TOKEN_REFUSED -> "etcd rejects my login token";
                    case NOT_ROOT -> "the configured user needs the role root";
                };
    }

    private static Optional<NoAnswerCause> findTlsFailure(CallFailure failure) {
        return failure.findCause(SSLException.class)
                .map(_ -> new NoAnswerCause(Silence.TLS, explainHandshake(failure)));
    }

    private static String explainHandshake(CallFailure failure) {
        if (failure.findCause(NotSslRecordException.class).isPresent()) {
            return "it does not use TLS, so its endpoint must start with http://";
        }
        if (failure.findCause(CertificateExpiredException.class).isPresent()) {
            return "its certificate has expired";
        }
        if (failure.findCause(CertificateNotYetValidException.class).isPresent()) {
            return "its certificate is not valid yet";
        }
        if (hasUntrustedCa(failure)) {
            return "its certificate is not signed by the configured CA";
        }
        return failure.findCause(CertificateException.class).isPresent()
                ? "its certificate is not for this address"
                : "it refused my client certificate or the TLS handshake";
    }

    /// Two exceptions mean the same: no CA of that name is known, or the known one has a different signature.
    private static boolean hasUntrustedCa(CallFailure failure) {
        return failure.findCause(CertPathBuilderException.class).isPresent()
                || failure.findCause(CertPathValidatorException.class).isPresent();
    }

    /// Netty's connect timeout is also a ConnectException, so this check comes before the one for a refusal.
    private static Optional<NoAnswerCause> findTimeout(CallFailure failure, Duration within) {
        var isLate = failure.code() == Status.Code.DEADLINE_EXCEEDED
                || failure.findCause(ConnectTimeoutException.class).isPresent()
                || failure.findCause(InterruptedIOException.class).isPresent();
        return isLate ? Optional.of(timeout(within)) : Optional.empty();
    }

    private static Optional<NoAnswerCause> findUnreachable(CallFailure failure) {
        // Java has no exception for ENETUNREACH, and may report it like a refusal.
        if (failure.causes().stream()
                .anyMatch(cause -> cause instanceof SocketException
                        && String.valueOf(cause.getMessage()).contains("Network is unreachable"))) {
            return Optional.of(new NoAnswerCause(Silence.OTHER, "my machine has no route to its network"));
        }
        if (failure.findCause(NoRouteToHostException.class).isPresent()) {
            return Optional.of(new NoAnswerCause(Silence.OTHER, "no route to its host"));
        }
        if (failure.findCause(ConnectException.class).isPresent()) {
            return Optional.of(new NoAnswerCause(Silence.REFUSED, "connection refused"));
        }
        return failure.findCause(UnknownHostException.class)
                .map(_ -> new NoAnswerCause(Silence.OTHER, "the name of its host does not resolve"));
    }

    /// No exception distinguishes these cases. Over TLS 1.3 a member rejects our certificate after we consider the
    /// handshake done, and whether its reason still reaches us is a race.
    private static Optional<NoAnswerCause> findDisconnect(CallFailure failure, Url endpoint) {
        // In a tunnel, a write may still be under way when the connection closes. gRPC has no code for that.
        var isClosed = failure.code() == Status.Code.UNAVAILABLE
                || failure.findCause(ClosedChannelException.class).isPresent();
        if (!isClosed || failure.isFromEtcd()) {
            return Optional.empty();
        }
        return Optional.of(
                endpoint.scheme().equals("http")
                        ? new NoAnswerCause(
                                Silence.OTHER,
                                "it closed the connection without an answer; either its endpoint must start with"
                                        + " https://, or it is stopping")
                        : new NoAnswerCause(
                                Silence.TLS,
                                "it closed the connection during the TLS handshake; either its endpoint must start"
                                        + " with http://, or it refuses my client certificate"));
    }

    private static String explainOther(CallFailure failure) {
        if (failure.isNotCapable()) {
            return "it has just started and does not know its cluster yet";
        }
        if (failure.mentions("no leader")) {
            return "it has no leader";
        }
        if (failure.mentions("server stopped")) {
            return "it is stopping";
        }
        if (failure.code() == Status.Code.CANCELLED) {
            return "the request was canceled";
        }
        return failure.isFromEtcd()
                ? "it answers with an error: " + failure.text()
                : "the server at that address does not speak etcd's v3 API (" + failure.code() + ")";
    }
}
