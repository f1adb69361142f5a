package dev.quorate.core.changelog;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.keyvalue.ChangeKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Changes that a person would see as one, while they are collected. The group follows its keys through the later
/// changes, and so can tell in the end whether its undo would still do anything.
final class ChangeGroup {

    private static final int MAX_NAMES = 3;
    private static final int MAX_KEY_LENGTH = 400;

    /// Of further keys, one in [#SAMPLE_RATE] is followed.
    private static final int ALL_FOLLOWED = 2000;

    private static final int SAMPLE_RATE = 64;

    /// One change of a key, with the hashes of its values.
    ///
    /// - `previous`: the revision of the key's change before this one
    /// - `obstacle`: why no plan undoes it, whatever happens later
    record Change(
            KeyState key,
            ChangeKind kind,
            long before,
            long after,
            long previous,
            long revision,
            Optional<ChangeEntry.Undo> obstacle,
            Optional<ChangeEntry.Age> age,
            Writer writer) {}

    /// Changes of different writers never form one group.
    ///
    /// - `plan`: the id of the bot's own plan
    /// - `isRewrite`: a client creates a deleted key again. The deletion's entry stands for both changes, because
    ///   the undo of this one would only delete the key once more
    record Writer(Optional<String> plan, boolean isRewrite) {
        static final Writer CLIENT = new Writer(Optional.empty(), false);
    }

    private final Map<ChangeKind, Long> counts = new EnumMap<>(ChangeKind.class);
    private final List<KeyPattern> names = new ArrayList<>();
    private final List<Change> followed = new ArrayList<>();
    private KeyPattern keys;
    private long before;
    private long last;
    private long revisions;
    private long previous;
    private long created;
    private Instant at;
    private Instant lastStart;
    private Instant end;

    /// With a shorter prefix, the undo would also take changes that are no part of this group.
    private int shortestPrefix;

    private boolean isClosed;
    private boolean isWanted;
    private Optional<KeyState> container = Optional.empty();

    /// Begins a group that is undone by going back to the revision `before`, which lasted until `at`.
    ChangeGroup(KeyPattern keys, long before, Instant at) {
        this.keys = keys;
        this.before = before;
        this.at = at;
        lastStart = at;
        end = at;
    }

    /// Begins the group of a namespace or a CRD that is terminating.
    static ChangeGroup ofContainer(String key, KeyState state, KeyState.Termination start) {
        var group = new ChangeGroup(toPattern(key), start.before(), start.at());
        group.container = Optional.of(state);
        return group;
    }

    static KeyPattern toPattern(String key) {
        return new KeyPattern(key.substring(0, Math.min(key.length(), MAX_KEY_LENGTH)), key.length() > MAX_KEY_LENGTH);
    }

    /// A group is listed if any of its keys is wanted.
    void add(String key, Change change, Instant now, boolean isKeyWanted) {
        isWanted |= isKeyWanted;
        counts.merge(change.kind(), 1L, Long::sum);
        keys = keys.equals(toPattern(key)) || isContainer(key) ? keys : findCommonPrefix(keys, toPattern(key));
        addName(toPattern(key));
        follow(change, count());
        revisions += change.revision() > last ? 1 : 0;
        last = change.revision();
        previous = Math.max(previous, change.previous());
        created = Math.max(created, change.key().createdAt);
        end = now;
    }

    /// The key of a namespace or a CRD stands for its objects.
    private boolean isContainer(String key) {
        return KeySelection.ofUsualContainer(keys)
                .filter(all -> all.matches(key))
                .isPresent();
    }

    void addAll(ChangeGroup next) {
        var count = count();
        for (var change : next.followed) {
            follow(change, ++count);
        }
        next.counts.forEach((kind, more) -> counts.merge(kind, more, Long::sum));
        next.names.forEach(this::addName);
        isWanted |= next.isWanted;
        keys = findCommonPrefix(keys, next.keys);
        before = Math.min(before, next.before);
        revisions += next.last > last ? next.revisions : 0;
        last = next.last;
        previous = Math.max(previous, next.previous);
        created = Math.max(created, next.created);
        at = Comparators.min(at, next.at);
        lastStart = Comparators.max(lastStart, next.lastStart);
        end = next.end;
    }

    /// Returns a group with the same changes, which can grow without this one.
    ChangeGroup copy() {
        var copy = new ChangeGroup(keys, before, at);
        copy.addAll(this);
        return copy;
    }

    private void addName(KeyPattern name) {
        if (names.size() < MAX_NAMES) {
            names.add(name);
        }
    }

    private void follow(Change change, long number) {
        if (followed.size() < ALL_FOLLOWED || number % SAMPLE_RATE == 0) {
            followed.add(change);
        }
    }

