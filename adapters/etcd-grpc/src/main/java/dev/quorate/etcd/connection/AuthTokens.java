package dev.quorate.etcd.connection;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.NetworkDeadline;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthRoleListRequest;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc.MaintenanceBlockingStub;
import io.etcd.jetcd.api.RangeRequest;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.Function;

/// Gets and keeps the tokens of our login, one per endpoint. A login needs a quorum, writes to the Raft log and costs
/// etcd a tenth of a second, so a token is used for as long as its member takes it.
public final class AuthTokens {
    /// The key is arbitrary and never written. It only matters that a read of it returns.
    public static final String PROBE_KEY = "quorate/probe";

    public static final int FILLER_WRITES = 32;

    private static final Metadata.Key<String> TOKEN_HEADER = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /// How long a member may take to check a token. A simple token names an index of the log, and a member that has
    /// not reached it waits for it. After a restore the log begins anew, and that wait has no end.
    private static final Duration TOKEN_CHECK_TIMEOUT = Duration.ofMillis(500);
    /// A login may outlast the observation that began it. Then the next one has its token.
    private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(5);

    private final Optional<EtcdAccess.Login> login;
    private final GrpcDialer dialer;
    private final Executor threads;
    private final Set<Url> knownEndpoints = ConcurrentHashMap.newKeySet();
    private final Set<Url> unansweredLogins = ConcurrentHashMap.newKeySet();
    private final Map<Url, Token> tokens = new ConcurrentHashMap<>();
    private final Map<Url, CompletableFuture<Token>> pendingLogins = new ConcurrentHashMap<>();

    public AuthTokens(Optional<EtcdAccess.Login> login, GrpcDialer dialer, Executor threads) {
        this.login = login;
        this.dialer = dialer;
        this.threads = threads;
    }

    /// What a login gave. Has no value where etcd's authentication is off.
    record Token(Optional<String> value) {
        static final Token NONE = new Token(Optional.empty());

        ClientInterceptor toInterceptor() {
            var headers = new Metadata();
            value.ifPresent(text -> headers.put(TOKEN_HEADER, text));
            return MetadataUtils.newAttachHeadersInterceptor(headers);
        }

        @Override
        public String toString() {
            return "a token";
        }
    }

    /// There is no token for now, because the member has no quorum or is slow. That says nothing about the password.
    public static final class NoTokenException extends StatusRuntimeException {
        private static final long serialVersionUID = 1;

        NoTokenException(Status status) {
            super(status);
        }
    }

    /// Returns the channel with a token on each call: the kept one if the member still takes it, or else a new one.
    public Channel authenticate(ManagedChannel channel, Url endpoint, Deadline deadline) {
        return authenticate(channel, endpoint, deadline, Duration.ZERO);
    }

    /// Gives up waiting for a login when only `reservedTime` is left of the deadline.
    public Channel authenticate(ManagedChannel channel, Url endpoint, Deadline deadline, Duration reservedTime) {
        var token = obtainToken(channel, endpoint, deadline, reservedTime);
        return ClientInterceptors.intercept(channel, token.toInterceptor());
    }

    /// Makes calls that change nothing, over an authenticated channel. Login and calls share one deadline.
    public <T> T callMember(Url endpoint, Duration within, BiFunction<Channel, Deadline, T> calls) {
        return callOn(dialer.lease(endpoint, within), endpoint, within, calls);
    }

    private <T> T callOn(ChannelLease lease, Url endpoint, Duration within, BiFunction<Channel, Deadline, T> calls) {
        var deadline = GrpcDeadlines.after(within);
        try (lease) {
            var result = calls.apply(authenticate(lease.channel(), endpoint, deadline), deadline);
            if (!deadline.isExpired()) {
                lease.keep();
            }
            return result;
        }
    }

    /// Does the same with a stub of etcd's maintenance API.
    public <T> T callMaintenance(Url endpoint, Duration within, Function<MaintenanceBlockingStub, T> calls) {
        return callMember(endpoint, within, withStub(calls));
    }

    /// Does the same over a connection of its own, for a call that changes something or streams a snapshot.
    public <T> T callMaintenanceAlone(Url endpoint, Duration within, Function<MaintenanceBlockingStub, T> calls) {
        return callOn(dialer.leaseAlone(endpoint, within), endpoint, within, withStub(calls));
    }

    private static <T> BiFunction<Channel, Deadline, T> withStub(Function<MaintenanceBlockingStub, T> calls) {
        return (channel, deadline) ->
                calls.apply(MaintenanceGrpc.newBlockingStub(channel).withDeadline(deadline));
    }

    private Token obtainToken(ManagedChannel channel, Url endpoint, Deadline deadline, Duration reservedTime) {
        if (login.isEmpty()) {
            return Token.NONE;
        }
        knownEndpoints.add(endpoint);
        if (!GrpcDialer.awaitConnection(channel, deadline)) {
            // The caller's own call tells why.
            return tokens.getOrDefault(endpoint, Token.NONE);
        }
        return Optional.ofNullable(tokens.get(endpoint))
                .filter(kept -> isAccepted(kept, channel, deadline))
                .orElseGet(() -> renewToken(endpoint, GrpcDeadlines.shorten(deadline, reservedTime)));
    }

