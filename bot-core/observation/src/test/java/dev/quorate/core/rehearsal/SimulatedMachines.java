package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The machines of a simulated cluster, for a test that plays faults on disks and networks and must know what is
/// really there. Writes are known by their numbers. Not for use by several threads at once.
public final class SimulatedMachines {
    private static final String QUOTA = "/etc/systemd/system/etcd2.service.d/30-quota.conf";

    private final SimulatedCluster cluster;
    private final SimulationState world;
    private final Clock clock;
    private final Map<SimulatedHost, SimulatedMemberData> oldDisks = new HashMap<>();

    public SimulatedMachines(SimulatedCluster cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
        world = cluster.world;
    }

    /// Founds the cluster anew, with settings that list all members. A member without data can then start under its
    /// first id.
    public void useStaticList() {
        var members = world.hosts.subList(0, world.endpoints().size());
        var list = members.stream()
                .map(host -> host.machineId + "=" + host.peerUrl())
                .collect(Collectors.joining(","));
        for (var host : members) {
            host.dropIns.computeIfPresent(
                    host.installation.dropInPath(),
                    (_, text) -> text.replaceFirst(".*ETCD_DISCOVERY.*\n", "")
                            + SimulatedHost.environmentLine("ETCD_INITIAL_CLUSTER", list)
                            + SimulatedHost.environmentLine("ETCD_INITIAL_CLUSTER_STATE", "new"));
            host.reloadSystemd();
            Fault.WIPE.inject(host);
        }
        world.runUntilStable();
    }

    /// See `SimulatedRaft.isAtWorst`.
    public void assumeWorst() {
        world.raft.isAtWorst = true;
    }

    /// Gives the host the settings of a member from which the cluster has grown. Without data it founds a new
    /// one.
    public void listOnlyItself(int number) {
        var host = world.host(number);
        cluster.leave(
                number,
                "/etc/systemd/system/etcd2.service.d/40-founder.conf",
                "[Service]\nUnsetEnvironment=ETCD_DISCOVERY\n"
                        + SimulatedHost.environmentLine("ETCD_INITIAL_CLUSTER", host.machineId + "=" + host.peerUrl()));
    }

    /// Enables and starts the unit, as Puppet does. A mask refuses both.
    public void runPlaybook(int number) {
        var host = world.host(number);
        if (host.reachable && !host.masked) {
            host.enabled = true;
            host.shouldRun = !host.isLocked();
            world.runUntilStable();
        }
    }

    public void deleteLock(int number) {
        var host = world.host(number);
        host.dropIns.remove(StartLock.path(host.installation.unit()));
        host.reloadSystemd();
    }

    public boolean hasEverHadData(int number) {
        return hasData(number) || !world.host(number).dataSetAside.isEmpty();
    }

    public void cutOff(int number) {
        world.host(number).isCutOff = true;
        world.runUntilStable();
    }

    public void reconnect(int number) {
        world.host(number).isCutOff = false;
        world.runUntilStable();
    }

    public boolean hasPower(int number) {
        return world.host(number).reachable;
    }

    public boolean isCutOff(int number) {
        return world.host(number).isCutOff;
    }

    public boolean hasData(int number) {
        return world.host(number).visibleData().isPresent();
    }

    public void copyDisks() {
        world.hosts.forEach(host -> host.data.ifPresent(data -> oldDisks.put(host, data.copy(clock.now()))));
    }

    public boolean hasOldDisk(int number) {
        return oldDisks.containsKey(world.host(number));
    }

    /// Stops etcd, and puts the data of `copyDisks` in place of its own.
    public void putOldDiskBack(int number) {
        cluster.kill(number);
        var host = world.host(number);
        host.data = Optional.ofNullable(oldDisks.get(host)).map(old -> old.copy(clock.now()));
    }

    /// Stops etcd, and empties its data directory, with all that was set aside in it.
    public void emptyDisk(int number) {
        cluster.kill(number);
        var host = world.host(number);
        host.data = Optional.empty();
        host.dataSetAside.clear();
        host.dataDirEntries.clear();
    }

    /// Gives the host another machine id, as a new machine at its address has.
    public void changeMachineId(int number) {
        world.host(number).machineId = "f".repeat(32);
    }

