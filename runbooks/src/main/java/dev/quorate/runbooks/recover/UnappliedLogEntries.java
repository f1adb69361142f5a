package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.text.Amounts;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The end of a member's log that its database lacks. A start would apply it, but a restore reads only the database.
///
/// - `committed`: how many committed entries follow those in the database, up to the last one that may write keys
/// - `uncommitted`: how many entries follow those that are marked as committed. They may have been acknowledged
record UnappliedLogEntries(long committed, long uncommitted) {
    /// Returns nothing while etcd runs, and for a log that cannot be read.
    static Optional<UnappliedLogEntries> of(SurvivingMember one) {
        return one.walEnd()
                .flatMap(end -> one.database().map(database -> {
                    // The database's index may stand still while no key changes, so the last write decides where it is
                    // known.
                    var lastWrite = database.lastWrite().map(LogEntry::index).orElse(end.commit());
                    return new UnappliedLogEntries(
                            Math.max(0, lastWrite - database.index()),
                            Math.max(0, end.index() - Math.max(end.commit(), database.index())));
                }));
    }

    boolean isEmpty() {
        return committed == 0 && uncommitted == 0;
    }

    /// For people: `up to 3 committed writes and 1 possibly acknowledged write`.
    String describe() {
        return "up to "
                + Stream.concat(
                                describeWrites(committed, "committed"),
                                describeWrites(uncommitted, "possibly acknowledged"))
                        .collect(Collectors.joining(" and "));
    }

    private static Stream<String> describeWrites(long count, String kind) {
        return count == 0 ? Stream.empty() : Stream.of(Amounts.count(count, kind + " write"));
    }
}
