package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.ReadDeadline;
import dev.quorate.core.port.KeyRange;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.etcd.connection.AuthTokens;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.GrpcDeadlines;
import dev.quorate.etcd.connection.GrpcDialer;
import dev.quorate.etcd.connection.NoAnswerCause;
import dev.quorate.etcd.connection.TlsContextCache;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/// Reads keys and values over one connection of its own. Like [GrpcKeySpace], it sends no transaction.
class GrpcKeyValueReader implements KeyValueReader {

    /// etcd loads the values of a page even if it sends only the keys.
    private static final int MAX_PAGE_KEYS = 2048;

    private static final int PAGE_BYTES = 2 << 20;

    /// By this much, the largest message that etcd receives exceeds its `max-request-bytes`.
    private static final int GRPC_OVERHEAD_BYTES = 512 << 10;

    final Url endpoint;
    final Duration deadline;
    private final ManagedChannel connection;
    private final Channel channel;

    /// The size of values is not known in advance, so their pages begin small, and follow what has arrived.
    private int pageWithValues = 8;

    GrpcKeyValueReader(Url endpoint, Duration deadline, GrpcDialer dialer, AuthTokens logins) throws IOException {
        this.endpoint = endpoint;
        this.deadline = deadline;
        try {
            connection = dialer.openChannel(endpoint, deadline);
        } catch (TlsContextCache.UnusableFilesException e) {
            throw toUnanswered(e);
        }
        try {
            channel = logins.authenticate(connection, endpoint, GrpcDeadlines.after(deadline));
        } catch (StatusRuntimeException e) {
            connection.shutdownNow();
            throw toUnanswered(e);
        }
    }

    final KVGrpc.KVBlockingStub newStub() {
        return KVGrpc.newBlockingStub(channel)
                .withDeadline(GrpcDeadlines.after(deadline))
                .withMaxInboundMessageSize(GrpcKeySpace.MAX_MESSAGE_BYTES);
    }

    @Override
    public long readRevision() throws IOException {
        return call(() -> newStub().range(withoutValue(AuthTokens.PROBE_KEY).build()))
                .getHeader()
                .getRevision();
    }

    @Override
    public void scan(KeyRange range, long revision, boolean withValues, KeyValueFields.Visitor visitor)
            throws IOException {
        var pages = new PageRanges(range);
        var request = RangeRequest.newBuilder().setRevision(revision).setKeysOnly(!withValues);

        for (var next = Optional.of(range); next.isPresent(); ) {
            ReadDeadline.check();
            request.setKey(toBytes(next.get().from()))
                    .setRangeEnd(toBytes(next.get().end()));
            var page = call(() -> readPage(request));
            for (var stored : page.getKvsList()) {
                visitor.visit(toFields(stored));
            }
            next = pages.findNext(next.get(), page);
        }
    }

    private RangeResponse readPage(RangeRequest.Builder request) {
        for (var limit = request.getKeysOnly() ? MAX_PAGE_KEYS : pageWithValues; ; limit /= 2) {
            try {
                var page = newStub().range(request.setLimit(limit).build());
                if (!request.getKeysOnly() && page.getKvsCount() > 0) {
                    var fitting = (long) PAGE_BYTES * page.getKvsCount() / page.getSerializedSize();
                    pageWithValues = Math.clamp(fitting, 1, Math.min(2 * limit, MAX_PAGE_KEYS));
                }
                return page;
            } catch (StatusRuntimeException e) {
                if (limit == 1 || !exceedsMessageSize(CallFailure.of(e))) {
                    throw e;
                }
            }
        }
    }

    @Override
    public List<KeyValueFields> readVersions(String key, long firstRevision, long lastRevision) throws IOException {
        var end = GrpcDeadlines.after(deadline);
        var stub = KVGrpc.newFutureStub(channel).withDeadline(end);
        var asked = LongStream.rangeClosed(firstRevision, lastRevision)
                .mapToObj(revision ->
                        stub.range(withoutValue(key).setRevision(revision).build()))
                .toList();

        return call(() -> asked.stream()
                .flatMap(answer -> GrpcDeadlines.await(answer, end).getKvsList().stream())
                .map(GrpcKeyValueReader::toFields)
                .toList());
    }

    /// etcd checks that limit only for writes, but derives gRPC's own from it. So this reads a key of that size.
    @Override
    public boolean acceptsRequest(int bytes) throws IOException {
        var request = withoutValue("x".repeat(bytes + GRPC_OVERHEAD_BYTES)).setSerializable(true);
        return call(() -> {
            try {
                newStub().range(request.build());
                return true;
            } catch (StatusRuntimeException e) {
                if (exceedsMessageSize(CallFailure.of(e))) {
                    return false;
                }
                throw e;
            }
        });
    }

    private <T> T call(Supplier<T> request) throws IOException {
        try {
            return request.get();
        } catch (StatusRuntimeException e) {
            throw CallFailure.of(e).mentions("has been compacted") ? new Compacted() : toUnanswered(e);
        }
    }

    private Unanswered toUnanswered(RuntimeException thrown) {
        return new Unanswered(endpoint.brief() + ": "
                + NoAnswerCause.of(thrown, endpoint, deadline).clause());
    }

    static boolean exceedsMessageSize(CallFailure failure) {
        return failure.code() == Status.Code.RESOURCE_EXHAUSTED && !failure.isFromEtcd();
    }

    static RangeRequest.Builder withoutValue(String key) {
        return RangeRequest.newBuilder().setKey(toBytes(key)).setKeysOnly(true);
    }

    static ByteString toBytes(String key) {
        return ByteString.copyFrom(key, StandardCharsets.ISO_8859_1);
    }

    static KeyValueFields toFields(KeyValue stored) {
        return new KeyValueFields(
                stored.getKey().asReadOnlyByteBuffer(),
                stored.getCreateRevision(),
                stored.getModRevision(),
                stored.getVersion(),
                ByteBuffer.wrap(stored.getValue().toByteArray()),
                stored.getLease());
    }

    @Override
    public void close() {
        connection.shutdownNow();
    }
}
