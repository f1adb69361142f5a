package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The commands with which a person changes a simulated cluster by hand. Like etcdctl, each does nothing where etcd
/// refuses it. Not for use by several threads at once.
public final class SimulatedAdministrator {
    public static final String BACKUP = "backup.db";

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final String DROP_INS = "/etc/systemd/system/etcd2.service.d/";

    private final SimulatedCluster cluster;
    private final SimulationState world;
    private final Clock clock;
    private Optional<SimulatedMemberData> backup = Optional.empty();

    public SimulatedAdministrator(SimulatedCluster cluster, Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
        world = cluster.world;
    }

    public void removeMember(int number) {
        findMember(number).ifPresent(id -> call(new EtcdCall.Remove(id)));
    }

    public void addMember(int number, boolean isLearner) {
        call(new EtcdCall.Add(world.host(number).peerUrl(), isLearner));
    }

    public void promoteMember(int number) {
        findMember(number).ifPresent(id -> call(new EtcdCall.Promote(id)));
    }

    private Optional<MemberId> findMember(int number) {
        return world.lastLeaderData.findMember(world.host(number).peerUrl()).map(Member::id);
    }

    private void call(EtcdCall call) {
        world.leader().ifPresent(leader -> {
            var _ = cluster.call(call, leader.host.clientUrl(), TIMEOUT);
        });
    }

    /// Sets the list that `member add` has printed.
    public void setInitialCluster(int number) {
        var list = world.lastLeaderData.members.stream()
                .flatMap(member -> world.findHost(member.address()).stream())
                .toList();
        cluster.leave(
                number,
                DROP_INS + "50-list.conf",
                "[Service]\nUnsetEnvironment=ETCD_DISCOVERY\n"
                        + SimulatedHost.environmentLine("ETCD_INITIAL_CLUSTER", initialCluster(list)));
    }

    public void setStateExisting(int number) {
        cluster.leave(
                number,
                DROP_INS + "51-state.conf",
                "[Service]\n" + SimulatedHost.environmentLine("ETCD_INITIAL_CLUSTER_STATE", "existing"));
    }

    /// `rm -r` on the data of a stopped etcd.
    public void deleteData(int number) {
        if (!world.host(number).running) {
            world.host(number).data = Optional.empty();
        }
    }

    public void saveSnapshot() {
        backup = world.leader().map(leader -> leader.data.copy(clock.now()));
    }

    /// The writes in that snapshot; none before it is saved.
    public int[] savedWrites() {
        return backup.map(SimulatedMachines::changesIn).orElse(new int[0]);
    }

    /// `snapshot restore` as root, with the default token. It refuses a data directory that is in use.
    public void restoreSnapshot(int number) {
        var host = world.host(number);
        if (host.data.isPresent()) {
            return;
        }
        var source = backup.orElseThrow();
        var members = world.hosts.subList(0, world.endpoints().size());
        var data = SimulatedMemberData.bootstrap("etcd-cluster", initialCluster(members), host.machineId, clock.now())
                .orElseThrow();
        data.newestChange = source.newestChange.withoutRaftEntry();
        data.revision = source.revision;
        data.compactRevision = source.compactRevision;
        host.data = Optional.of(data);
        host.dataOwner = "root";
    }

    public void changeOwner(int number) {
        world.host(number).dataOwner = "etcd";
    }

    /// Copies the snapshot into the bot's folder, as [#BACKUP].
    public void handOverSnapshot() {
        cluster.etcd.keep(BACKUP, backup.orElseThrow(), cluster.databases().fileBytes(world.host(1).address));
    }

    private static String initialCluster(List<SimulatedHost> hosts) {
        return hosts.stream().map(host -> host.machineId + "=" + host.peerUrl()).collect(Collectors.joining(","));
    }
}
