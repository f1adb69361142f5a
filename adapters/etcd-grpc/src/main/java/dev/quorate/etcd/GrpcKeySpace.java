package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.history.KeyVersion;
import dev.quorate.etcd.connection.CallFailure;
import dev.quorate.etcd.connection.GrpcDeadlines;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.KeyValue;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.etcd.jetcd.api.StatusRequest;
import io.grpc.Channel;
import io.grpc.Deadline;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.zip.CRC32C;

/// Reads the keys of one member. It sends no transaction, not even one that only reads, because that raises NOSPACE
/// on a full database. Throws StatusRuntimeException if the member does not answer.
record GrpcKeySpace(Channel channel, Deadline deadline) implements KeySpace {
    /// As the key it means the first key, and as the end of a range it means no end.
    static final ByteString UNBOUNDED = ByteString.copyFrom(new byte[] {0});

    /// More than etcd's largest recommended request.
    static final int MAX_MESSAGE_BYTES = 16 << 20;

    private static final int PARALLEL_READS = 8;

    /// To search by revision, a member loads all its values into memory.
    private static final long MAX_SEARCH_BYTES = 64L << 20;

    @Override
    public Lookup read(List<String> keys, long revision) {
        var stub = KVGrpc.newFutureStub(channel).withDeadline(deadline).withMaxInboundMessageSize(MAX_MESSAGE_BYTES);
        return lookUp(() -> keys.stream()
                .gather(Gatherers.windowFixed(PARALLEL_READS))
                .flatMap(some -> some.stream()
                        .map(key -> stub.range(RangeRequest.newBuilder()
                                .setKey(toBytes(key))
                                .setRevision(revision)
                                .build()))
                        .toList()
                        .stream())
                .flatMap(answer -> toVersions(GrpcDeadlines.await(answer, deadline)).stream())
                .toList());
    }

    @Override
    public Lookup readPage(String from, int limit, long revision) {
        return lookUp(
                () -> range(allKeys().setKey(toBytes(from)).setLimit(limit).setRevision(revision)));
    }

    @Override
    public List<KeyVersion> readChanges(long from, long to) {
        return new RecentChangesReader(channel, deadline).read(from, to);
    }

    @Override
    public Optional<List<KeyVersion>> findOldest(int limit) {
        return search(allKeys()
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .setLimit(limit));
    }

    @Override
    public Optional<List<KeyVersion>> findModified(long from, long to) {
        return search(allKeys().setMinModRevision(from).setMaxModRevision(to));
    }

    private Optional<List<KeyVersion>> search(RangeRequest.Builder request) {
        var etcd = MaintenanceGrpc.newBlockingStub(channel).withDeadline(deadline);
        var status = etcd.status(StatusRequest.getDefaultInstance());
        // Before 3.4, etcd reports only the size of the file.
        var bytes = status.getDbSizeInUse() > 0 ? status.getDbSizeInUse() : status.getDbSize();
        return bytes <= MAX_SEARCH_BYTES && lookUp(() -> range(request)) instanceof Lookup.Found(var keys)
                ? Optional.of(keys)
                : Optional.empty();
    }

    private static RangeRequest.Builder allKeys() {
        return RangeRequest.newBuilder()
                .setKey(UNBOUNDED)
                .setRangeEnd(UNBOUNDED)
                .setKeysOnly(true);
    }

    private List<KeyVersion> range(RangeRequest.Builder request) {
        return toVersions(KVGrpc.newBlockingStub(channel)
                .withDeadline(deadline)
                .withMaxInboundMessageSize(MAX_MESSAGE_BYTES)
                .range(request.build()));
    }

    private static Lookup lookUp(Supplier<List<KeyVersion>> read) {
        try {
            return new Lookup.Found(read.get());
        } catch (StatusRuntimeException e) {
            var failure = CallFailure.of(e);
            if (failure.mentions("is a future revision")) {
                return new Lookup.Future();
            }
            if (failure.mentions("has been compacted") || isLasting(failure)) {
                return new Lookup.Unavailable();
            }
            throw e;
        }
    }

    /// Whether another try would fail in the same way: the bot may not read the keys, a proxy lacks the call, or the
    /// answer is too large.
    static boolean isLasting(CallFailure failure) {
        return failure.code() == Status.Code.PERMISSION_DENIED
                || failure.code() == Status.Code.UNIMPLEMENTED
                || (failure.code() == Status.Code.RESOURCE_EXHAUSTED && !failure.isFromEtcd());
    }

    private static List<KeyVersion> toVersions(RangeResponse answer) {
        return answer.getKvsList().stream().map(GrpcKeySpace::toVersion).toList();
    }

    static KeyVersion toVersion(KeyValue key) {
        var checksum = new CRC32C();
        checksum.update(key.getValue().asReadOnlyByteBuffer());
        return new KeyVersion(
                HexFormat.of().formatHex(key.getKey().toByteArray()),
                key.getCreateRevision(),
                key.getModRevision(),
                key.getVersion(),
                checksum.getValue());
    }

    private static ByteString toBytes(String key) {
        return ByteString.copyFrom(HexFormat.of().parseHex(key));
    }
}
