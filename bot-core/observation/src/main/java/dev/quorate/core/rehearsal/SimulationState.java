package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The state of the simulation: the hosts, and the members that run on them. It settles as time passes. Guarded by its
/// cluster.
final class SimulationState {
    static final ClusterId FIRST_CLUSTER_ID = new ClusterId(0x181c969f82c4656L);
    private static final long FIRST_REVISION = 41;
    /// How far the index of the first log is ahead of its revision.
    static final long INDEX_OVER_REVISION = 10;

    final SimulatedRaft raft;
    final List<SimulatedHost> hosts;
    /// What all members run at first.
    final Version version;
    /// Every changing action that took effect, in order.
    final List<String> appliedActions = new ArrayList<>();
    /// The content of the saved snapshots, by path. A simulated checksum does not tell two histories apart.
    final Map<String, SimulatedMemberData> snapshotContents = new HashMap<>();
    /// The data of the last member that led. Whoever asks about "the cluster" means this one.
    SimulatedMemberData lastLeaderData;

    /// Is told of each host whose etcd is about to start.
    Consumer<SimulatedHost> beforeStart = _ -> {};

    /// Is told of each process that has started, before it meets a leader.
    Consumer<SimulatedMember> onStart = _ -> {};

    /// Runs whenever the members have settled.
    Runnable onSettled = () -> {};

    private final Clock clock;
    private final int members;

    SimulationState(List<SimulatedHost.Kind> kinds, SimulatedInstallation installation, Clock clock) {
        this(
                IntStream.rangeClosed(1, kinds.size())
                        .mapToObj(number -> new SimulatedHost(number, kinds.get(number - 1), installation))
                        .toList(),
                Collections.frequency(kinds, SimulatedHost.Kind.MEMBER),
                clock);
    }

    /// The first `members` hosts form the cluster.
    SimulationState(List<SimulatedHost> hosts, int members, Clock clock) {
        this.hosts = hosts;
        this.members = members;
        this.clock = clock;
        version = hosts.getFirst().installation.version();
        raft = new SimulatedRaft(hosts, clock);

        var first = new SimulatedMemberData(FIRST_CLUSTER_ID, MemberId.NOBODY, clock.now());
        first.term = 2;
        first.index = INDEX_OVER_REVISION + 1;
        while (first.revision < FIRST_REVISION) {
            first.appendChange(raft.nextChangeNumber(), clock.now());
        }
        hosts.subList(0, members).forEach(host -> first.putMember(raft.newMember(host.peerUrl(), false)));
        hosts.subList(0, members).forEach(host -> host.runEtcd(newFollowerData(host, first)));
        lastLeaderData = first;
        runUntilStable();
    }

    /// Returns the data of the member on this host, as a follower of `first`.
    SimulatedMemberData newFollowerData(SimulatedHost host, SimulatedMemberData first) {
        var data = new SimulatedMemberData(
                FIRST_CLUSTER_ID, first.findMember(host.peerUrl()).orElseThrow().id(), clock.now());
        data.copyFromLeader(first, clock.now());
        return data;
    }

    List<Url> endpoints() {
        return hosts.subList(0, members).stream().map(SimulatedHost::clientUrl).toList();
    }

    List<Address> nonMemberHosts() {
        return hosts.subList(members, hosts.size()).stream()
                .map(host -> host.address)
                .toList();
    }

    SimulatedHost host(int number) {
        return hosts.get(number - 1);
    }

    Optional<SimulatedHost> findHost(Address address) {
        return hosts.stream().filter(host -> host.address.equals(address)).findFirst();
    }

    /// Returns the member whose process listens at this endpoint, even if it is frozen.
    Optional<SimulatedMember> memberAt(Url endpoint) {
        return findHost(endpoint.address()).flatMap(host -> host.process);
    }

    Optional<SimulatedMember> leader() {
        return raft.leaders().stream()
                .filter(leader -> leader.data.equals(lastLeaderData))
                .findFirst();
    }

    /// Call it after each change. The members elect a leader and apply pending changes, and wanted units start.
    void runUntilStable() {
        raft.electAndReplicate();
        recordState();
        restartFailedUnits();
    }

    void restartFailedUnits() {
        var due = hosts.stream().filter(SimulatedHost::isAboutToStart).toList();
        if (due.isEmpty()) {
            return;
        }
        // A member with data is up long before one without has asked its peers.
        due.stream().filter(host -> host.data.isPresent()).forEach(this::start);
        due.stream().filter(host -> host.data.isEmpty()).forEach(this::start);
        if (due.stream().anyMatch(host -> host.running)) {
            raft.electAndReplicate();
        }
        due.stream().filter(host -> host.process.isPresent()).forEach(host -> {
            host.writeJournal("ready to serve client requests");
            host.writeJournal("Started " + host.installation.describeUnit() + ".");
        });
        recordState();
    }

    private void recordState() {
        lastLeaderData = leader().or(() -> raft.leaders().stream().findFirst())
                .map(leader -> leader.data)
                .orElse(lastLeaderData);
        onSettled.run();
    }

    void start(SimulatedHost host) {
        beforeStart.accept(host);
        new SimulatedEtcdStart(this, host, host.environment(), clock.now()).run();
        host.process.ifPresent(onStart);
    }
}
