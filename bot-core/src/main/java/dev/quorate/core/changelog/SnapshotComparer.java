package dev.quorate.core.changelog;

import dev.quorate.core.cluster.ChangeLogState.Position;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.database.ChangeKind;
import dev.quorate.core.database.KeyNameSet;
import dev.quorate.core.database.KeyValueFields;
import dev.quorate.core.database.KubernetesValue;
import dev.quorate.core.database.LeasedKeys;
import dev.quorate.core.keys.KeySelection;
import dev.quorate.core.keys.PastKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/// Finds the two states between which keys have changed. It goes back from the present, and holds only hashes.
public final class SnapshotComparer {

    /// Most keys of a busy prefix differ between any two snapshots.
    private static final int MAX_OF_EACH_KIND = 2;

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
    private final Map<Long, KeyState> present = new HashMap<>();
    private final List<Found> found = new ArrayList<>();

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
        return wanted.isPrefix() || selection.containerKey().isPresent() || !comparer.present.isEmpty()
                ? result
                : compare(query.withKeys(wanted.asPrefix()), states, isNeeded, hasTime);
    }

    private Result compare(List<State> states, Predicate<Interval> isNeeded, BooleanSupplier hasTime)
            throws IOException {
        var intervals = new ArrayList<Interval>();
        Map<Long, Long> values = Map.of();
        var stateOfValues = 0;

        for (var at = 0; at + 1 < states.size() && (intervals.isEmpty() || hasTime.getAsBoolean()); at++) {
            var interval =
                    new Interval(states.get(at + 1).position(), states.get(at).position());
            if (isNeeded.test(interval)) {
                if (intervals.isEmpty()) {
                    values = readValues(
                            states.getFirst(), stored -> findState(stored).set(stored, 0));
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

    private Map<Long, Long> readValues(State state, KeyValueFields.Visitor visitor) throws IOException {
        var values = new HashMap<Long, Long>();
        state.keys().scan(selection, _ -> true, stored -> {
            visitor.visit(stored);
            values.put(LeasedKeys.hash(stored.key()), KeyState.hash(stored));
            if (values.size() > KeyNameSet.MAX_KEYS) {
                throw new KeyNameSet.TooManyKeys();
            }
        });
        return values;
    }

    /// Uses up the values of the later state, and returns those of the earlier one.
    private Map<Long, Long> compare(State earlier, State later, Map<Long, Long> laterValues) throws IOException {
        var at = earlier.position().orElseThrow().at();
        var groups = new EnumMap<ChangeKind, ChangeGroup>(ChangeKind.class);
        var values = new HashMap<Long, Long>();

        earlier.keys().scan(selection, _ -> true, stored -> {
            var name = LeasedKeys.hash(stored.key());
            var before = KeyState.hash(stored);
            var after = Objects.requireNonNullElse(laterValues.remove(name), KeyState.ABSENT);
            values.put(name, before);
            note(groups, stored, before, after, at);
        });
        if (!laterValues.isEmpty() && isWanted(ChangeKind.CREATED)) {
            later.keys()
                    .scan(
                            selection,
                            key -> laterValues.containsKey(LeasedKeys.hash(StandardCharsets.ISO_8859_1.encode(key))),
                            stored -> note(groups, stored, KeyState.ABSENT, KeyState.hash(stored), at));
        }

        groups.values().forEach(group -> found.add(new Found(group.toEntry(false), earlier, later)));
        return values;
    }

    private void note(Map<ChangeKind, ChangeGroup> groups, KeyValueFields stored, long before, long after, Instant at)
            throws IOException {
        var state = findState(stored);
        var kind = ChangeKind.between(before != KeyState.ABSENT, after != KeyState.ABSENT);
        var value = new KubernetesValue(stored.value());
        if (before == after || !isWanted(kind) || stored.lease() != 0 || value.isTerminating()) {
            return;
        }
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

    private KeyState findState(KeyValueFields stored) throws IOException {
        if (present.size() == KeyNameSet.MAX_KEYS) {
            throw new KeyNameSet.TooManyKeys();
        }
        return present.computeIfAbsent(LeasedKeys.hash(stored.key()), _ -> {
            var absent = new KeyState();
            absent.setAbsent();
            return absent;
        });
    }
}
