package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostExam;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.LogEntry;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.StoredChange;
import dev.quorate.core.cluster.StoredMembers;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.LogRead;
import dev.quorate.core.port.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Simulates a whole cluster without a network: n hosts with as much of systemd and etcd as a member replacement
/// needs. It implements both ports and passes their contracts. It records every changing action and the worst moment
/// of its quorum. This class itself only provides the lock around the other parts.
public final class SimulatedCluster implements EtcdPort, HostPort {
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
        int hosts() {
            return members + proxies + spares;
        }

        SimulatedHost.Kind kind(int number) {
            return number <= members
                    ? SimulatedHost.Kind.MEMBER
                    : number <= members + proxies ? SimulatedHost.Kind.PROXY : SimulatedHost.Kind.SPARE;
        }
    }

    private static final Version TODAY = new Version(3, 4, 23);

    final SimulatedWorld world;

    private final ClusterName name;
    private final Clock clock;
    private final InjectedFailures mishaps;
    private final SimulatedDatabases databases;
    private final SimulatedEtcd etcd;
    private final SimulatedHosts hosts;

    /// `size` healthy voters on 10.0.1.1 and up.
    public SimulatedCluster(ClusterName name, int size, Clock clock) {
        this(name, new Size(size, 0, 0), clock);
    }

    public SimulatedCluster(ClusterName name, Size size, Clock clock) {
        this(name, size, TODAY, clock);
    }

    /// Simulates another version. 2.3.8 has only the v2 API.
    public SimulatedCluster(ClusterName name, Size size, Version version, Clock clock) {
        this.name = name;
        this.clock = clock;
        this.world = new SimulatedWorld(size, version, clock);
        this.mishaps = new InjectedFailures(clock);
        this.databases = new SimulatedDatabases(this, world, clock);
        world.onStart = databases::open;
        this.etcd = new SimulatedEtcd(world, databases, mishaps, clock);
        this.hosts = new SimulatedHosts(world, mishaps, clock);
    }

    public Inventory inventory(List<String> rooms) {
        return new Inventory(name, world.endpoints(), world.moreHosts(), rooms);
    }

    public SimulatedDatabases databases() {
        return databases;
    }

    // The faults that a rehearsal can inject.

    /// etcd dies and stays dead; its data is intact.
    public void kill(int number) {
        inject(Fault.KILL, number);
    }

    /// etcd dies and its data is gone; systemd restarts it in vain.
    public void wipe(int number) {
        inject(Fault.WIPE, number);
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
        world.host(number).installed = version;
    }

    /// Leaves so many bytes free on the disk of the host's data.
    public synchronized void leaveFree(int number, long bytes) {
        world.host(number).freeBytes = bytes;
    }

    /// Puts a drop-in at this path on the host and makes systemd read it.
    public synchronized void leave(int number, String path, String content) {
        world.host(number).files.put(path, content);
        world.host(number).reload();
    }

    /// Stops etcd on the host and puts this member's log in its data directory, like a wrong disk or an old copy.
    public synchronized void swapDisk(int number, MemberId log) {
        Fault.KILL.inject(world.host(number));
        world.host(number).data = Optional.of(world.copyDataOf(log));
        world.settle();
    }

    /// All hosts lose power, and a majority comes back with the data of an earlier revision. With revision 1 its disks
    /// are empty, and its static member list lets it bootstrap an empty cluster under the old ids. The others keep
    /// their data.
    public synchronized void comeBackAt(long revision, List<Integer> majority) {
        world.goBack(revision, majority);
    }

    synchronized void inject(Fault fault, int number) {
        fault.inject(world.host(number));
        world.settle();
        databases.settle();
    }

    /// A client writes one key, if there is a quorum.
    public synchronized void write() {
        if (world.leader().isPresent()) {
            world.propose(new Change.None());
        }
    }

    /// Somebody else adds a member.
    public synchronized void addExternally(Url peerUrl) {
        world.propose(new Change.AddLearner(peerUrl));
    }

    public synchronized void raise(Alarm alarm) {
        world.agreed.alarms = SimulatedData.plus(world.agreed.alarms, alarm);
        world.settle();
    }

    /// Queues a mishap for the next changing action. Several mishaps apply to the next actions in turn.
    public synchronized void inject(Failure mishap) {
        mishaps.expect(mishap);
    }

    public synchronized MemberId memberOn(int number) {
        return world.agreed.find(world.host(number).peerUrl()).orElseThrow().id();
    }

    public synchronized MemberId leader() {
        return world.leader().map(leader -> leader.data.member).orElse(MemberId.NOBODY);
    }

    /// Returns the members' own member list, whether or not they are reachable.
    public synchronized List<Member> members() {
        return world.agreed.members;
    }

    /// Every changing action that took effect, in order.
    public synchronized List<String> acts() {
        return List.copyOf(world.acts);
    }

    /// The least failure tolerance that the voters ever had.
    public synchronized int leastTolerance() {
        return world.leastTolerance;
    }

    // The ports.

    @Override
    public synchronized EndpointView look(Url endpoint, Duration deadline) {
        settle();
        return etcd.look(endpoint, deadline);
    }

    @Override
    public synchronized DataHash hash(Url endpoint, long revision, Duration deadline) {
        settle();
        return etcd.hash(endpoint, revision, deadline);
    }

    @Override
    public synchronized Vitals vitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        settle();
        return SimulatedVitals.at(endpoint, parts, world, databases, clock.now());
    }

    @Override
    public synchronized Outcome call(EtcdCall call, Url via, Duration deadline) {
        settle();
        return etcd.call(call, via, deadline);
    }

    @Override
    public synchronized StoredMembers members(Url endpoint, Duration deadline) {
        return etcd.members(endpoint, deadline);
    }

    @Override
    public synchronized Shared has(StoredChange change, Url endpoint, Duration deadline) {
        return etcd.has(change, endpoint);
    }

    @Override
    public synchronized List<Snapshot> snapshots() {
        return etcd.snapshots();
    }

    @Override
    public synchronized HostView look(Address host, Optional<HostFocus> focus, Duration deadline) {
        settle();
        return databases.measured(hosts.look(host, focus));
    }

    @Override
    public synchronized Acted actAndLook(Action.OnHost action, HostFocus focus, Duration deadline) {
        var outcome = act(action, deadline);
        return outcome instanceof Outcome.Done
                ? new Acted(outcome, Optional.of(look(action.host(), Optional.of(focus), deadline)))
                : Acted.blindly(outcome);
    }

    @Override
    public synchronized Outcome act(Action.OnHost action, Duration deadline) {
        settle();
        return hosts.act(action, deadline);
    }

    @Override
    public synchronized LogRead readLog(Address address, String dataDirectory, Duration deadline) {
        settle();
        return hosts.readLog(address, host -> host.readLog(dataDirectory, databases.fileBytes(address)));
    }

    @Override
    public synchronized LogRead readLogInUse(Address address, String dataDirectory, Duration deadline) {
        settle();
        return hosts.readLog(address, host -> host.readLogInUse(dataDirectory, databases.fileBytes(address)));
    }

    @Override
    public synchronized Optional<HostExam> examine(HostView.Reached host, Duration deadline) {
        return hosts.examine(host.address());
    }

    @Override
    public synchronized Optional<DatabaseEnd> readSetAside(Address host, String directory, Duration deadline) {
        return hosts.readSetAside(host, directory);
    }

    @Override
    public synchronized Map<Probe, Probe.Result> probe(Address host, List<Probe> probes, Duration deadline) {
        return probes.stream().distinct().collect(Collectors.toMap(probe -> probe, hosts::probe));
    }

    @Override
    public Probe.Result mayAdminister(Url endpoint, Duration deadline) {
        return new Probe.Result.Met();
    }

    @Override
    public synchronized Following follow(Address host, String unit, Consumer<String> line) {
        return hosts.follow(host, unit, line);
    }

    @Override
    public EndpointView glance(Url endpoint, Duration deadline) {
        return look(endpoint, deadline);
    }

    @Override
    public Outcome save(EtcdCall.Save call, Url via, Duration still, Transfer transfer) {
        return call(call, via, still);
    }

    /// Simulated snapshots are not files, so nothing can damage them.
    @Override
    public boolean isIntact(Snapshot snapshot) {
        return true;
    }

    @Override
    public synchronized Shared hasLogged(Address host, String dataDirectory, LogEntry entry, Duration deadline) {
        return hosts.hasLogged(host, entry);
    }

    @Override
    public void reachAs(Address name, Address configured) {}

    @Override
    public void readAhead(Address host, String dataDirectory, Duration deadline) {}

    synchronized void settle() {
        mishaps.arrive();
        databases.settle();
        world.restartFailedUnits();
    }
}
