package dev.quorate.core.rehearsal;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.KeyValueWriter;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// The cluster of a rehearsal, with the faults that a test can inject. It records every changing action and the worst
/// moment of its quorum.
public sealed class SimulatedCluster extends RehearsalCluster permits SimulatedStatefulSet {
    /// What may go wrong with the next changing action.
    public enum Failure {
        /// The action takes effect, but the answer is lost.
        ANSWER_LOST,
        /// The request never arrives, and the caller gets no answer.
        REQUEST_LOST,
        /// The action takes effect just before the other side would have dropped it, and the caller gets no answer.
        LATE,
        /// A definite "not now", as etcd says in the first seconds after a reconnect.
        NOT_NOW
    }

    /// The number of hosts: first the voters, on 10.0.1.1 and up, then proxies, then spares. Spares run nothing and
    /// are ready to become members. Proxies and spares are not endpoints.
    public record Size(int members, int proxies, int spares) {
        List<SimulatedHost.Kind> kinds() {
            return IntStream.rangeClosed(1, members + proxies + spares)
                    .mapToObj(this::kind)
                    .toList();
        }

        SimulatedHost.Kind kind(int number) {
            return number <= members
                    ? SimulatedHost.Kind.MEMBER
                    : number <= members + proxies ? SimulatedHost.Kind.PROXY : SimulatedHost.Kind.SPARE;
        }
    }

    /// etcd drops a request after 7 s (5 s and two election timeouts).
    private static final Duration CALL_LATENESS = Duration.ofSeconds(6);

    /// A command whose connection broke is already running.
    private static final Duration ACTION_LATENESS = Duration.ofMillis(1500);

    private final SimulatedDatabases databaseControls;
    private final InjectedFailures mishaps;
    private final SimulatedValues values = new SimulatedValues(this);

    /// The last data of each member that ever ran, even if no disk has it any more.
    private final Map<MemberId, SimulatedMemberData> known = new HashMap<>();

    /// What was last agreed on under the first cluster id.
    private SimulatedMemberData first;

    /// The fewest healthy voters beyond a majority that there ever were; negative when quorum was lost.
    private int leastTolerance = Integer.MAX_VALUE;

    /// `size` healthy voters on 10.0.1.1 and up.
    public SimulatedCluster(ClusterName name, int size, Clock clock) {
        this(name, new Size(size, 0, 0), clock);
    }

    public SimulatedCluster(ClusterName name, Size size, Clock clock) {
        this(name, size, new Version(3, 4, 23), clock);
    }

    /// Simulates another version. 2.3.8 has only the v2 API.
    public SimulatedCluster(ClusterName name, Size size, Version version, Clock clock) {
        this(name, size, new SimulatedInstallation("etcd2", version), clock);
    }

    SimulatedCluster(ClusterName name, Size size, SimulatedInstallation installation, Clock clock) {
        this(name, new SimulationState(size.kinds(), installation, clock), clock);
    }

    SimulatedCluster(ClusterName name, SimulationState world, Clock clock) {
        this(name, new SimulatedDatabases(world, clock));
    }

    private SimulatedCluster(ClusterName name, SimulatedDatabases databases) {
        super(name, databases);
        databaseControls = databases;
        databases.lockWith(this);
        mishaps = new InjectedFailures(clock);
        first = world.lastLeaderData;
        world.onSettled = this::recordState;
        recordState();
    }

    public SimulatedDatabases databases() {
        return databaseControls;
    }

    public SimulatedValues values() {
        return values;
    }

    @Override
    public KeyValueReader openKeyReader(Url endpoint, Duration deadline) throws IOException {
        return values.isUsed() ? values : super.openKeyReader(endpoint, deadline);
    }

    @Override
    public KeyValueWriter openKeyWriter(Url via, Duration deadline) {
        return values;
    }