    /// The host loses its data, and founds a cluster of one to which clients write so many keys.
    public void foundAlone(int number, int keys) {
        cluster.kill(number);
        var host = world.host(number);
        var data = SimulatedMemberData.bootstrap("alone", "default=" + host.peerUrl(), "default", clock.now())
                .orElseThrow();
        IntStream.range(0, keys).forEach(_ -> data.appendChange(world.raft.nextChangeNumber(), clock.now()));
        host.data = Optional.of(data);
        cluster.revive(number);
    }

    /// Gives each member the leader's data under a new cluster id, as a restore by hand with another token does.
    public void restoreByHand() {
        restoreByHand(new SimulatedCopy(world.leader().orElseThrow().data), "by-hand");
    }

    public void restoreByHand(SimulatedCopy source, String token) {
        var members = world.hosts.subList(0, world.endpoints().size());
        var list = members.stream()
                .map(host -> host.machineId + "=" + host.peerUrl())
                .collect(Collectors.joining(","));
        IntStream.rangeClosed(1, members.size()).forEach(cluster::kill);
        for (var host : members) {
            var data = SimulatedMemberData.bootstrap(token, list, host.machineId, clock.now())
                    .orElseThrow();
            data.newestChange = source.newestChange.withoutRaftEntry();
            data.revision = source.revision();
            host.data = Optional.of(data);
        }
        IntStream.rangeClosed(1, members.size()).forEach(cluster::revive);
    }

    /// Changes the settings for the next start.
    public void setQuota(int number, long bytes) {
        cluster.leave(number, QUOTA, "[Service]\n" + SimulatedHost.environmentLine("ETCD_QUOTA_BACKEND_BYTES", bytes));
    }

    /// A client writes a key to each cluster that has a leader. Returns the writes that were acknowledged.
    public List<Integer> write() {
        cluster.databases().raiseNoSpaceIfFull();
        return world.raft.leaders().stream()
                .filter(leader -> leader.data.alarms.isEmpty())
                .map(leader -> {
                    var number = world.raft.nextChangeNumber();
                    world.raft.commit(leader, data -> data.appendChange(number, clock.now()));
                    return number;
                })
                .toList();
    }

    /// The revisions of the clusters that have a leader.
    public LongStream servedRevisions() {
        return world.raft.leaders().stream().mapToLong(leader -> leader.data.revision);
    }

    public void compact() {
        world.raft.leaders().forEach(leader -> world.raft.commit(leader, data -> data.compactRevision = data.revision));
    }

    /// Spends a revision of which the compaction leaves no trace, as when a key is deleted.
    public void compactAfterDeletion() {
        world.raft
                .leaders()
                .forEach(leader -> world.raft.commit(leader, data -> data.compactRevision = ++data.revision));
    }

    /// The changes in each directory, by host and name: `10.0.1.2 member`.
    public Map<String, int[]> disks() {
        var disks = new TreeMap<String, int[]>();
        for (var host : world.hosts) {
            host.data.ifPresent(data -> disks.put(host.address + " member", changesIn(data)));
            host.dataSetAside.forEach((suffix, data) -> disks.put(host.address + " member." + suffix, changesIn(data)));
        }
        return disks;
    }

    /// The changes of each cluster that has a leader.
    public List<int[]> served() {
        return world.raft.leaders().stream()
                .map(leader -> changesIn(leader.data))
                .toList();
    }

    /// The numbers of the members' hosts, if there is one cluster and each of its members is a healthy voter with
    /// the same keys.
    public Set<Integer> hostsIfAllServe() {
        var leaders = world.raft.leaders();
        if (leaders.size() != 1) {
            return Set.of();
        }
        var members = leaders.getFirst().data.members;
        var serving = world.raft.peersOf(leaders.getFirst().data).stream()
                .filter(peer -> peer.answersClients()
                        && !peer.isLearner()
                        && peer.leader.equals(leaders.getFirst().leader)
                        && peer.data.newestChange.includes(leaders.getFirst().data.newestChange))
                .map(peer -> world.hosts.indexOf(peer.host) + 1)
                .collect(Collectors.toSet());
        return serving.size() == members.size() ? serving : Set.of();
    }

    public Optional<Version> clusterVersion() {
        return world.leader().flatMap(leader -> leader.data.clusterVersion);
    }

    public boolean hasAlarm() {
        return world.leader().filter(leader -> !leader.data.alarms.isEmpty()).isPresent();
    }

    static int[] changesIn(SimulatedMemberData data) {
        return data.newestChange
                .history()
                .mapToInt(SimulatedRevision::changeNumber)
                .toArray();
    }
}
