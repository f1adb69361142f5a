package dev.quorate.core.changelog;

import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.cluster.KubernetesKeys;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.database.KubernetesValue;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.port.KeyChange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.stream.Stream;

/// Finds the deletions that `restore keys` can undo, in one pass over the changes of one timeline and in bounded
/// memory. A key with a lease is no part of any.
///
/// The keys of one revision are one deletion. It continues the previous one of its group if it follows closely, and
/// if the revision before that one has its keys. A group is a Kubernetes namespace that terminates, and otherwise a
/// short prefix. A Kubernetes object's deletion begins with the write that made it terminating.
final class DeletionFinder {
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);
    /// A loop that takes longer is split where it would bring back an outdated value.
    private static final Duration MAX_VALUE_AGE = Duration.ofMinutes(1);

    private static final int MAX_WRITES = 50_000;
    private static final int MAX_OPEN = 500;
    private static final int MAX_NEWEST = 8;
    private static final int MAX_LARGEST = 2;
    private static final int MAX_NAMES = 3;
    private static final int MAX_KEY_LENGTH = 400;

    /// The last write of a key that had no lease. `terminated` is the first since it stopped being a live object.
    private record Write(long created, long revision, Optional<Start> terminated) {}

    private record Start(long before, Instant at) {}

    /// - `lastStart`, `end`: when the deletion of a key last began, and when one last ended
    /// - `created`, `written`: the latest revisions that did so to any of its keys while they were live
    private record Run(
            String group, ChangeSummary.Deletion deletion, Instant lastStart, Instant end, long created, long written) {

        boolean isContinuedBy(Run next) {
            var both = plus(next);
            var before = both.deletion.before();
            var isClose = !next.deletion.at().isAfter(lastStart.plus(MAX_PAUSE))
                    && !next.lastStart.isBefore(deletion.at().minus(MAX_PAUSE));
            var isBrief = both.lastStart.isBefore(both.deletion.at().plus(MAX_VALUE_AGE));
            return next.deletion.before() == deletion.before()
                    || (isClose && both.created <= before && (both.written <= before || isBrief));
        }

        Run plus(Run next) {
            var other = next.deletion;
            var both = new ChangeSummary.Deletion(
                    Math.min(deletion.before(), other.before()),
                    deletion.count() + other.count(),
                    Collections.min(List.of(deletion.at(), other.at())),
                    findCommonPrefix(deletion.keys(), other.keys()),
                    Stream.concat(deletion.names().stream(), other.names().stream())
                            .limit(MAX_NAMES)
                            .toList());
            return new Run(
                    group,
                    both,
                    Collections.max(List.of(lastStart, next.lastStart)),
                    next.end,
                    Math.max(created, next.created),
                    Math.max(written, next.written));
        }
    }

    private final KeyPattern wanted;
    private final LeasedKeys leased;
    private final Instant from;
    private final SequencedMap<Long, Write> writes = new LinkedHashMap<>();
    private final SequencedMap<String, Run> open = new LinkedHashMap<>();
    private Optional<Run> ofRevision = Optional.empty();
    private List<ChangeSummary.Deletion> ended = List.of();
    private long endedCount;

    /// Deletions that ended before `from` are left out. The changes before it still tell of leases.
    DeletionFinder(KeyPattern wanted, LeasedKeys leased, Instant from) {
        this.wanted = wanted;
        this.leased = leased;
        this.from = from;
    }

    /// Returns whether the change deletes a wanted key that had no lease. `group` is the key's short prefix.
    boolean add(KeyChange change, KeyValueFields fields, String group, Instant at) {
        var start = new Start(change.revision() - 1, at);
        var deleted = Optional.<Run>empty();
        if (change.isDeletion()) {
            deleted = noteDeletion(fields, group, start);
        } else {
            noteWrite(fields, start);
        }
        deleted.ifPresent(run -> ofRevision =
                Optional.of(ofRevision.map(others -> others.plus(run)).orElse(run)));
        if (change.endsRevision()) {
            ofRevision.ifPresent(this::joinGroup);
            ofRevision = Optional.empty();
        }
        return deleted.isPresent();
    }

    private void noteWrite(KeyValueFields fields, Start now) {
        var key = fields.name();
        var isNamespace = KubernetesKeys.findNamespaceKey(key).equals(Optional.of(key));
        if (!isNamespace && !wanted.matches(key)) {
            return;
        }
        var hash = LeasedKeys.hash(fields.key());
        var earlier = Optional.ofNullable(writes.remove(hash));
        if (fields.lease() != 0) {
            var _ = leased.note(fields);
        } else if (new KubernetesValue(fields.value()).isTerminating()) {
            var terminated = earlier.flatMap(Write::terminated).or(() -> Optional.of(now));
            writes.put(
                    hash,
                    new Write(
                            fields.createRevision(),
                            earlier.map(Write::revision).orElse(0L),
                            terminated));
        } else {
            writes.put(hash, new Write(fields.createRevision(), now.before() + 1, Optional.empty()));
        }
        if (writes.size() > MAX_WRITES) {
            writes.pollFirstEntry();
        }
    }

    private Optional<Run> noteDeletion(KeyValueFields fields, String group, Start now) {
        var key = fields.name();
        var namespace = KubernetesKeys.findNamespaceKey(key);
        var terminated = namespace
                .map(name -> writes.get(LeasedKeys.hash(StandardCharsets.ISO_8859_1.encode(name))))
                .flatMap(Write::terminated);
        var last = Optional.ofNullable(writes.remove(LeasedKeys.hash(fields.key())));
        var isWanted = wanted.matches(key) || (terminated.isPresent() && wanted.matches(namespace.orElseThrow()));
        if (!isWanted || (last.isEmpty() && hadLease(fields))) {
            return Optional.empty();
        }
        var start = terminated.or(() -> last.flatMap(Write::terminated)).orElse(now);
        var name =
                new KeyPattern(key.substring(0, Math.min(key.length(), MAX_KEY_LENGTH)), key.length() > MAX_KEY_LENGTH);
        var keys = terminated.isPresent() ? new KeyPattern(namespace.orElseThrow(), false) : name;
        return Optional.of(new Run(
                terminated.isPresent() ? keys.key() : group + namespace.orElse(""),
                new ChangeSummary.Deletion(start.before(), 1, start.at(), keys, List.of(name)),
                start.at(),
                now.at(),
                last.map(Write::created).orElse(0L),
                last.map(Write::revision).orElse(0L)));
    }

    /// Kubernetes gives every Event a lease, so no write of it has to be known.
    private boolean hadLease(KeyValueFields deleted) {
        return leased.note(deleted) || deleted.name().startsWith("/registry/events/");
    }

    private void joinGroup(Run next) {
        var earlier = Optional.ofNullable(open.remove(next.group()));
        var continued = earlier.filter(run -> run.isContinuedBy(next));
        if (continued.isEmpty()) {
            earlier.ifPresent(this::end);
        }
        open.put(next.group(), continued.map(run -> run.plus(next)).orElse(next));
        if (open.size() > MAX_OPEN) {
            end(open.pollFirstEntry().getValue());
        }
    }

    private void end(Run run) {
        if (!run.end().isBefore(from)) {
            endedCount++;
            ended = keepNewestAndLargest(ended, List.of(run.deletion()));
        }
    }

    /// Ends the search, and returns what [#keepNewestAndLargest] keeps.
    List<ChangeSummary.Deletion> finish() {
        open.values().forEach(this::end);
        open.clear();
        return ended;
    }

    long countDeletions() {
        return endedCount;
    }

    /// Returns the newest deletion, the largest ones, and then further new ones: the order in which they matter.
    static List<ChangeSummary.Deletion> keepNewestAndLargest(
            List<ChangeSummary.Deletion> some, List<ChangeSummary.Deletion> others) {
        var newest = Stream.concat(some.stream(), others.stream())
                .sorted(ChangeSummary.Deletion.NEWEST_FIRST)
                .toList();
        var largest = newest.stream()
                .sorted(Comparator.comparingLong(ChangeSummary.Deletion::count).reversed())
                .limit(MAX_LARGEST);
        return Stream.of(newest.stream().limit(1), largest, newest.stream().limit(MAX_NEWEST))
                .flatMap(part -> part)
                .distinct()
                .toList();
    }

    private static KeyPattern findCommonPrefix(KeyPattern one, KeyPattern other) {
        var length = Arrays.mismatch(one.key().toCharArray(), other.key().toCharArray());
        return length < 0
                ? new KeyPattern(one.key(), one.isPrefix() || other.isPrefix())
                : new KeyPattern(one.key().substring(0, length), true);
    }
}
