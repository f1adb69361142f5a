package dev.quorate.core.port;

import dev.quorate.core.database.KeyValueFields;
import java.util.List;

/// Adds the two transactions of `restore keys`. Each is sent once, and changes all of its keys or none.
public interface KeyValueWriter extends KeyValueReader {

    /// Creates these keys, without a lease, if none of them exists.
    Result putIfAbsent(List<KeyValueFields> keys);

    /// Deletes these keys, if the last change of each is at this revision.
    Result deleteIfUnchanged(List<String> keys, long modRevision);

    /// Returns how many bytes a key adds to a request of [#putIfAbsent]. It is compared, written, and else read.
    static int requestBytes(KeyValueFields stored) {
        return 3 * stored.key().remaining() + stored.value().remaining() + 128;
    }

    sealed interface Result {}

    record Applied(long revision) implements Result {}

    /// Nothing was changed. `present` are those of the keys that existed at that instant, without their values.
    record Conflict(long revision, List<KeyValueFields> present) implements Result {}

    /// It exceeds `max-txn-ops` or `max-request-bytes`. Nothing was changed.
    record TooLarge() implements Result {}

    /// `outcome` is never a success.
    record Failed(CallOutcome outcome) implements Result {}
}
