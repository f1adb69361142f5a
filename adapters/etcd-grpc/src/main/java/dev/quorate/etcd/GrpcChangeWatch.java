package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.history.KeyEvidence;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.KeyChange;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.GrpcDialer;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.RequireLeader;
import dev.quorate.etcd.connection.TlsContextCache;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/// A watch on all keys of one member, over a connection of its own.
///
/// A linearizable read each second shows that the member has a quorum, and how far the cluster is. Progress
/// notifications would not do: some releases send them out of order, and others send none to an idle watch.
final class GrpcChangeWatch implements ChangeWatch {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Duration PROBE_INTERVAL = Duration.ofSeconds(1);
    private static final int WINDOW_BYTES = 4 << 20;
    private static final int MAX_WAITING_BYTES = 4 << 20;

    /// A member answers no read while it applies a large deletion or loads a backlog. The next member would have to
    /// load that again, so one that is alive and has a leader gets this long.
    private static final Duration BUSY_TIMEOUT = Duration.ofSeconds(30);

    /// Enough for the deletion of a million keys of 35 bytes. A message takes up to twice its size of direct memory
    /// while it arrives, and then its size of the heap. `deploy/quorate` limits both.
    private static final int MAX_MESSAGE_MIB = 48;

    /// What the objects of a change or a message take, besides its bytes.
    private static final int OVERHEAD_BYTES = 200;

