package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.ClusterId;
import dev.quorate.core.cluster.LogEntry;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.port.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// The state of the simulation: the hosts, and the members that run on them. It settles as time passes. Guarded by its
/// cluster.
final class SimulatedWorld {
    private static final ClusterId FIRST_ID = new ClusterId(0x181c969f82c4656L);
    private static final long FIRST_REVISION = 41;
    /// How far the index of the first log is ahead of its revision.
    private static final long AHEAD = 10;

    final SimulatedRaft raft;
    final List<SimulatedHost> hosts;
    /// What all members run at first.
    final Version version;
    /// Every changing action that took effect, in order.
    final List<String> acts = new ArrayList<>();
    /// The content of the saved snapshots, by checksum.
    final Map<String, SimulatedData> saved = new HashMap<>();
    /// The data of the last member that led. Whoever asks about "the cluster" means this one.
    SimulatedData agreed;
    /// The fewest healthy voters beyond a majority that there ever were; negative when quorum was lost.
    int leastTolerance = Integer.MAX_VALUE;

    /// Is told of each process that has started, before it meets a leader.
    Consumer<SimulatedMember> onStart = _ -> {};

    private final Clock clock;
    private final int members;
    /// The last data of each member that ever ran, even if no disk has it any more.
    private final Map<MemberId, SimulatedData> known = new HashMap<>();
    /// What was last agreed on under the first cluster id.
    private SimulatedData first;

    SimulatedWorld(SimulatedCluster.Size size, Version version, Clock clock) {
        this.version = version;
        this.clock = clock;
        hosts = IntStream.rangeClosed(1, size.hosts())
                .mapToObj(number -> new SimulatedHost(number, size.kind(number), version))
                .toList();
        raft = new SimulatedRaft(hosts, clock);
        members = size.members();
        first = new SimulatedData(FIRST_ID, MemberId.NOBODY, clock.now());
        first.term = 2;
        first.index = AHEAD + 1;
        while (first.revision < FIRST_REVISION) {
            first.append(raft.nextNumber(), clock.now());
        }
        hosts.subList(0, members).forEach(host -> first.put(raft.newMember(host.peerUrl(), false)));
        hosts.subList(0, members).forEach(host -> host.run(firstDataOf(host)));
        agreed = first;
        settle();
    }

    private SimulatedData firstDataOf(SimulatedHost host) {
        var data = new SimulatedData(
                FIRST_ID, first.find(host.peerUrl()).orElseThrow().id(), clock.now());
        data.follow(first, clock.now());
        return data;
    }

    /// All hosts lose power. Those in `early` come back first, with another history that ends at this revision, and
    /// continue from it as a majority. The others then return with their own data. Old disks and static lists both
    /// have the id from before any restore.
    void goBack(long revision, List<Integer> early) {
        hosts.forEach(SimulatedHost::halt);
        var newest = first.newest.at(revision);
        if (newest.revision < revision) {
            newest = new SimulatedChange(
                    newest, revision, new LogEntry(first.term, revision + AHEAD, raft.nextNumber()));
        }
        for (var number : early) {
            var data = firstDataOf(host(number));
            data.newest = newest;
            data.revision = revision;
            data.index = revision + AHEAD;
            host(number).data = Optional.of(data);
        }
        early.stream().map(this::host).filter(SimulatedHost::isDue).forEach(this::start);
        raft.settle();
        settle();
    }

    SimulatedData copyDataOf(MemberId member) {
        return Optional.ofNullable(known.get(member)).orElseThrow().copy(clock.now());
    }

    List<Url> endpoints() {
        return hosts.subList(0, members).stream().map(SimulatedHost::clientUrl).toList();
    }

    List<Address> moreHosts() {
        return hosts.subList(members, hosts.size()).stream()
                .map(host -> host.address)
                .toList();
    }

    SimulatedHost host(int number) {
        return hosts.get(number - 1);
    }

    Optional<SimulatedHost> at(Address address) {
        return hosts.stream().filter(host -> host.address.equals(address)).findFirst();
    }

    /// Returns the member whose process listens at this endpoint, even if it is frozen.
    Optional<SimulatedMember> listening(Url endpoint) {
        return at(endpoint.address()).flatMap(host -> host.process);
    }

    Optional<SimulatedMember> leader() {
        return raft.leaders().stream()
                .filter(leader -> leader.data.equals(agreed))
                .findFirst();
    }

    /// Proposes at the leader, or else at any member that runs.
    void propose(Change change) {
        leader().or(() -> raft.peersOf(agreed).stream().findFirst()).ifPresent(via -> raft.propose(change, via));
        settle();
    }

    /// Call it after each change. The members elect a leader and apply pending changes, and wanted units start.
    void settle() {
        raft.settle();
        remember();
        restartFailedUnits();
    }

    void restartFailedUnits() {
        var due = hosts.stream().filter(SimulatedHost::isDue).toList();
        if (due.isEmpty()) {
            return;
        }
        // A member with data is up long before one without has asked its peers.
        due.stream().filter(host -> host.data.isPresent()).forEach(this::start);
        due.stream().filter(host -> host.data.isEmpty()).forEach(this::start);
        if (due.stream().anyMatch(host -> host.running)) {
            raft.settle();
        }
        due.stream().filter(host -> host.process.isPresent()).forEach(host -> {
            host.says("ready to serve client requests");
            host.says("Started " + SimulatedHost.UNIT + " - etcd2.");
        });
        remember();
    }

    private void remember() {
        agreed = leader().or(() -> raft.leaders().stream().findFirst())
                .map(leader -> leader.data)
                .orElse(agreed);
        first = agreed.cluster.equals(FIRST_ID) ? agreed : first;
        hosts.forEach(host -> host.process.ifPresent(member -> known.put(member.data.member, member.data)));
        leastTolerance = Math.min(leastTolerance, raft.quorum(agreed).failureTolerance());
    }

    private void start(SimulatedHost host) {
        new SimulatedStart(this, host, host.environment(), clock.now()).run();
        host.process.ifPresent(onStart);
    }
}
