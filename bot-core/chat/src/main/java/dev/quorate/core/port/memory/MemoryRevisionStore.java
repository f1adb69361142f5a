package dev.quorate.core.port.memory;

import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.port.store.RevisionStore;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// The last and the highest revision of each cluster in memory, lost when the bot ends.
final class MemoryRevisionStore implements RevisionStore {
    private final Map<ClusterName, Sighting> lastSightings = new ConcurrentHashMap<>();
    private final Map<ClusterName, Sighting> highestSightings = new ConcurrentHashMap<>();
    private final Map<ClusterName, String> marks = new ConcurrentHashMap<>();
    private final Map<ClusterName, String> members = new ConcurrentHashMap<>();

    @Override
    public Optional<Sighting> last(ClusterName cluster) {
        return Optional.ofNullable(lastSightings.get(cluster));
    }

    @Override
    public void save(ClusterName cluster, Sighting sighting) {
        lastSightings.put(cluster, sighting);
        highestSightings.merge(cluster, sighting, (old, fresh) -> old.revision() > fresh.revision() ? old : fresh);
    }

    @Override
    public Optional<Sighting> highest(ClusterName cluster) {
        return Optional.ofNullable(highestSightings.get(cluster));
    }

    @Override
    public Optional<String> mark(ClusterName cluster) {
        return Optional.ofNullable(marks.get(cluster));
    }

    @Override
    public void saveMark(ClusterName cluster, String text) {
        marks.put(cluster, text);
    }

    @Override
    public Optional<String> members(ClusterName cluster) {
        return Optional.ofNullable(members.get(cluster));
    }

    @Override
    public void saveMembers(ClusterName cluster, String text) {
        members.put(cluster, text);
    }
}
