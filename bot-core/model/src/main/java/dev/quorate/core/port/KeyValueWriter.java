package dev.quorate.core.port;

import dev.quorate.core.keyvalue.KeyValueFields;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/// Adds the transactions of `restore keys` and `revert keys`. Each is sent once, and changes all of its keys or none.
public interface KeyValueWriter extends KeyValueReader {

    /// The revision of a key that does not exist.
    long ABSENT = 0;

    /// Gives a key this value without a lease, or deletes it if there is none.
    ///
    /// - `modRevision`: the revision that the key's last change must have, or [#ABSENT]
    record Write(String key, long modRevision, Optional<ByteBuffer> value) {

        /// Returns how many bytes this adds to a request. The key is compared, written, and else read.
        public int requestBytes() {
            return 3 * key.length() + value.map(ByteBuffer::remaining).orElse(0) + 128;
        }
    }

    /// Applies these writes, if each key has the revision that its write expects.
    Result commit(List<Write> writes);

    sealed interface Result {}

    record Applied(long revision) implements Result {}

    /// Nothing was changed. `present` are those of the keys that existed at that instant, without their values.
    record Conflict(long revision, List<KeyValueFields> present) implements Result {}

    /// It exceeds `max-txn-ops` or `max-request-bytes`. Nothing was changed.
    record TooLarge() implements Result {}

    /// `outcome` is never a success.
    record Failed(CallOutcome outcome) implements Result {}
}
