package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Change;
import dev.quorate.core.cluster.Genesis;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.cluster.Version;
import dev.quorate.core.plan.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// The state of the simulation: the hosts, and what their members agree on. It settles as time passes. Guarded by its
/// cluster.
final class SimulatedWorld {
    final SimulatedRaft raft = new SimulatedRaft();
    /// What all members run at first.
    final Version version;
    /// Every changing action that took effect, in order.
    final List<String> acts = new ArrayList<>();

    /// The saved snapshots by checksum, and the one that was last sent to a host.
    final Map<String, Snapshot> saved = new HashMap<>();

    Optional<Snapshot> sent = Optional.empty();

    private final List<SimulatedHost> hosts;
    private final int members;

    SimulatedWorld(SimulatedCluster.Size size, Version version) {
        this.version = version;
        hosts = IntStream.rangeClosed(1, size.hosts())
                .mapToObj(number -> new SimulatedHost(number, size.kind(number), version))
                .toList();
        hosts.subList(0, size.members()).forEach(this::found);
        members = size.members();
        settle();
    }

    /// All hosts lose power. Those in `first` come back first, with the data of an earlier revision, and continue from
    /// it as a majority. The others then return with their own data. Old disks and static lists both have
    /// the id from before any restore.
    void goBack(long revision, List<Integer> first) {
        hosts.forEach(host -> host.running = false);
        raft.returnToFirstId();
        first.stream()
                .map(this::host)
                .forEach(host -> raft.withPeerUrl(host.peerUrl())
                        .filter(_ -> host.log
                                .filter(id -> !raft.clusterOf(id).equals(raft.id))
                                .isPresent())
                        .ifPresent(member -> host.log = Optional.of(member.id())));
        raft.goBack(first.stream().flatMap(number -> host(number).log.stream()).toList(), revision);
        settle();
    }

    private void found(SimulatedHost host) {
        raft.add(host.peerUrl(), false);
        var member = raft.withPeerUrl(host.peerUrl()).orElseThrow();
        raft.publish(member, host.machineId, host.clientUrl());
        host.log = Optional.of(member.id());
        host.running = true;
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
    Optional<Member> listening(Url endpoint) {
        return at(endpoint.address())
                .filter(host -> host.running)
                .flatMap(host -> host.log)
                .map(raft.members::get);
    }

    Version versionOf(Member member) {
        return hosts.stream()
                .filter(host -> host.running && host.log.equals(Optional.of(member.id())))
                .map(host -> host.runs)
                .findFirst()
                .orElse(version);
    }

    boolean answers(Member member) {
        return hosts.stream().anyMatch(host -> host.answers() && host.log.equals(Optional.of(member.id())));
    }

    void propose(Change change) {
        raft.propose(change, this::answers);
    }

    /// Starts the units that should be running, then lets the members elect a leader and apply pending changes.
    void settle() {
        hosts.stream()
                .filter(host -> host.wanted && !host.running && !host.masked)
                .forEach(this::start);
        raft.settle(this::answers);
    }

    /// Starts etcd. An existing log alone decides its identity; without a log, the bootstrap settings do.
    private void start(SimulatedHost host) {
        host.founding.ifPresent(this::found);
        host.founding = Optional.empty();
        host.log.filter(_ -> standsAlone(host)).map(raft::clusterOf).ifPresent(raft::returnTo);
        host.says("Starting " + SimulatedHost.UNIT + " - etcd2...");
        if (host.log.isEmpty() && host.startsAsProxy() && !host.cannotStart()) {
            host.becomesProxy();
            host.says("proxy: this proxy supports v2 API only!");
            return;
        }
        var member = host.cannotStart() || host.startsAsProxy()
                ? Optional.<Member>empty()
                : host.log.isPresent()
                        ? host.log
                                .filter(id -> standsAlone(host) || raft.canFollow(id))
                                .map(raft.members::get)
                        : joining(host);
        if (member.isEmpty()) {
            host.restarts++;
            host.says(SimulatedHost.UNIT + ": Main process exited, code=exited, status=1/FAILURE");
            return;
        }
        host.running = true;
        host.runs = host.installed;
        host.log = Optional.of(member.get().id());
        if (standsAlone(host)) {
            raft.standAlone(member.get().id());
        }
        raft.publish(member.get(), host.environment().getOrDefault("ETCD_NAME", "default"), host.clientUrl());
        host.says("ready to serve client requests");
        host.says("Started " + SimulatedHost.UNIT + " - etcd2.");
    }

    private static boolean standsAlone(SimulatedHost host) {
        return host.environment().containsKey("ETCD_FORCE_NEW_CLUSTER");
    }

    /// The first restored member to start creates its cluster.
    private void found(Action.RestoreData made) {
        Genesis.of(made.token(), SimulatedSystemd.founders(made.initialCluster()))
                .filter(genesis -> !genesis.clusterId().equals(raft.id))
                .ifPresent(genesis -> raft.refound(
                        genesis.clusterId(),
                        SimulatedSystemd.founders(made.initialCluster()).stream()
                                .map(founder -> new Member(
                                        Optional.ofNullable(genesis.memberIds().get(founder.name()))
                                                .orElseThrow(),
                                        "",
                                        founder.peerUrls(),
                                        List.of(),
                                        false))
                                .toList(),
                        sent.map(Snapshot::revision).orElse(raft.revision) + made.bump(),
                        sent.map(Snapshot::alarms).orElse(List.of())));
    }

    private Optional<Member> joining(SimulatedHost host) {
        var settings = host.environment();
        var discovers = settings.containsKey("ETCD_DISCOVERY");
        var joins = "existing".equals(settings.get("ETCD_INITIAL_CLUSTER_STATE"))
                && settings.getOrDefault("ETCD_INITIAL_CLUSTER", "")
                        .contains(host.peerUrl().toString());
        return discovers || !joins
                ? Optional.empty()
                : raft.withPeerUrl(host.peerUrl()).filter(member -> !member.started());
    }
}