    /// Makes all writes, past and future, those of the v2 API of etcd 3.
    public synchronized void useV2Api() {
        world.hosts.forEach(host -> host.enablesV2 = true);
    }

    /// etcd dies and stays dead; its data is intact.
    public void kill(int number) {
        inject(Fault.KILL, number);
    }

    /// etcd neither receives nor answers; requests that need it wait.
    public void freeze(int number) {
        inject(Fault.FREEZE, number);
    }

    public void thaw(int number) {
        inject(Fault.THAW, number);
    }

    /// The stopped or killed etcd is started by hand, outside of any plan.
    public void revive(int number) {
        inject(Fault.REVIVE, number);
    }

    public void unreachable(int number) {
        inject(Fault.UNREACHABLE, number);
    }

    /// The host reboots: /run is cleared, and the unit starts according to its remaining files.
    public void reboot(int number) {
        inject(Fault.REBOOT, number);
    }

    /// Makes the member's data differ from that of the others until it is set aside.
    public void corrupt(int number) {
        inject(Fault.CORRUPT, number);
    }

    /// Makes the member's data equal to that of the others again.
    public void heal(int number) {
        inject(Fault.HEAL, number);
    }

    /// The data disk is not mounted any more, and systemd restarts etcd in vain.
    public void unmount(int number) {
        inject(Fault.UNMOUNT, number);
    }

    /// The data belongs to root, and systemd restarts etcd in vain.
    public void giveToRoot(int number) {
        inject(Fault.GIVE_TO_ROOT, number);
    }

    /// Makes etcd exit at every start.
    public void breakEtcd(int number) {
        inject(Fault.BREAK, number);
    }

    public void repairEtcd(int number) {
        inject(Fault.MEND, number);
    }

    /// The host and everything on it is gone until it gets power again; its disk is as it was.
    public void powerOff(int number) {
        inject(Fault.POWER_OFF, number);
    }

    public void powerOn(int number) {
        inject(Fault.POWER_ON, number);
    }

    /// Puts another etcd on the host's disk. The running one goes on.
    public synchronized void install(int number, Version version) {
        world.host(number).installedVersion = version;
    }

    /// Leaves so many bytes free on the disk of the host's data.
    public synchronized void leaveFree(int number, long bytes) {
        world.host(number).freeBytes = bytes;
    }

    /// Puts a drop-in at this path on the host and makes systemd read it.
    public synchronized void leave(int number, String path, String content) {
        world.host(number).dropIns.put(path, content);
        world.host(number).reloadSystemd();
    }

    /// Stops etcd on the host and puts this member's log in its data directory, like a wrong disk or an old copy.
    public synchronized void swapDisk(int number, MemberId log) {
        Fault.KILL.inject(world.host(number));
        world.host(number).data =
                Optional.of(Optional.ofNullable(known.get(log)).orElseThrow().copy(clock.now()));
        world.runUntilStable();
    }

    synchronized void inject(Fault fault, int number) {
        fault.inject(world.host(number));
        world.runUntilStable();
        databaseControls.finishPendingWork();
    }

    /// Somebody else adds a member.
    public synchronized void addExternally(Url peerUrl) {
        propose(new Change.AddLearner(peerUrl));
    }

    public synchronized void raise(Alarm alarm) {
        world.lastLeaderData.alarms = SimulatedMemberData.appendDistinct(world.lastLeaderData.alarms, alarm);
        world.runUntilStable();
    }

    /// Queues a mishap for the next changing action. Several mishaps apply to the next actions in turn.
    public synchronized void inject(Failure mishap) {
        mishaps.expect(mishap);
    }

    public synchronized MemberId memberOn(int number) {
        return world.lastLeaderData
                .findMember(world.host(number).peerUrl())
                .orElseThrow()
                .id();
    }

    public synchronized MemberId leader() {
        return world.leader().map(leader -> leader.data.member).orElse(MemberId.NOBODY);
    }

