package dev.quorate.etcd;

import com.google.protobuf.ByteString;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyReader;
import dev.quorate.etcd.connection.CallFailure;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.StatusRuntimeException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/// Reads keys with range requests that one member answers by itself, and that return no value.
record RangeKeyReader(KVGrpc.KVBlockingStub keys) implements KeyReader {
    /// As the key it means the first key, and as the end of a range it means no end.
    private static final String UNBOUNDED = "\0";

    /// The member loads the values of a page, although it does not send them.
    private static final int PAGE_SIZE = 500;

    KeyCount countCurrentKeys() {
        var all = keys.range(
                rangeRequest(UNBOUNDED, UNBOUNDED, 0).setCountOnly(true).build());
        return KeyCount.of(all.getHeader().getRevision(), all.getCount());
    }

    @Override
    public OptionalLong countKeys(long revision) {
        var request =
                rangeRequest(UNBOUNDED, UNBOUNDED, revision).setCountOnly(true).build();
        var answer = readUnlessCompacted(() -> keys.range(request));
        return answer.stream().mapToLong(RangeResponse::getCount).findFirst();
    }

    @Override
    public Optional<Page> readDeletedKeys(String from, long oldRevision, long newRevision) {
        return readUnlessCompacted(() -> readPage(from, oldRevision, newRevision));
    }

    @Override
    public boolean exists(String key) {
        return keys.range(rangeRequest(key, "", 0).setCountOnly(true).build()).getCount() > 0;
    }

    private Page readPage(String from, long oldRevision, long newRevision) {
        var first = keys.range(
                rangeRequest(from, UNBOUNDED, oldRevision).setLimit(PAGE_SIZE).build());
        if (first.getKvsCount() == 0) {
            return new Page(Map.of(), Optional.empty());
        }
        var end = decodeKey(first.getKvsList().getLast().getKey()) + UNBOUNDED;
        var gone = new HashMap<String, Long>();
        // etcd 3.7 leaves out the leases unless it has to sort by value.
        var earlier = rangeRequest(from, end, oldRevision).setSortTarget(RangeRequest.SortTarget.VALUE);
        keys.range(earlier.build()).getKvsList().forEach(key -> gone.put(decodeKey(key.getKey()), key.getLease()));
        var later = rangeRequest(from, end, newRevision).setLimit(2L * PAGE_SIZE);
        keys.range(later.build()).getKvsList().forEach(key -> gone.remove(decodeKey(key.getKey())));
        return new Page(gone, Optional.of(end).filter(_ -> first.getMore()));
    }

    private static RangeRequest.Builder rangeRequest(String from, String end, long revision) {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFrom(from, StandardCharsets.ISO_8859_1))
                .setRangeEnd(ByteString.copyFrom(end, StandardCharsets.ISO_8859_1))
                .setRevision(revision)
                .setSerializable(true)
                .setKeysOnly(true);
    }

    private static String decodeKey(ByteString key) {
        return key.toString(StandardCharsets.ISO_8859_1);
    }

    private static <T> Optional<T> readUnlessCompacted(Supplier<T> read) {
        try {
            return Optional.of(read.get());
        } catch (StatusRuntimeException e) {
            if (CallFailure.of(e).mentions("has been compacted")) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
