package dev.quorate.core.cluster.snapshots;

import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;
import java.util.function.Supplier;

/// The snapshots of an observation, which remember their last catalog. One answer asks for that hundreds of times, of
/// many copies of the observation.
public final class SnapshotList extends AbstractList<Snapshot> implements RandomAccess {
    private final List<Snapshot> files;
    private volatile Optional<Made> last = Optional.empty();

    private record Made(List<Object> inputs, Object result) {}

    private SnapshotList(List<Snapshot> files) {
        this.files = List.copyOf(files);
    }

    public static SnapshotList of(List<Snapshot> files) {
        return files instanceof SnapshotList same ? same : new SnapshotList(files);
    }

    /// Returns the last result if it was made from the same `inputs`.
    public <T> T remember(Class<T> type, List<Object> inputs, Supplier<T> compute) {
        var made = last.filter(one -> one.inputs().equals(inputs)).orElseGet(() -> new Made(inputs, compute.get()));
        last = Optional.of(made);
        return type.cast(made.result());
    }

    @Override
    public Snapshot get(int index) {
        return files.get(index);
    }

    @Override
    public int size() {
        return files.size();
    }
}
