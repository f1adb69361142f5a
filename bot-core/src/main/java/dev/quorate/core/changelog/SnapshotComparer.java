package dev.quorate.core.changelog;

import dev.quorate.core.cluster.KeyPattern;
import dev.quorate.core.cluster.Snapshot;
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

/// Finds the two snapshots between which keys have changed. It goes back from the present, and holds only hashes.
public final class SnapshotComparer {

    /// Most keys of a busy prefix differ between any two snapshots.
    private static final int MAX_OF_EACH_KIND = 2;

    /// The keys of a snapshot, or without one those of the live cluster.
    public record State(Optional<Snapshot> snapshot, PastKeys.Source keys) {}

    /// The entry's revisions mean nothing. `later` is empty for the present.
    public record Found(ChangeEntry entry, Snapshot earlier, Optional<Snapshot> later) {}

    /// `oldest` is the last snapshot that was compared.
    public record Result(List<Found> found, Optional<Snapshot> oldest) {}

    private final KeySelection selection;
    private final Set<ChangeKind> kinds;
    private final Map<Long, KeyState> present = new HashMap<>();
    private final List<Found> found = new ArrayList<>();

    private SnapshotComparer(KeySelection selection, Set<ChangeKind> kinds) {
        this.selection = selection;
        this.kinds = kinds;
    }

    /// `states` has the newest first. `hasTime` is asked before each further snapshot. A plain word means that one key
    /// if any state has it, and otherwise a prefix.
    public static Result compare(KeyPattern wanted, Set<ChangeKind> kinds, List<State> states, BooleanSupplier hasTime)
            throws IOException {
        var selection = KeySelection.ofUsualContainer(wanted).orElse(KeySelection.of(wanted));
        var comparer = new SnapshotComparer(selection, kinds);
        var result = comparer.compare(states, hasTime);
        return wanted.isPrefix() || selection.containerKey().isPresent() || !comparer.present.isEmpty()
                ? result
                : compare(wanted.asPrefix(), kinds, states, hasTime);
    }

    private Result compare(List<State> states, BooleanSupplier hasTime) throws IOException {
        if (states.size() < 2) {
            return new Result(List.of(), Optional.empty());
        }
        var values = new HashMap<Long, Long>();
        states.getFirst().keys().scan(selection, _ -> true, stored -> {
            findState(stored).set(stored, 0);
            values.put(LeasedKeys.hash(stored.key()), KeyState.hash(stored));
        });

        var compared = 0;
        Map<Long, Long> later = values;
        do {
            later = compare(states.get(compared + 1), states.get(compared), later);
            compared++;
        } while (compared + 1 < states.size() && hasTime.getAsBoolean());
        return new Result(found, states.get(compared).snapshot());
    }

    /// Uses up the values of the later state, and returns those of the earlier one.
    private Map<Long, Long> compare(State earlier, State later, Map<Long, Long> laterValues) throws IOException {
        var snapshot = earlier.snapshot().orElseThrow();
        var groups = new EnumMap<ChangeKind, ChangeGroup>(ChangeKind.class);
        var values = new HashMap<Long, Long>();

        earlier.keys().scan(selection, _ -> true, stored -> {
            var name = LeasedKeys.hash(stored.key());
            var before = KeyState.hash(stored);
            var after = Objects.requireNonNullElse(laterValues.remove(name), KeyState.ABSENT);
            values.put(name, before);
            note(groups, stored, before, after, snapshot.at());
        });
        if (!laterValues.isEmpty() && isWanted(ChangeKind.CREATED)) {
            later.keys()
                    .scan(
                            selection,
                            key -> laterValues.containsKey(LeasedKeys.hash(StandardCharsets.ISO_8859_1.encode(key))),
                            stored -> note(groups, stored, KeyState.ABSENT, KeyState.hash(stored), snapshot.at()));
        }

        groups.values().forEach(group -> found.add(new Found(group.toEntry(false), snapshot, later.snapshot())));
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
        var obstacle = kind == ChangeKind.CREATED && value.isObject()
                ? Optional.of(ChangeEntry.Undo.FOR_KUBECTL)
                : Optional.<ChangeEntry.Undo>empty();
        var key = stored.name();
        // The revisions only say that other changes lie among these.
        groups.computeIfAbsent(
                        kind,
                        _ -> new ChangeGroup(
                                ChangeGroup.toPattern(selection.containerKey().orElse(key)), 0, at))
                .add(key, new ChangeGroup.Change(state, kind, before, after, 0, Long.MAX_VALUE, obstacle), at, true);
    }

    private boolean isWanted(ChangeKind kind) {
        return kinds.contains(kind)
                && found.stream()
                                .filter(one -> one.entry().counts().containsKey(kind))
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
