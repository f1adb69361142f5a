package dev.quorate.etcd;

import dev.quorate.core.cluster.EndpointView.Silence;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.port.SshTunnelPort;
import io.grpc.Status;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.ssl.NotSslRecordException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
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
record SilenceCause(Silence kind, String clause) {
    static SilenceCause of(Throwable thrown, Url endpoint, Duration within) {
        if (thrown instanceof Trust.Unusable unusable) {
            return new SilenceCause(Silence.TLS, unusable.clause());
        }
        var failure = Failure.of(thrown);
        return closed(failure)
                .or(() -> denied(failure))
                .or(() -> tls(failure))
                .or(() -> late(failure, within))
                .or(() -> unreachable(failure))
                .or(() -> brokenOff(failure, endpoint))
                .orElseGet(() -> new SilenceCause(Silence.OTHER, odd(failure)));
    }

    /// Classifies a failure of the JDK's HTTP client.
    static SilenceCause overHttp(Throwable thrown, Duration within) {
        if (thrown instanceof Trust.Unusable unusable) {
            return new SilenceCause(Silence.TLS, unusable.clause());
        }
        var failure = Failure.of(thrown);
        return closed(failure)
                .or(() -> tls(failure))
                .or(() -> late(failure, within))
                .or(() -> failure.cause(UnresolvedAddressException.class).map(_ -> unresolved()))
                .or(() -> unreachable(failure))
                .orElseGet(
                        () -> new SilenceCause(Silence.OTHER, "it closed the connection in the middle of its answer"));
    }

    static SilenceCause late(Duration within) {
        return new SilenceCause(Silence.TIMEOUT, "no answer within " + within.toMillis() + " ms");
    }

    private static Optional<SilenceCause> closed(Failure failure) {
        return failure.cause(SshTunnelPort.Closed.class)
                .map(closed -> new SilenceCause(Silence.TUNNEL, closed.clause()));
    }

    private static Optional<SilenceCause> denied(Failure failure) {
        return failure.isDenial()
                ? Optional.of(new SilenceCause(Silence.DENIED, clause(denial(failure))))
                : Optional.empty();
    }

    static Vitals.Denial denial(Failure failure) {
        if (failure.says("user name is empty")) {
            return Vitals.Denial.NO_USER;
        }
        if (failure.says("invalid user ID or password")) {
            return Vitals.Denial.WRONG_PASSWORD;
        }
        return failure.wantsNewToken() ? Vitals.Denial.TOKEN_REFUSED : Vitals.Denial.NOT_ROOT;
    }

    static String clause(Vitals.Denial denial) {
        return "permission denied: "
                + switch (denial) {
                    case NO_USER -> "etcd asks for a user and none is configured";
                    case WRONG_PASSWORD -> "wrong user or password";
                    case TOKEN_REFUSED -> "etcd rejects my login token";
                    case NOT_ROOT -> "the configured user needs the role root";
                };
    }

    private static Optional<SilenceCause> tls(Failure failure) {
        return failure.cause(SSLException.class).map(_ -> new SilenceCause(Silence.TLS, handshake(failure)));
    }

    private static String handshake(Failure failure) {
        if (failure.cause(NotSslRecordException.class).isPresent()) {
            return "it does not speak TLS: its endpoint starts with http://";
        }
        if (failure.cause(CertificateExpiredException.class).isPresent()) {
            return "its certificate has expired";
        }
        if (failure.cause(CertificateNotYetValidException.class).isPresent()) {
            return "its certificate is not valid yet";
        }
        if (isSignedByAnother(failure)) {
            return "its certificate is not signed by the configured CA";
        }
        return failure.cause(CertificateException.class).isPresent()
                ? "its certificate is not for this address"
                : "it refused our client certificate or the TLS handshake";
    }

    /// Two exceptions mean the same: no CA of that name is known, or the known one has a different signature.
    private static boolean isSignedByAnother(Failure failure) {
        return failure.cause(CertPathBuilderException.class).isPresent()
                || failure.cause(CertPathValidatorException.class).isPresent();
    }

    /// Netty's connect timeout is also a ConnectException, so this check comes before the one for a refusal.
    private static Optional<SilenceCause> late(Failure failure, Duration within) {
        var isLate = failure.code() == Status.Code.DEADLINE_EXCEEDED
                || failure.cause(ConnectTimeoutException.class).isPresent()
                || failure.cause(SocketTimeoutException.class).isPresent()
                || failure.cause(HttpTimeoutException.class).isPresent();
        return isLate ? Optional.of(late(within)) : Optional.empty();
    }

    private static Optional<SilenceCause> unreachable(Failure failure) {
        if (failure.cause(NoRouteToHostException.class).isPresent()) {
            return Optional.of(new SilenceCause(Silence.OTHER, "no route to its host"));
        }
        if (failure.cause(ConnectException.class).isPresent()) {
            return Optional.of(new SilenceCause(Silence.REFUSED, "connection refused"));
        }
        return failure.cause(UnknownHostException.class).map(_ -> unresolved());
    }

    private static SilenceCause unresolved() {
        return new SilenceCause(Silence.OTHER, "the name of its host does not resolve");
    }

    /// No exception distinguishes these cases. Over TLS 1.3 a member rejects our certificate after we consider the
    /// handshake done, and whether its reason still reaches us is a race.
    private static Optional<SilenceCause> brokenOff(Failure failure, Url endpoint) {
        if (failure.code() != Status.Code.UNAVAILABLE || failure.isFromEtcd()) {
            return Optional.empty();
        }
        return Optional.of(
                endpoint.scheme().equals("http")
                        ? new SilenceCause(
                                Silence.OTHER,
                                "it closed the connection without an answer; it may need https://, or it is stopping")
                        : new SilenceCause(
                                Silence.TLS,
                                "it closed the connection during the TLS handshake; it may need http://, or it refuses"
                                        + " our client certificate"));
    }

    private static String odd(Failure failure) {
        if (failure.isNotCapable()) {
            return "it has just started and does not know its cluster yet";
        }
        if (failure.says("no leader")) {
            return "it has no leader";
        }
        if (failure.says("server stopped")) {
            return "it is stopping";
        }
        if (failure.code() == Status.Code.CANCELLED) {
            return "the request was canceled";
        }
        return failure.isFromEtcd()
                ? "it answers with an error: " + failure.text()
                : "what answers there does not speak etcd's version 3 API (" + failure.code() + ")";
    }
}