    /// Returns the members' own member list, whether or not they are reachable.
    public synchronized List<Member> members() {
        return world.lastLeaderData.members;
    }

    /// Every changing action that took effect, in order.
    public synchronized List<String> acts() {
        return List.copyOf(world.appliedActions);
    }

    /// All hosts lose power, and a majority comes back first, with another history that ends at an earlier revision.
    /// With revision 1 its disks are empty, and its static member list lets it bootstrap an empty cluster under the
    /// old ids. The others then return with their own data. Old disks and static lists both have the id from before
    /// any restore.
    public synchronized void comeBackAt(long revision, List<Integer> majority) {
        world.hosts.forEach(SimulatedHost::stopEtcd);
        var index = revision + SimulationState.INDEX_OVER_REVISION;
        var newest = first.newestChange.atRevision(revision);
        if (newest.revision < revision) {
            newest = newest.followedBy(revision, new LogEntry(first.term, index, world.raft.nextChangeNumber()));
        }
        for (var number : majority) {
            var data = world.newFollowerData(world.host(number), first);
            data.newestChange = newest;
            data.revision = revision;
            data.index = index;
            world.host(number).data = Optional.of(data);
        }
        majority.stream().map(world::host).filter(SimulatedHost::isAboutToStart).forEach(world::start);
        world.raft.electAndReplicate();
        world.runUntilStable();
    }

    /// All hosts lose power, and these come back with empty disks. They found the cluster again under its old ids,
    /// and the others stay down. As in etcd, the list has those by name, and only lacks their client URLs.
    public synchronized void foundAgainOn(List<Integer> emptied) {
        var old = first.copy(clock.now());
        world.hosts.forEach(Fault.KILL::inject);
        old.members.forEach(one -> old.putMember(one.withClientUrls(List.of()).withLearner(false)));
        old.newestChange = SimulatedRevision.NONE;
        old.revision = 1;
        // Their election leads to the term that the first cluster had, so Raft cannot tell the two logs apart.
        old.term = first.term - 1;
        old.index = old.members.size();
        for (var number : emptied) {
            world.host(number).data = Optional.of(world.newFollowerData(world.host(number), old));
            Fault.REVIVE.inject(world.host(number));
        }
        world.runUntilStable();
    }

    /// The numbers of all changes that the data on this host has.
    public synchronized List<Integer> writesOn(int number) {
        return world.host(number)
                .data
                .orElseThrow()
                .newestChange
                .history()
                .filter(change -> change.revision > 1)
                .map(SimulatedRevision::changeNumber)
                .toList();
    }

    /// The least failure tolerance that the voters ever had.
    public synchronized int leastTolerance() {
        return leastTolerance;
    }

    @Override
    public synchronized HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
        return databaseControls.measured(super.observe(host, focus, deadline));
    }

    @Override
    synchronized void advanceSimulation() {
        mishaps.arrive();
        super.advanceSimulation();
    }

    @Override
    CallOutcome deliverCall(Supplier<CallOutcome> call, Duration deadline) {
        return mishaps.make(call, CALL_LATENESS, deadline);
    }

    @Override
    CallOutcome deliverAction(Supplier<CallOutcome> action, Duration deadline) {
        return mishaps.make(action, ACTION_LATENESS, deadline);
    }

    /// Proposes at the leader, or else at any member that runs.
    private void propose(Change change) {
        world.leader()
                .or(() -> world.raft.peersOf(world.lastLeaderData).stream().findFirst())
                .ifPresent(via -> world.raft.propose(change, via));
        world.runUntilStable();
    }

    private void recordState() {
        first = world.lastLeaderData.cluster.equals(SimulationState.FIRST_CLUSTER_ID) ? world.lastLeaderData : first;
        world.hosts.forEach(host -> host.process.ifPresent(member -> known.put(member.data.member, member.data)));
        leastTolerance =
                Math.min(leastTolerance, world.raft.quorum(world.lastLeaderData).failureTolerance());
    }
}
