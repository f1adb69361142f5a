package dev.quorate.core.changelog;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Position;
import dev.quorate.core.database.KeyTable;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.KubernetesValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Finds the two states between which keys have changed. It goes back from the present, and holds only hashes.
public final class SnapshotComparer {

    /// Most keys of a busy prefix differ between any two snapshots.
    private static final int MAX_OF_EACH_KIND = 2;

    /// Stands for any value with a lease, because no plan writes or replaces those. It is the hash of no value.
    private static final long LEASED = 4;

    /// The keys of a snapshot, of the change log where it breaks off, or of the live cluster.
    ///
    /// - `word`: what names it in a command. That and `position` are empty for the live cluster
    public record State(
            Optional<String> word, Optional<Position> position, Optional<ClusterId> cluster, PastKeys.Source keys) {}

    /// The entry's revisions mean nothing.
    public record Found(ChangeEntry entry, State earlier, State later) {

        public Interval interval() {
            return new Interval(earlier.position(), later.position());
        }

        public boolean spansRestore() {
            return earlier.cluster().isPresent()
                    && later.cluster().isPresent()
                    && !earlier.cluster().equals(later.cluster());
        }
    }

    /// `intervals` lie between the states that were compared, the newest first.
    public record Result(List<Found> found, List<Interval> intervals) {
        public static final Result NONE = new Result(List.of(), List.of());
    }

    private final KeySelection selection;
    private final Set<ChangeKind> kinds;
    private final List<Found> found = new ArrayList<>();
    private KeyTable present = new KeyTable();
    private boolean hasKeys;

    private SnapshotComparer(KeySelection selection, Set<ChangeKind> kinds) {
        this.selection = selection;
        this.kinds = kinds;
    }

    /// `states` has the newest first. `isNeeded` chooses among the intervals between them, and `hasTime` is asked
    /// before each but the first. A plain word means that one key if any state has it, and otherwise a prefix.
    public static Result compare(
            ChangeQuery query, List<State> states, Predicate<Interval> isNeeded, BooleanSupplier hasTime)
            throws IOException {
        var wanted = query.keys();
        var selection = KeySelection.ofUsualContainer(wanted).orElse(KeySelection.of(wanted));
        var comparer = new SnapshotComparer(selection, query.kinds());
        var result = comparer.compare(states, isNeeded, hasTime);
        return wanted.isPrefix() || selection.containerKey().isPresent() || comparer.hasKeys
                ? result
                : compare(query.withKeys(wanted.asPrefix()), states, isNeeded, hasTime);
    }

    private Result compare(List<State> states, Predicate<Interval> isNeeded, BooleanSupplier hasTime)
            throws IOException {
        var intervals = new ArrayList<Interval>();
        var values = present;
        var stateOfValues = 0;

        for (var at = 0; at + 1 < states.size() && (intervals.isEmpty() || hasTime.getAsBoolean()); at++) {
            var interval =
                    new Interval(states.get(at + 1).position(), states.get(at).position());
            if (isNeeded.test(interval)) {
                if (intervals.isEmpty()) {
                    present = readValues(states.getFirst(), _ -> {});
                    values = present;
                }
                values = compare(
                        states.get(at + 1),
                        states.get(at),
                        stateOfValues == at ? values : readValues(states.get(at), _ -> {}));
                stateOfValues = at + 1;
                intervals.add(interval);
            }
        }
        return new Result(found, intervals);
    }

    private KeyTable readValues(State state, KeyValueFields.Visitor visitor) throws IOException {
        var values = new KeyTable();
        state.keys().scanAll(selection, stored -> {
            visitor.visit(stored);
            values.put(LeasedKeys.hash(stored.key()), hashValue(stored));
        });
        hasKeys |= values.size() > 0;
        return values;
    }

    private static long hashValue(KeyValueFields stored) {
        return stored.lease() == 0 ? KeyState.hash(stored) : LEASED;
    }

    /// Returns the values of the earlier state.
    private KeyTable compare(State earlier, State later, KeyTable laterValues) throws IOException {
        var at = earlier.position().orElseThrow().at();
        var groups = new EnumMap<ChangeKind, ChangeGroup>(ChangeKind.class);
        var inBoth = new AtomicInteger();

        var values = readValues(earlier, stored -> {
            var after = laterValues.get(LeasedKeys.hash(stored.key()));
            inBoth.addAndGet(after == KeyState.ABSENT ? 0 : 1);
            note(groups, stored, hashValue(stored), after, at);
        });
        if (inBoth.get() < laterValues.size() && isWanted(ChangeKind.CREATED)) {
            later.keys()
                    .scan(
                            selection,
                            key -> !values.contains(LeasedKeys.hash(StandardCharsets.ISO_8859_1.encode(key))),
                            stored -> note(groups, stored, KeyState.ABSENT, hashValue(stored), at));
        }

        groups.values().forEach(group -> found.add(new Found(group.toEntry(false), earlier, later)));
        return values;
    }

    private void note(Map<ChangeKind, ChangeGroup> groups, KeyValueFields stored, long before, long after, Instant at) {
        var kind = ChangeKind.between(before != KeyState.ABSENT, after != KeyState.ABSENT);
        if (before == after
                || !isWanted(kind)
                || stored.lease() != 0
                || new KubernetesValue(stored.value()).isTerminating()) {
            return;
        }
        var state = new KeyState();
        state.value = present.get(LeasedKeys.hash(stored.key()));
        state.isLeased = state.value == LEASED;
        var obstacle = ChangeEntry.findObstacle(kind, stored);
        var key = stored.name();
        // The revisions only say that other changes lie among these.
        var change = new ChangeGroup.Change(
                state, kind, before, after, 0, Long.MAX_VALUE, obstacle, Optional.empty(), ChangeGroup.Writer.CLIENT);
        groups.computeIfAbsent(
                        kind,
                        _ -> new ChangeGroup(
                                ChangeGroup.toPattern(selection.containerKey().orElse(key)), 0, at))
                .add(key, change, at, true);
    }

    private boolean isWanted(ChangeKind kind) {
        return kinds.contains(kind)
                && found.stream()
                                .filter(one -> one.entry().counts().containsKey(kind)
                                        && one.entry().undo().hasCommand())
                                .count()
                        < MAX_OF_EACH_KIND;
    }
}