    /// Tells the keys of `part` that they belong to this group.
    void claimKeysOf(ChangeGroup part) {
        part.followed.forEach(change -> change.key().group = Optional.of(this));
    }

    /// Lets its keys forget this group, so that they do not keep it in memory.
    void releaseKeys() {
        followed.forEach(change -> change.key().group = change.key().group.filter(other -> !other.equals(this)));
    }

    /// Nothing joins this group any more.
    void close() {
        isClosed = true;
    }

    /// Closes this group, and notes that the changes which it could not take went on until then.
    void closeUntil(Instant time) {
        close();
        end = time;
    }

    /// Keeps this group from growing to a prefix that covers the other one's keys.
    void keepApartFrom(ChangeGroup other) {
        var common = findCommonPrefix(keys, other.keys);
        shortestPrefix = Math.max(shortestPrefix, common.key().length() + 1);
        isClosed |= other.keys.matches(keys.key());
    }

    /// Whether the state before both has the last values of the keys of both, and nothing foreign lies in between.
    /// Kubernetes itself updates objects while their neighbors go, so `mayBeUpdated` accepts an earlier value.
    boolean isContinuedBy(ChangeGroup next, Duration pause, boolean mayBeUpdated) {
        var start = Math.min(before, next.before);
        var isClose = !next.at.isAfter(lastStart.plus(pause)) && !next.lastStart.isBefore(at.minus(pause));
        var isUnchanged = (mayBeUpdated ? Math.max(created, next.created) : Math.max(previous, next.previous)) <= start;
        return next.before == before
                || (!isClosed
                        && isClose
                        && isUnchanged
                        && findCommonPrefix(keys, next.keys).key().length() >= shortestPrefix);
    }

    boolean hasKeyChangedAmid(ChangeGroup other) {
        return previous > other.before;
    }

    Set<ChangeKind> kinds() {
        return Set.copyOf(counts.keySet());
    }

    long count() {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }

    Instant at() {
        return at;
    }

    Instant end() {
        return end;
    }

    long last() {
        return last;
    }

    boolean isWanted() {
        return isWanted;
    }

    Writer writer() {
        var first = followed.getFirst().writer();
        return followed.stream().allMatch(change -> change.writer().equals(first)) ? first : Writer.CLIENT;
    }

    boolean isBusy() {
        return followed.stream()
                .allMatch(change ->
                        change.kind() == ChangeKind.OVERWRITTEN && change.key().isBusy());
    }

    ChangeEntry toEntry(boolean isBusy) {
        var span = new ChangeEntry.Span(before, last, at, end, revisions == last - before);
        var age = followed.getFirst().age().filter(_ -> count() == 1);
        return new ChangeEntry(
                span, Map.copyOf(counts), keys, List.copyOf(names), previous, judge(), isBusy, age, writer().plan());
    }

    private ChangeEntry.Undo judge() {
        var found = followed.stream()
                .map(this::judge)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(ChangeEntry.Undo.class)));
        var best = Collections.min(found);
        if (container
                .flatMap(key -> key.termination)
                .filter(start -> start.before() == before)
                .isPresent()) {
            return ChangeEntry.Undo.TERMINATING;
        }
        if (best.hasCommand() && count() > DeletedKeys.MAX_KEYS) {
            return ChangeEntry.Undo.TOO_LARGE;
        }
        return best == ChangeEntry.Undo.READY && found.contains(ChangeEntry.Undo.CHANGED)
                ? ChangeEntry.Undo.PARTLY_CHANGED
                : best;
    }

    /// Decides as the plan would. The value that a deleted key had at the group's start may be unknown.
    private ChangeEntry.Undo judge(Change change) {
        var now = change.key();
        var isUnknown = change.previous() > before
                || (change.kind() == ChangeKind.DELETED && change.before() == KeyState.UNKNOWN);
        if (now.value == change.before()) {
            return ChangeEntry.Undo.DONE;
        }
        if ((isUnknown || now.recreatedAt > change.revision()) && now.value != KeyState.ABSENT) {
            return ChangeEntry.Undo.EXISTS_AGAIN;
        }
        if (change.obstacle().isPresent()) {
            return change.obstacle().get();
        }
        if (now.isLeased || now.termination.isPresent()) {
            return ChangeEntry.Undo.BLOCKED;
        }
        var isUnchanged = now.value == change.after() && now.deletedAt <= change.revision();
        return isUnchanged ? ChangeEntry.Undo.READY : ChangeEntry.Undo.CHANGED;
    }

    private static KeyPattern findCommonPrefix(KeyPattern one, KeyPattern other) {
        var length = Arrays.mismatch(one.key().toCharArray(), other.key().toCharArray());
        return length < 0
                ? new KeyPattern(one.key(), one.isPrefix() || other.isPrefix())
                : new KeyPattern(one.key().substring(0, length), true);
    }
}