    private static final RangeRequest PROBE = RangeRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(AuthTokens.PROBE_KEY))
            .setCountOnly(true)
            .build();

    private final Url endpoint;
    private final ManagedChannel connection;
    private final Channel channel;
    private final ResponseHeader header;
    private final Receiver receiver = new Receiver();
    private Optional<Future<RangeResponse>> probe = Optional.empty();
    private Deadline nextProbe = GrpcDeadlines.after(PROBE_INTERVAL);

    private GrpcChangeWatch(Url endpoint, ManagedChannel connection, Channel channel, ResponseHeader header) {
        this.endpoint = endpoint;
        this.connection = connection;
        this.channel = channel;
        this.header = header;
    }

    static ChangeWatch open(Url endpoint, GrpcDialer dialer, AuthTokens authTokens) throws IOException {
        ManagedChannel connection = null;
        try {
            connection = dialer.channelBuilder(endpoint, NetworkDeadline.of(TIMEOUT))
                    .directExecutor()
                    .flowControlWindow(WINDOW_BYTES)
                    .build();
            var deadline = GrpcDeadlines.after(NetworkDeadline.of(TIMEOUT));
            var channel = authTokens.authenticate(connection, endpoint, deadline);
            var answer = KVGrpc.newBlockingStub(channel).withDeadline(deadline).range(PROBE);
            return new GrpcChangeWatch(endpoint, connection, channel, answer.getHeader());
        } catch (StatusRuntimeException | TlsContextCache.UnusableFilesException e) {
            if (connection != null) {
                connection.shutdownNow();
            }
            throw explainFailure(e, endpoint);
        }
    }

    private static IOException explainFailure(Throwable thrown, Url endpoint) {
        return explainFailure(thrown, endpoint, TIMEOUT);
    }

    private static IOException explainFailure(Throwable thrown, Url endpoint, Duration waited) {
        return new IOException(
                endpoint + " sends no changes: "
                        + NoAnswerCause.of(thrown, endpoint, NetworkDeadline.of(waited))
                                .clause(),
                thrown);
    }

    @Override
    public ClusterId cluster() {
        return new ClusterId(header.getClusterId());
    }

    @Override
    public long revision() {
        return header.getRevision();
    }

    @Override
    public Shared compareWith(KeyChange change) throws IOException {
        var key = KeyValue.parseFrom(change.stored()).toBuilder().setModRevision(change.revision());
        var evidence = new KeyEvidence(
                change.revision(),
                List.of(GrpcKeySpace.toVersion(key.build())),
                new TreeMap<>(),
                KeyEvidence.NONE.oldest());
        try {
            return evidence.compareWith(new GrpcKeySpace(channel, GrpcDeadlines.after(NetworkDeadline.of(TIMEOUT))));
        } catch (StatusRuntimeException e) {
            throw explainFailure(e, endpoint);
        }
    }

    /// Some releases accept a watch from the very revision of a compaction, and leave out its deletions.
    @Override
    public void start(long revision) throws IOException {
        if (revision <= revision() && isCompacted(revision - 1)) {
            receiver.fail(new Compacted());
        } else {
            var _ = WatchMessage.watchAllKeys(channel, revision, MAX_MESSAGE_MIB << 20, receiver);
        }
    }

    private boolean isCompacted(long revision) throws IOException {
        try {
            var _ = KVGrpc.newBlockingStub(channel)
                    .withDeadline(GrpcDeadlines.after(NetworkDeadline.of(TIMEOUT)))
                    .range(PROBE.toBuilder().setRevision(revision).build());
            return false;
        } catch (StatusRuntimeException e) {
            if (CallFailure.of(e).mentions("has been compacted")) {
                return true;
            }
            throw explainFailure(e, endpoint);
        }
    }

    @Override
    public List<KeyChange> poll() throws IOException {
        return receiver.take();
    }

    /// etcd stores a deletion without the revision that its event has.
    private static KeyChange toChange(Event event, boolean endsRevision) {
        var isDeletion = event.getType() == Event.EventType.DELETE;
        var stored = isDeletion
                ? KeyValue.newBuilder().setKey(event.getKv().getKey()).build()
                : event.getKv();
        return new KeyChange(
                event.getKv().getModRevision(), isDeletion, endsRevision, ByteBuffer.wrap(stored.toByteArray()));
    }

    @Override
    public OptionalLong pollRevision() {
        if (nextProbe.isExpired()) {
            nextProbe = GrpcDeadlines.after(PROBE_INTERVAL);
            if (probe.isEmpty()) {
                probe = Optional.of(KVGrpc.newFutureStub(channel)
                        .withDeadline(GrpcDeadlines.after(NetworkDeadline.of(BUSY_TIMEOUT)))
                        .range(PROBE));
            } else if (!probe.get().isDone()) {
                requireLeader();
            }
        }
        var answer = probe.filter(Future::isDone);
        if (answer.isEmpty()) {
            return OptionalLong.empty();
        }
        probe = Optional.empty();
        try {
            return OptionalLong.of(
                    GrpcDeadlines.await(answer.get(), nextProbe).getHeader().getRevision());
        } catch (StatusRuntimeException e) {
            receiver.fail(explainFailure(e, endpoint, BUSY_TIMEOUT));
            return OptionalLong.empty();
        }
    }

    /// Fails the watch if the member is silent or has no leader. It lists the members without touching its database.
    private void requireLeader() {
        var asked = ClusterGrpc.newFutureStub(channel)
                .withInterceptors(RequireLeader.interceptor())
                .withDeadline(GrpcDeadlines.after(NetworkDeadline.of(TIMEOUT)))
                .memberList(MemberListRequest.getDefaultInstance());
        asked.addListener(
                () -> {
                    if (asked.state() == Future.State.FAILED) {
                        receiver.fail(explainFailure(asked.exceptionNow(), endpoint));
                    }
                },
                Runnable::run);
    }

    @Override
    public Future<Long> readLeaseTtl(long lease) {
        var asked = LeaseGrpc.newFutureStub(channel)
                .withDeadline(GrpcDeadlines.after(NetworkDeadline.of(TIMEOUT)))
                .leaseTimeToLive(
                        LeaseTimeToLiveRequest.newBuilder().setID(lease).build());
        var done = new CompletableFuture<Boolean>();
        asked.addListener(() -> done.complete(true), Runnable::run);
        return done.thenApply(_ -> Math.max(0, asked.resultNow().getGrantedTTL()));
    }

    @Override
    public void close() {
        connection.shutdownNow();
    }

    /// Takes the responses on the connection's thread. While too many wait it asks for no more, so etcd holds them.
    private final class Receiver implements ClientResponseObserver<WatchRequest, WatchMessage> {
        private @Nullable ClientCallStreamObserver<WatchRequest> call;
        private final Deque<WatchMessage> waiting = new ArrayDeque<>();
        private long waitingBytes;
        private @Nullable IOException failure;

        @Override
        public synchronized void beforeStart(ClientCallStreamObserver<WatchRequest> started) {
            call = started;
            started.disableAutoRequestWithInitial(1);
        }

        @Override
        public synchronized void onNext(WatchMessage message) {
            if (message.hasEvent()) {
                waiting.add(message);
                waitingBytes += message.size() + OVERHEAD_BYTES;
            } else if (message.notice().getCompactRevision() > 0) {
                fail(new Compacted());
            } else if (message.notice().getCanceled()) {
                fail(new Refused(endpoint + " refuses a watch on all keys: "
                        + message.notice().getCancelReason()));
            }
            requestIfRoom();
        }

        private void requestIfRoom() {
            if (waitingBytes < MAX_WAITING_BYTES && failure == null) {
                Objects.requireNonNull(call).request(1);
            }
        }

        /// What came before a failure is delivered first, so that no other member has to send it again.
        synchronized List<KeyChange> take() throws IOException {
            if (waiting.isEmpty() && failure != null) {
                throw failure;
            }
            var wasFull = waitingBytes >= MAX_WAITING_BYTES;
            var changes = new ArrayList<KeyChange>();
            var bytes = 0;
            while (!waiting.isEmpty() && bytes < MAX_WAITING_BYTES) {
                var message = waiting.getFirst();
                var event = message.takeEvent();
                changes.add(toChange(event, !message.hasEventOf(event.getKv().getModRevision())));
                bytes += event.getSerializedSize() + OVERHEAD_BYTES;
                if (!message.hasEvent()) {
                    waitingBytes -= waiting.removeFirst().size() + OVERHEAD_BYTES;
                }
            }
            if (wasFull) {
                requestIfRoom();
            }
            return changes;
        }

        private synchronized void fail(IOException why) {
            failure = Objects.requireNonNullElse(failure, why);
        }

        @Override
        public void onError(Throwable thrown) {
            var cause = CallFailure.of(thrown);
            if (cause.code() == Status.Code.RESOURCE_EXHAUSTED && !cause.isFromEtcd()) {
                fail(new TooLarge(endpoint + " has sent more than " + MAX_MESSAGE_MIB + " MiB of changes at once"));
            } else if (GrpcKeySpace.isLasting(cause)) {
                fail(new Refused(endpoint + " refuses a watch on all keys: " + thrown.getMessage()));
            } else {
                fail(explainFailure(thrown, endpoint));
            }
        }

        @Override
        public void onCompleted() {
            fail(new IOException(endpoint + " ended the watch"));
        }
    }
}
