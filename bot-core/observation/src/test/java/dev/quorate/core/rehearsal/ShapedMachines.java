package dev.quorate.core.rehearsal;

import dev.quorate.core.assessment.hosts.Repairs;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.plan.Action;
import java.util.List;

/// Brings the hosts or pods of a [ClusterShape] into a state, and tells what is really there. They count from 1.
public final class ShapedMachines {
    private final SimulatedCluster cluster;
    private final SimulationState world;

    public ShapedMachines(SimulatedCluster cluster) {
        this.cluster = cluster;
        world = cluster.world;
    }

    /// A StatefulSet has no spares, but it has an address for them.
    public Address address(int number) {
        return world.host(1).installation.addresses().apply(number);
    }

    /// etcd ends, and stays stopped.
    public void stop(int number) {
        if (cluster instanceof SimulatedStatefulSet set) {
            set.pods().hold(number - 1);
        } else {
            cluster.kill(number);
        }
    }

    /// etcd ends, and does not come back, because its data is gone or damaged.
    public void destroyData(int number) {
        if (cluster instanceof SimulatedStatefulSet set) {
            set.pods().damageDatabase(number - 1);
        } else {
            cluster.kill(number);
            cluster.wipeMemberData(number);
        }
    }

    /// All members go on without their last writes.
    public void loseWrites() {
        for (var member : world.raft.peersOf(world.lastLeaderData)) {
            member.data.revision -= 10;
            member.data.index -= 10;
            member.data.newestChange = member.data.newestChange.atRevision(member.data.revision);
            member.data.compactRevision = 0;
            member.matchIndexes.clear();
        }
    }

    public void giveLead(int number) {
        if (world.leader().equals(world.host(number).process)) {
            return;
        }
        world.raft.moveLeader(
                world.leader().orElseThrow(), world.host(number).process.orElseThrow());
        world.runUntilStable();
    }

    public void makeLearner(int number) {
        relist(number, world.host(number).peerUrl(), true);
    }

    public void listWithWrongPort(int number) {
        var right = world.host(number).peerUrl();
        relist(number, new Url(right.scheme(), right.host(), 7001), false);
    }

    private void relist(int number, Url peerUrl, boolean isLearner) {
        var was = world.lastLeaderData.findMember(cluster.memberOn(number)).orElseThrow();
        var changed = was.withPeerUrls(List.of(peerUrl)).withLearner(isLearner);
        world.raft.commit(world.leader().orElseThrow(), data -> data.putMember(changed));
        world.runUntilStable();
    }

    /// Does nothing in a StatefulSet.
    public void makeProxy(int number) {
        if (number <= world.hosts.size()) {
            var host = world.host(number);
            host.enabled = true;
            host.shouldRun = true;
            host.becomeProxy();
        }
    }

    public void copyManifests() {
        world.hosts.stream()
                .filter(host -> host.enabled)
                .forEach(host -> ((StaticPodHost) host).hasSecondManifest = true);
    }

    public void lockStoppedHosts() {
        var systemd = new SimulatedSystemd(world, cluster.clock.now());
        for (var host : world.hosts) {
            if (!host.running) {
                var reason = host.enabled ? StartLock.Reason.REQUESTED : StartLock.Reason.RETIRED;
                host.shouldRun = false;
                var _ = host.act(systemd, new Action.LockStart(host.address, host.installation.unit(), reason));
            }
        }
    }

    public void disableUnits() {
        world.hosts.forEach(host -> host.enabled = false);
    }

    public void installNextMinorVersion() {
        world.hosts.forEach(host -> host.installedVersion = new Version(3, world.version.minor() + 1, 30));
    }

    /// As an unfinished plan does.
    public void leaveDropIn(int number) {
        var folder = "/run/systemd/system/" + world.host(number).installation.unit() + ".d/";
        cluster.leave(number, folder + Repairs.PREFIX + "20261121T000000Z.conf", "[Service]\n");
    }

    /// Zero unless etcd runs.
    public long pid(int number) {
        return world.host(number).running ? world.host(number).pid : 0;
    }

    public boolean runsInstalledVersion(int number) {
        return world.host(number).runningVersion.equals(world.host(number).installedVersion);
    }

    public boolean hasFreePages(int number) {
        return cluster.databases().fileBytes(address(number))
                > cluster.databases().usedBytes();
    }

    /// The hosts whose member is a voter with a leader, and is listed with the URL that it listens on.
    public List<Integer> listServing() {
        return world.raft.peersOf(world.lastLeaderData).stream()
                .filter(member -> member.leader.isPresent() && !member.isLearner())
                .filter(member -> member.data.findMember(member.host.peerUrl()).isPresent())
                .map(member -> world.hosts.indexOf(member.host) + 1)
                .toList();
    }

    /// The numbers of the writes in the host's data.
    public List<Integer> listWrites(int number) {
        return world.host(number).data.stream()
                .flatMap(data -> data.newestChange.history())
                .map(SimulatedRevision::changeNumber)
                .toList();
    }
}
