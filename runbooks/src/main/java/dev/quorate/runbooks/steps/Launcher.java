package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Supervisor;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Step;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The steps that stop a member's etcd, start it once with other settings, and start it as usual. A runbook that is
/// written against this works for a systemd unit, a static pod and the pod of a StatefulSet.
///
/// |            | unit          | static pod                | pod                    |
/// |------------|---------------|---------------------------|------------------------|
/// | stop       | mask          | mask kubelet, end etcd    | hold                   |
/// | start once | a drop-in     | a manifest over its own   | an ephemeral container |
/// | as usual   | unmask, start | unmask and start kubelet  | delete the pod         |
public sealed interface Launcher permits SystemdLauncher, PodLauncher {
    /// Empty unless a unit runs etcd on this host, or it is a pod in which a helper can run.
    static Optional<Launcher> of(HostView view, ClusterState seen) {
        return view.pod().isPresent()
                ? ObservedPod.at(view.address(), seen)
                        .filter(ObservedPod::canRunHelper)
                        .map(PodLauncher::new)
                : EtcdHost.of(view).map(EtcdHost::launcher);
    }

    /// For a pod, or for a host that is known to have a unit.
    static Launcher at(Address address, ClusterState seen) {
        return ObservedPod.at(address, seen)
                .<Launcher>map(PodLauncher::new)
                .or(() -> seen.host(address).flatMap(EtcdHost::of).map(EtcdHost::launcher))
                .orElseThrow();
    }

    HostView.Reached host();

    HostFocus focus();

    /// The name that the member publishes when it starts as usual.
    String memberName();

    /// Stops an etcd that does not vote now, and keeps it stopped. Its data can then be read and moved. `before` is
    /// the check that justifies doing so.
    List<Step> stop(Check before);

    /// Stops a member that is voting, for a restart. The undo starts it again.
    List<Step> stopForRestart(Member member, Check before);

    /// Starts a stopped member from its own log. `before` is checked first, and the last step is the start.
    List<Step> startAsUsual(Url peerUrl, WalIdentity log, Check before);

    /// Hands the start as a new member to `plan`, or refuses if etcd's settings cannot be overridden safely.
    Planned planJoin(
            PlanContext now, RefusalFactory refusals, BootstrapSettings bootstrap, Function<JoinStart, Planned> plan);

    /// Like `planJoin`, for a cluster that the plan has yet to rebuild. `replay` is what its only member will send.
    Planned planRejoin(
            ClusterState seen,
            RefusalFactory refusals,
            BootstrapSettings bootstrap,
            Version version,
            RaftLogReplay replay,
            Function<JoinStart, Planned> plan);

    /// Hands the start with force-new-cluster to `plan`, or refuses. `withSnapshot` makes etcd take one at once.
    Planned planLoneStart(
            ClusterState seen,
            RefusalFactory refusals,
            Url peerUrl,
            boolean withSnapshot,
            Function<LoneStart, Planned> plan);

    /// Stops etcd for a recovery or a restore, whether or not it votes. The undo starts it again, if that is safe.
    Step stopForRebuild(Check before);

    /// Like `stopForRebuild`, for data that the other members could overwrite after an undo.
    Step stopWithUniqueData(Check before);

    /// Holds while etcd is stopped, and cannot start by itself.
    Check stoppedCheck();

    long quota();

    /// The version for which a recovery or a restore is planned here; empty if nothing tells it.
    Optional<Version> rebuildVersion(ClusterState seen);

    /// The program that restores a snapshot here.
    Optional<String> restoreTool();

    /// Whose data is here, as far as that is known.
    default Optional<WalIdentity> identity() {
        return host().wal();
    }

    /// For what only a machine has: a boot, a unit, and files that are read before an approval.
    default Optional<EtcdHost> asHost() {
        return EtcdHost.of(host());
    }

    default Supervisor supervisor() {
        return host().supervisor().orElseThrow();
    }

    default HostView.Facts facts() {
        return host().facts();
    }

    default String dataDirectory() {
        return focus().dataDirectory();
    }

    /// Waits until clients are sent to a member that has started, where that takes more than its start.
    default List<Step> awaitClients() {
        return List.of();
    }

    /// Returns a sentence about the state of an etcd that does not serve.
    String describeFailure();

    /// Whether the stop gives up etcd's data unread. The member must then be removed first.
    default boolean abandonsData() {
        return false;
    }

    /// What the approver of a plan that stops this etcd must know.
    default Remarks remarks() {
        return Remarks.NONE;
    }

    default Address address() {
        return host().address();
    }

    /// The check before a start as usual.
    default Check holdsLog(WalIdentity log) {
        return new HostCheck.HoldsLog(address(), focus().dataDirectory(), log);
    }
}
