package dev.quorate.core.keys;

import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.gate.keys.HistoryKeySource;
import dev.quorate.core.gate.keys.KeyFile;
import dev.quorate.core.gate.keys.KeySelection;
import dev.quorate.core.gate.keys.KubernetesGuard;
import dev.quorate.core.gate.keys.PastKeys;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.keyvalue.KeyValueFields;
import dev.quorate.core.keyvalue.KubernetesValue;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyValueWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Copies the values of a plan into its file, and counts those that no plan may write or replace.
final class KeyCopier {

    /// One probe of this size settles nearly every key in a cluster with etcd's default limit.
    private static final int USUAL_REQUEST_BYTES = 1 << 20;

    private final KeyValueReader etcd;
    private final KeyFileWriter file;
    private final Instant now;
    private final KubernetesInspector objects;
    private final SortedSet<String> firstNames = new TreeSet<>();

    private final Map<ChangeKind, Long> undone = new EnumMap<>(ChangeKind.class);

    private int keys;
    private int largestAccepted;
    private int smallestRefused = Integer.MAX_VALUE;
    private long leased;
    private long terminating;
    private long tooLarge;

    /// The plan's file, and sentences on the Kubernetes objects that it lacks.
    record Selected(DeletedKeys.Copy copy, List<String> unsafeObjects) {}

    KeyCopier(KeySelection selection, KeyValueReader etcd, KeyFileWriter file, Instant now) {
        this.etcd = etcd;
        this.file = file;
        this.now = now;
        objects = new KubernetesInspector(selection, etcd);
    }

    /// Returns whether this value could be written, and counts it if not.
    boolean accepts(KeyValueFields stored) throws IOException {
        if (stored.lease() != 0) {
            leased++;
        } else if (new KubernetesValue(stored.value()).isTerminating()) {
            terminating++;
        } else if (!fitsRequest(
                new KeyValueWriter.Write(stored.name(), 0, Optional.of(stored.value())).requestBytes())) {
            tooLarge++;
        } else {
            return true;
        }
        return false;
    }

    private boolean fitsRequest(int bytes) throws IOException {
        for (var size : List.of(Math.max(bytes, USUAL_REQUEST_BYTES), bytes)) {
            if (bytes > largestAccepted && size < smallestRefused) {
                if (etcd.acceptsRequest(size)) {
                    largestAccepted = size;
                } else {
                    smallestRefused = size;
                }
            }
        }
        return bytes <= largestAccepted;
    }

    /// Adds a key that is absent now.
    void addAbsent(KeyValueFields stored) throws IOException {
        countKey();
        file.addWritten(stored);
    }

    /// Adds the present value of a key. The plan deletes that key, unless it gets a replacement.
    void addReplaced(KeyValueFields present) throws IOException {
        countKey();
        file.addReplaced(present);
    }

    void addReplacement(KeyValueFields stored) throws IOException {
        file.addWritten(stored);
    }

    private void countKey() throws KeysUnavailable {
        if (++keys > DeletedKeys.MAX_KEYS) {
            throw new KeysUnavailable(
                    "More than " + DeletedKeys.MAX_KEYS + " keys would change, which is my limit for one plan.",
                    KeyStager.NARROW_REQUEST);
        }
    }

    /// Ends the copying, and drops the Kubernetes objects that are not safe to write. `isStillWanted` is asked for the
    /// name of each other object.
    Selected select(Predicate<String> isStillWanted, boolean mayRepeatWork) throws IOException {
        try (var copied = file.open()) {
            var chosen = new BitSet();
            for (var number = 0; number < copied.size(); number++) {
                if (!copied.isObject(number)) {
                    choose(number, copied, chosen);
                }
            }
            KubernetesGuard.Changes changes = number -> copied.read(number).keepProgress(now);
            var unsafe = new KubernetesGuard(etcd, changes, true, mayRepeatWork)
                    .writeSafe(copied.listObjects(), (number, change) -> {
                        if (isStillWanted.test(change.name())) {
                            choose(number, copied, chosen);
                            objects.note(change);
                        }
                        return chosen.get(number);
                    });
            return new Selected(
                    copied.listObjects().isEmpty() ? file.commit(keys) : file.commitPart(changes, chosen), unsafe);
        }
    }

    private void choose(int number, KeyFile copied, BitSet chosen) throws IOException {
        chosen.set(number);
        undone.merge(
                ChangeKind.between(!copied.isDeleted(number, false), !copied.isDeleted(number, true)), 1L, Long::sum);
        if (firstNames.size() < KeyStager.MAX_NAMES_SHOWN) {
            firstNames.add(copied.read(number).name());
        }
    }

    /// Returns how many of the selected keys undo a change of this kind.
    long countUndone(ChangeKind kind) {
        return undone.getOrDefault(kind, 0L);
    }

    /// `existing` is the number of keys that the caller has left alone, because they need no write.
    KeyStager.Staged finish(
            Selected selected,
            KeyPattern pattern,
            PastKeys past,
            long existing,
            Optional<DeletedKeys.Reverted> reverted)
            throws IOException {
        var caveats = Stream.concat(past.caveats().stream(), objects.readCaveats().stream())
                .toList();
        var found = new DeletedKeys(
                pattern,
                past.revision(),
                past.origin(),
                past.source() instanceof HistoryKeySource,
                caveats,
                selected.copy(),
                new DeletedKeys.LeftOut(existing, leased, terminating, tooLarge, selected.unsafeObjects()),
                objects.readFacts(),
                past.at(),
                reverted);
        return new KeyStager.Staged(found, List.copyOf(firstNames));
    }
}
