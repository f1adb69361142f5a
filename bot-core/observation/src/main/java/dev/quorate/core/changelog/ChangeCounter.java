package dev.quorate.core.changelog;

import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.keyvalue.KeyPrefixes;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Makes a [ChangeSummary], in memory that does not grow with the log. Only its entries are limited to the
/// wanted keys, so its counts are good only if all keys are wanted.
public final class ChangeCounter {
    private static final int MAX_SLICES = 12;

    private final Instant from;
    private final Instant to;
    private final long sliceSeconds;
    private final KeyPrefixes names = new KeyPrefixes();
    private final Map<String, ChangeSummary.Prefix> prefixes = new HashMap<>();
    private final SortedMap<Long, ChangeSummary.Slice> slices = new TreeMap<>();

    /// A plain word means that one key if there is one, and otherwise a prefix. The finder for the prefix comes last.
    private final List<ChangeFinder> finders;

    /// Changes that follow each other without a gap.
    public interface Changes {
        Optional<ChangeRecord.Received> next() throws IOException;
    }

    /// The keys of one revision, from which the earlier value of each key is known. The cluster had them at `at`.
    public record Base(long revision, Instant at, Keys keys) {}

    public interface Keys {
        /// Leaves out what cannot be read.
        void scan(Predicate<String> isWanted, KeyValueFields.Visitor visitor);
    }

    public ChangeCounter(ChangeQuery query, Instant from, Instant to) {
        finders = Stream.of(query.keys(), query.keys().asPrefix())
                .distinct()
                .map(keys -> new ChangeFinder(query.withKeys(keys), from))
                .toList();
        this.from = from;
        this.to = to;
        sliceSeconds = Math.max(1, Math.ceilDiv(Duration.between(from, to).toSeconds(), MAX_SLICES));
    }

    /// `readLeased` gives the keys that got their lease before these changes. Changes after the time that is asked for
    /// only
    /// tell whether an undo would still do anything. Those up to `afterRevision` get no entry either.
    public void count(Changes changes, Optional<Base> base, Supplier<LeasedKeys> readLeased, long afterRevision)
            throws IOException {
        finders.forEach(ChangeFinder::endGroups);
        var unread = base;

        var next = changes.next();
        var leased = next.isPresent() ? readLeased.get() : new LeasedKeys();
        for (; next.isPresent(); next = changes.next()) {
            var change = next.get().change();
            if (unread.isPresent() && change.revision() > unread.get().revision()) {
                seed(unread.get(), finders.getLast()::follows);
                unread = Optional.empty();
            }
            var at = next.get().at();
            var fields = KeyValueFields.of(change.stored());
            var isListed = !at.isAfter(to) && change.revision() > afterRevision;
            var input = new ChangeFinder.Input(
                    change, fields, names.findLabel(fields.key()), at, leased.note(fields), isListed);
            var isRestorable = false;
            for (var finder : finders) {
                isRestorable |= finder.add(input);
            }
            if (!at.isAfter(to) && !at.isBefore(from)) {
                count(change, input.prefix(), isRestorable, at);
            }
        }
        // No change follows this base, so it can only tell what has become of the keys that are known.
        if (unread.isPresent() && finders.stream().anyMatch(ChangeFinder::knowsAnyKey)) {
            seed(unread.get(), key -> finders.stream().anyMatch(finder -> finder.knows(key)));
        }
    }

    private void seed(Base base, Predicate<String> isNeeded) {
        finders.forEach(ChangeFinder::forgetValues);
        base.keys().scan(isNeeded, stored -> finders.forEach(finder -> finder.seed(stored, base.at())));
    }

    private void count(KeyChange change, String prefix, boolean isRestorable, Instant at) {
        var deleted = change.isDeletion() ? 1 : 0;
        var written = 1 - deleted;
        var restorable = isRestorable ? 1 : 0;
        prefixes.merge(
                prefix,
                new ChangeSummary.Prefix(prefix, written, restorable, deleted - restorable),
                ChangeSummary.Prefix::plus);
        var slice = Math.min(MAX_SLICES - 1, Duration.between(from, at).toSeconds() / sliceSeconds);
        var revision = change.revision();
        slices.merge(
                slice,
                new ChangeSummary.Slice(
                        from.plusSeconds(slice * sliceSeconds), revision, revision, written, restorable),
                (sum, _) -> new ChangeSummary.Slice(
                        sum.from(),
                        sum.firstRevision(),
                        revision,
                        sum.written() + written,
                        sum.deleted() + restorable));
    }

    public ChangeSummary toSummary(boolean isComplete) {
        var order = Comparator.comparingLong(ChangeSummary.Prefix::deleted)
                .thenComparingLong(one -> one.written() + one.expired())
                .reversed()
                .thenComparing(ChangeSummary.Prefix::name);
        var finder = finders.getFirst().hasWantedKey() ? finders.getFirst() : finders.getLast();
        return new ChangeSummary(
                prefixes.values().stream().sorted(order).toList(),
                List.copyOf(slices.values()),
                finder.finish(),
                isComplete);
    }
}