    /// Logs in for a call that changes the cluster, which must not meet a token in its last second.
    Token obtainFreshToken(Url endpoint, Duration within) {
        return login.isEmpty() ? Token.NONE : logIn(endpoint, within);
    }

    public boolean hasToken() {
        return tokens.values().stream().anyMatch(token -> token.value().isPresent());
    }

    /// etcd still takes a token after its authentication was turned off, so a kept one would pass for a proof.
    public void forgetTokens() {
        tokens.values().removeIf(token -> token.value().isPresent());
    }

    public boolean hasLogin() {
        return login.isPresent();
    }

    /// Reads from the member's own copy, which a learner does too. Every release checks the token for that.
    private static boolean isAccepted(Token token, Channel channel, Deadline deadline) {
        var key = ByteString.copyFromUtf8(PROBE_KEY);
        var request =
                RangeRequest.newBuilder().setKey(key).setSerializable(true).setKeysOnly(true);
        try {
            KVGrpc.newBlockingStub(channel)
                    .withInterceptors(token.toInterceptor())
                    .withDeadline(deadline.minimum(GrpcDeadlines.after(NetworkDeadline.of(TOKEN_CHECK_TIMEOUT))))
                    .range(request.build());
            return true;
        } catch (StatusRuntimeException e) {
            var failure = CallFailure.of(e);
            // A restore can bring authentication back. Without a token, etcd then goes by our certificate's name.
            var lacksToken = token.value().isEmpty() && failure.isDenial();
            return !lacksToken && !failure.needsNewToken() && failure.code() != Status.Code.DEADLINE_EXCEEDED;
        }
    }

    private Token renewToken(Url endpoint, Deadline deadline) {
        try {
            return GrpcDeadlines.await(joinOrStartLogin(endpoint), deadline);
        } catch (StatusRuntimeException e) {
            var failure = CallFailure.of(e);
            if (failure.isFromLearner()) {
                return borrowVoterToken(endpoint, deadline, e);
            }
            throw failure.isDenial() ? e : new NoTokenException(e.getStatus());
        }
    }

    /// A learner takes no login, but it learns of a voter's from the log. The login has to be a new one, because the
    /// snapshot with which a learner starts holds no tokens.
    private Token borrowVoterToken(Url learner, Deadline deadline, StatusRuntimeException refused) {
        var others = knownEndpoints.stream()
                .filter(other -> !other.equals(learner))
                .map(this::joinOrStartLogin)
                .toList();
        try {
            var token = GrpcDeadlines.await(GrpcDeadlines.firstSuccess(others), deadline);
            tokens.put(learner, token);
            return token;
        } catch (StatusRuntimeException _) {
            // The observations of the voters say what is wrong there.
            throw new NoTokenException(refused.getStatus());
        }
    }

    /// Joins the login that is under way at this endpoint, or begins one.
    private synchronized CompletableFuture<Token> joinOrStartLogin(Url endpoint) {
        var begun = pendingLogins.get(endpoint);
        if (begun == null || begun.isDone()) {
            begun = CompletableFuture.supplyAsync(() -> logIn(endpoint, NetworkDeadline.of(LOGIN_TIMEOUT)), threads);
            pendingLogins.put(endpoint, begun);
        }
        return begun;
    }

    private Token logIn(Url endpoint, Duration within) {
        try (var lease = dialer.lease(endpoint, within)) {
            var channel = lease.channel();
            var deadline = GrpcDeadlines.after(within);
            if (unansweredLogins.remove(endpoint)) {
                sendFillerWrites(channel, deadline);
            }
            var token = requestToken(login.orElseThrow(), channel, deadline);
            tokens.put(endpoint, token);
            lease.keep();
            return token;
        } catch (StatusRuntimeException e) {
            if (CallFailure.of(e).code() == Status.Code.DEADLINE_EXCEEDED) {
                unansweredLogins.add(endpoint);
            }
            throw e;
        }
    }

    /// After a lone start, etcd skips as many writes as its database was ahead of its log, and a login is a write.
    /// Requests for the list of roles take their place: they enter the log without a token.
    private static void sendFillerWrites(Channel channel, Deadline deadline) {
        var auth = AuthGrpc.newFutureStub(channel).withDeadline(deadline);
        var ended = new CompletableFuture<Boolean>();
        for (var count = 0; count < FILLER_WRITES; count++) {
            auth.roleList(AuthRoleListRequest.getDefaultInstance())
                    .addListener(() -> ended.complete(true), Runnable::run);
        }
        GrpcDeadlines.await(ended, deadline);
    }

    private static Token requestToken(EtcdAccess.Login user, Channel channel, Deadline deadline) {
        var auth = AuthGrpc.newBlockingStub(channel)
                .withInterceptors(RequireLeader.interceptor())
                .withDeadline(deadline);
        try {
            var password = user.password().get();
            var request = AuthenticateRequest.newBuilder().setName(user.user()).setPassword(password);
            return new Token(Optional.of(auth.authenticate(request.build()).getToken()));
        } catch (StatusRuntimeException e) {
            var failure = CallFailure.of(e);
            if (failure.code() == Status.Code.FAILED_PRECONDITION
                    && failure.mentions("authentication is not enabled")) {
                return Token.NONE;
            }
            throw e;
        }
    }
}
