package dev.quorate.core.database;

import dev.quorate.core.keyvalue.KeyNameSet;
import dev.quorate.core.keyvalue.KeyValueFields;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;

/// Reads keys and values out of a database file, as they were at a revision that the file has not compacted.
public final class StoredKeys {

    /// The key of a deletion has a `t` after its revision.
    private static final int REVISION_BYTES = 17;

    /// Enough for a usual key, so that the value of one that is not wanted is not read.
    private static final int VALUE_HEAD_BYTES = 512;

    private StoredKeys() {}

    /// Visits each wanted key that existed at this revision once, the one that was changed last first.
    public static void scan(Path database, long revision, Predicate<String> isWanted, KeyValueFields.Visitor visitor)
            throws IOException {
        var seen = new KeyNameSet();

        try (var bytes = new FileByteSource(database)) {
            DatabaseEditor.requireBucket(BoltFile.open(bytes), "key").walkBackward(entry -> {
                if (EtcdDatabase.readLong(entry.key()) > revision) {
                    return;
                }
                var start = entry.readValue(VALUE_HEAD_BYTES);
                var head = KeyValueFields.of(start);
                var name = (head.key().hasRemaining() ? head : KeyValueFields.of(entry.readWholeValue())).name();
                if (isWanted.test(name) && seen.add(name) && entry.key().remaining() == REVISION_BYTES) {
                    visitor.visit(
                            start.remaining() < VALUE_HEAD_BYTES ? head : KeyValueFields.of(entry.readWholeValue()));
                }
            });
        }
    }
}
