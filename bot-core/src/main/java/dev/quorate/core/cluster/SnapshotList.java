package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;

/// The snapshots of an observation, which remember their last catalog. One answer asks for that hundreds of times, of
/// many copies of the observation.
final class SnapshotList extends AbstractList<Snapshot> implements RandomAccess {
    private final List<Snapshot> files;
    private volatile Optional<Made> last = Optional.empty();

    private record Made(List<Object> inputs, SnapshotCatalog catalog) {}

    private SnapshotList(List<Snapshot> files) {
        this.files = List.copyOf(files);
    }

    static SnapshotList of(List<Snapshot> files) {
        return files instanceof SnapshotList same ? same : new SnapshotList(files);
    }

    SnapshotCatalog toCatalog(SnapshotScheduleState schedule, Lineage lineage, Instant now) {
        var inputs = List.<Object>of(schedule.offSite(), schedule.changeLog(), lineage, now);
        var made = last.filter(one -> one.inputs().equals(inputs))
                .orElseGet(() -> new Made(
                        inputs, new SnapshotCatalog(files, schedule.offSite(), schedule.changeLog(), lineage, now)));
        last = Optional.of(made);
        return made.catalog();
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
