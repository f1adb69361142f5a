package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.KeyChange;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.GrpcDialer;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.TlsContextCache;
import io.etcd.jetcd.api.Event;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseTimeToLiveRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.ResponseHeader;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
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

    /// A fragment is as large as etcd's largest request, which people raise to 10 MB or more.
    private static final int MAX_MESSAGE_BYTES = 64 << 20;

    /// jetcd's messages lack the field `fragment`, without which a huge deletion comes as one message.
    private static final int WANTS_FRAGMENTS_FIELD = 8;

    private static final int IS_FRAGMENT_FIELD = 7;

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

    /// The last event of a fragment, until the next one shows whether it ends its revision.
    private @Nullable Event heldBack;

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
                    .maxInboundMessageSize(MAX_MESSAGE_BYTES)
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
        return new IOException(
                endpoint + " sends no changes: "
                        + NoAnswerCause.of(thrown, endpoint, NetworkDeadline.of(TIMEOUT))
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
    public void start(long revision) {
        var create = WatchCreateRequest.newBuilder()
                .setKey(GrpcKeySpace.UNBOUNDED)
                .setRangeEnd(GrpcKeySpace.UNBOUNDED)
                .setStartRevision(revision)
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                WANTS_FRAGMENTS_FIELD,
                                UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                        .build());
        WatchGrpc.newStub(channel)
                .watch(receiver)
                .onNext(WatchRequest.newBuilder().setCreateRequest(create).build());
    }

    @Override
    public List<KeyChange> poll() throws IOException {
        var changes = new ArrayList<KeyChange>();
        for (var response : receiver.take()) {
            for (var event : response.getEventsList()) {
                if (heldBack != null) {
                    changes.add(toChange(
                            heldBack,
                            heldBack.getKv().getModRevision() != event.getKv().getModRevision()));
                }
                heldBack = event;
            }
            if (heldBack != null
                    && response.getEventsCount() > 0
                    && !response.getUnknownFields().hasField(IS_FRAGMENT_FIELD)) {
                changes.add(toChange(heldBack, true));
                heldBack = null;
            }
        }
        return changes;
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
    public OptionalLong pollRevision() throws IOException {
        if (probe.isEmpty() && nextProbe.isExpired()) {
            nextProbe = GrpcDeadlines.after(PROBE_INTERVAL);
            probe = Optional.of(KVGrpc.newFutureStub(channel)
                    .withDeadline(GrpcDeadlines.after(NetworkDeadline.of(TIMEOUT)))
                    .range(PROBE));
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
            throw explainFailure(e, endpoint);
        }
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
    private final class Receiver implements ClientResponseObserver<WatchRequest, WatchResponse> {
        private @Nullable ClientCallStreamObserver<WatchRequest> call;
        private List<WatchResponse> waiting = new ArrayList<>();
        private long waitingBytes;
        private @Nullable IOException failure;

        @Override
        public synchronized void beforeStart(ClientCallStreamObserver<WatchRequest> started) {
            call = started;
            started.disableAutoRequestWithInitial(1);
        }

        @Override
        public void onNext(WatchResponse response) {
            if (response.getCompactRevision() > 0) {
                fail(new Compacted());
            } else if (response.getCanceled()) {
                fail(new IOException(endpoint + " refuses a watch on all keys: " + response.getCancelReason()));
            } else if (add(response)) {
                Objects.requireNonNull(call).request(1);
            }
        }

        /// Returns whether there is room for more.
        private synchronized boolean add(WatchResponse response) {
            waiting.add(response);
            waitingBytes += response.getSerializedSize();
            return waitingBytes < MAX_WAITING_BYTES;
        }

        /// What came before a failure is delivered first.
        synchronized List<WatchResponse> take() throws IOException {
            if (waiting.isEmpty() && failure != null) {
                throw failure;
            }
            var taken = waiting;
            var wasFull = waitingBytes >= MAX_WAITING_BYTES;
            waiting = new ArrayList<>();
            waitingBytes = 0;
            if (wasFull) {
                Objects.requireNonNull(call).request(1);
            }
            return taken;
        }

        private synchronized void fail(IOException why) {
            failure = Objects.requireNonNullElse(failure, why);
        }

        @Override
        public void onError(Throwable thrown) {
            fail(explainFailure(thrown, endpoint));
        }

        @Override
        public void onCompleted() {
            fail(new IOException(endpoint + " ended the watch"));
        }
    }
}
