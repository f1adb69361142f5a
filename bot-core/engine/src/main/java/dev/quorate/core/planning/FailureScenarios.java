package dev.quorate.core.planning;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.runner.TransferProgress;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Derives simulated failures from a real observation, for [RepairPreflight]. Only processes and data differ: units,
/// settings, tools and free space stay as they were seen, because they decide whether a repair would work. Pure.
record FailureScenarios(ClusterState seen, ClusterHealth.Clear health) {
    /// The member is down and has lost its data. If it led, another one leads.
    ClusterState withWipedMember(Member member) {
        var leader = health.healthyVoters().stream()
                .map(Member::id)
                .filter(id -> member.id().equals(health.leader()) && !id.equals(member.id()))
                .findFirst()
                .orElse(health.leader());
        return transform(
                view -> view.status().memberId().equals(member.id()) ? asRefused(view) : withLeader(leader, view),
                host -> member.isAt(host.address()) ? asStopped(host, FailureScenarios::withoutMemberDir) : host,
                seen.snapshots());
    }

    /// The bot may change every pod. A hook that it could then read is taken to do nothing.
    static ClusterState withRepairRole(ClusterState seen) {
        var supposed = seen;
        for (var view : seen.hosts()) {
            if (view instanceof HostView.Reached host) {
                supposed = supposed.replaceHost(withRepairRole(host));
            }
        }
        return supposed;
    }

    private static HostView.Reached withRepairRole(HostView.Reached host) {
        var pod = host.pod().filter(one -> one.repair().helperImage().isEmpty()).orElse(null);
        if (pod == null) {
            return host;
        }
        var real = pod.repair();
        var repair = real.withHelperImage(Optional.of(real.shellImage())).withHookScript(Optional.of(""));
        return withOwnerAndData(
                host, new HostView.Pod(pod.withRepair(repair)), host.facts().data());
    }

    /// All members are down, and only this one has its data.
    ClusterState withOnlySurvivor(Member survivor) {
        return transform(
                FailureScenarios::asRefused,
                host -> survivor.isAt(host.address()) ? asStopped(host, this::withWalEnd) : wipeIfMember(host),
                seen.snapshots());
    }

    /// All members are down and have lost their data. If there is no snapshot, there is one of today's size.
    ClusterState withAllDataLost() {
        var supposed = Snapshot.of(
                seen.at(), "/supposed.db", TransferProgress.databaseBytes(seen), "0".repeat(64), health.revision());
        return transform(
                FailureScenarios::asRefused,
                this::wipeIfMember,
                List.of(SnapshotCatalog.of(seen).latestToRestore().orElse(supposed)));
    }

    private ClusterState transform(
            Function<EndpointView.Answered, EndpointView> endpoints,
            UnaryOperator<HostView.Reached> hosts,
            List<Snapshot> snapshots) {
        var endpointViews = seen.endpoints().stream()
                .map(view -> view instanceof EndpointView.Answered answered ? endpoints.apply(answered) : view)
                .toList();
        var hostViews = seen.hosts().stream()
                .map(view -> view instanceof HostView.Reached reached ? hosts.apply(reached) : view)
                .toList();
        return ClusterState.of(seen.name(), seen.at(), endpointViews, hostViews, snapshots)
                .withLineage(seen.lineage());
    }

    private HostView.Reached wipeIfMember(HostView.Reached host) {
        return health.members().stream().anyMatch(member -> member.isAt(host.address()))
                ? asStopped(host, FailureScenarios::withoutMemberDir)
                : host;
    }

    private static EndpointView asRefused(EndpointView.Answered view) {
        return EndpointView.Silent.of(
                view.endpoint(), view.evidence(), EndpointView.Silence.REFUSED, "connection refused");
    }

    private static EndpointView withLeader(MemberId leader, EndpointView.Answered view) {
        var real = view.status();
        var status = real.withLeader(leader);
        return new EndpointView.Answered(view.endpoint(), view.evidence(), status, view.reading());
    }

    private static HostView.DataDirectory withoutMemberDir(HostView.DataDirectory data) {
        var rest =
                data.entries().stream().filter(entry -> !entry.equals("member")).toList();
        return HostView.DataDirectory.of(data.path(), data.exists(), data.mode(), data.owner(), rest, Optional.empty());
    }

    /// The log ends with an entry that is not marked as committed, as a follower's usually does.
    private HostView.DataDirectory withWalEnd(HostView.DataDirectory data) {
        var index = seen.answered().stream()
                .mapToLong(view -> view.status().raftIndex())
                .max()
                .orElse(1);
        return data.withLogAndDatabase(
                Optional.of(new LogEnd(health.term(), index + 1, index, health.term(), false)),
                Optional.of(withClusterFacts(DatabaseEnd.of(health.revision(), index))));
    }

    /// A database of etcd 3 also tells a recovery the members and their minor version.
    private DatabaseEnd withClusterFacts(DatabaseEnd database) {
        if (health.isAll(Generation.V2)) {
            return database;
        }
        var members = health.members().stream()
                .map(one -> new StoredMembers.One(
                        one.id(), one.learner(), one.peerUrls().getFirst().toString()))
                .toList();
        var agreed = health.versions().stream()
                .min(Version::compareTo)
                .map(oldest -> new Version(oldest.major(), oldest.minor(), 0));
        return database.withMembersAndLearners(members).withClusterVersion(agreed);
    }

    private static HostView.Reached asStopped(HostView.Reached host, UnaryOperator<HostView.DataDirectory> data) {
        var owner = host.facts().owner();
        var stopped = switch (owner) {
            case HostView.Unit(var unit) -> new HostView.Unit(asStopped(unit));
            case HostView.Pod(var pod) ->
                new HostView.Pod(pod.isReady() ? pod.asUnready(UnaryOperator.identity()) : pod);
            default -> owner;
        };
        return withOwnerAndData(host, stopped, host.data().map(data));
    }

    private static HostView.Reached withOwnerAndData(
            HostView.Reached host, HostView.Owner owner, Optional<HostView.DataDirectory> data) {
        var real = host.facts();
        var facts = real.withOwner(owner).withData(data);
        return new HostView.Reached(host.address(), host.evidence(), facts);
    }

    /// A unit that has really failed stays so, with the cause that it shows.
    private static HostView.UnitFacts asStopped(HostView.UnitFacts unit) {
        return !unit.activeState().equals("active") && !unit.running()
                ? unit
                : unit.withActiveState("inactive").withSubState("dead").withMainPid(0);
    }
}
