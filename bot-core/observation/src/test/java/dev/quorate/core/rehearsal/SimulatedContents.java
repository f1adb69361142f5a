package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntConsumer;

/// Lets a test say which keys the numbered writes of a simulated cluster stand for. Not for use by several threads at
/// once.
public final class SimulatedContents {
    private final SimulatedCluster cluster;
    private final SimulationState world;

    /// What the test makes of the writes.
    public interface Keys {
        long count(SimulatedCopy copy);

        /// The last change that a database file has.
        Optional<StoredChange> findNewest(SimulatedCopy copy);

        /// The first changes that a database file has.
        List<StoredChange> listOldest(SimulatedCopy copy);
    }

    public SimulatedContents(SimulatedCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
    }

    /// From now on, the metrics and the database files show these keys.
    public void show(Keys keys) {
        cluster.databases().keyCounter = change -> keys.count(new SimulatedCopy(change, change.revision, 0));
        world.hosts.forEach(host -> host.databaseReader = data -> readDatabase(data, keys));
    }

    private static DatabaseEnd readDatabase(SimulatedMemberData data, Keys keys) {
        var file = data.readDatabase();
        var copy = new SimulatedCopy(data);
        return file.withNewest(keys.findNewest(copy))
                .withOldest(List.of())
                .withCompacted(false)
                .withOwner(Optional.empty())
                .withLacksLogin(false)
                .withOldest(keys.listOldest(copy))
                .withCompacted(file.compacted());
    }

    /// Makes one write if there is a leader. `meaning` is told its number before anybody can read it.
    public boolean write(IntConsumer meaning) {
        var leader = world.leader();
        if (leader.isPresent()) {
            var number = world.raft.nextChangeNumber();
            meaning.accept(number);
            world.raft.commit(leader.get(), data -> data.appendChange(number, cluster.clock.now()));
        }
        return leader.isPresent();
    }

    public Optional<SimulatedCopy> served() {
        return world.leader().map(leader -> new SimulatedCopy(leader.data));
    }

    /// What the member at this endpoint has, with or without a quorum.
    public Optional<SimulatedCopy> heldAt(Url endpoint) {
        return world.memberAt(endpoint).map(member -> new SimulatedCopy(member.data));
    }

    /// Connects to the process at this endpoint.
    public Connection connect(Url endpoint) {
        var process = world.memberAt(endpoint);
        return () -> world.memberAt(endpoint)
                .filter(member -> process.equals(Optional.of(member)))
                .filter(member -> member.answersClients() && member.leader.isPresent() && !member.isLearner())
                .map(member -> new SimulatedCopy(member.data));
    }

    public interface Connection {
        /// Empty if the process has ended, or has no quorum.
        Optional<SimulatedCopy> read();
    }

    /// Each directory on a host, by a name such as `10.0.1.2 member`.
    public Map<String, SimulatedCopy> disks() {
        var disks = new TreeMap<String, SimulatedCopy>();
        for (var host : world.hosts) {
            host.data.ifPresent(data -> disks.put(host.address + " member", new SimulatedCopy(data)));
            host.dataSetAside.forEach(
                    (suffix, data) -> disks.put(host.address + " member." + suffix, new SimulatedCopy(data)));
        }
        return disks;
    }

    /// Says what a restore of the bot's file at this path gives.
    public void noteSnapshot(String path, SimulatedCopy copy) {
        var data = new SimulatedMemberData(world.lastLeaderData.cluster, MemberId.NOBODY, cluster.clock.now());
        data.newestChange = copy.newestChange;
        data.revision = copy.revision();
        data.compactRevision = copy.compactRevision();
        world.snapshotContents.put(path, data);
    }
}
