package dev.quorate.core.gate;

import dev.quorate.core.approval.Permit;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.ElectionTimeout;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.gate.keys.KeyRestorer;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.HostPort.ActionResult;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.SnapshotReader.TransferListener;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// The only holder of the ports that change one cluster and its hosts. It never hands them out. Each method that uses
/// them takes a [Permit], and refuses what is not a step of that plan, the undo of a step, or a [Safeguard].
public final class ClusterPorts {
    /// Only a bug leads here. Nothing was sent.
    static final class ActionNotPermittedException extends IllegalStateException {
        private static final long serialVersionUID = 1;

        ActionNotPermittedException(String what, Permit permit) {
            super(what + " is not covered by the " + permit);
        }
    }

    private final ClusterName cluster;
    private final EtcdPort etcd;
    private final HostPort hosts;
    private final UnaryOperator<Url> urlToDial;
    private final Function<ClusterState, String> explainUnclearHealth;

    /// - `urlToDial`: gives the configured name of an endpoint, which its certificate may require
    /// - `explainUnclearHealth`: words the refusal of a call to a cluster that shows no quorum
    public ClusterPorts(
            ClusterName cluster,
            EtcdPort etcd,
            HostPort hosts,
            UnaryOperator<Url> urlToDial,
            Function<ClusterState, String> explainUnclearHealth) {
        this.cluster = cluster;
        this.etcd = etcd;
        this.hosts = hosts;
        this.urlToDial = urlToDial;
        this.explainUnclearHealth = explainUnclearHealth;
    }

    /// Executes the action once. `seen` gives the ids of members and the leader's endpoint. The result includes the
    /// host's state right after the action, if the plan has that host in its focus. `saving` receives the progress
    /// of a snapshot's download, and can end that or the writing of keys.
    public ActionResult execute(
            Permit permit, Action action, ClusterState seen, Duration deadline, TransferListener saving) {
        var plan = permit.plan();
        require(permit, Safeguard.covers(plan, action), action.getClass().getSimpleName());
        return switch (action) {
            case Action.Look _ -> ActionResult.withoutView(new CallOutcome.Done(List.of()));
            case Action.OnHost onHost ->
                plan.focus().stream()
                        .filter(focus -> focus.address().equals(onHost.host()))
                        .findFirst()
                        .map(focus -> hosts.executeAndObserve(onHost, focus, deadline))
                        .orElseGet(() -> ActionResult.withoutView(hosts.execute(onHost, deadline)));
            case Action.OnKeys onKeys -> ActionResult.withoutView(changeKeys(onKeys, seen, saving));
            case Action.OnCluster onCluster ->
                ActionResult.withoutView(callEtcd(onCluster, plan, seen, deadline, saving));
        };
    }

    /// Tests whether the member at this endpoint accepts writes, for a plan that has such a check.
    public CallOutcome tryWrite(Permit permit, Url endpoint, Duration deadline) {
        require(permit, Safeguard.allowsWriteTest(permit.plan()), "A write test");
        return etcd.call(new EtcdCall.TryWrite(), urlToDial.apply(endpoint), deadline);
    }

    private void require(Permit permit, boolean isCovered, String what) {
        if (!isCovered || !permit.plan().ask().cluster().equals(cluster)) {
            throw new ActionNotPermittedException(what + " in " + cluster, permit);
        }
    }

    private CallOutcome changeKeys(Action.OnKeys action, ClusterState seen, TransferListener listener) {
        var via = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? health.findHealthyVoter(seen)
                : Optional.<Url>empty();
        if (via.isEmpty()) {
            return new CallOutcome.NotNow("No healthy voter answers me.");
        }
        var deadline = ElectionTimeout.longestOn(seen.hosts()).callDeadline();
        try (var writer = etcd.openKeyWriter(urlToDial.apply(via.get()), deadline)) {
            return KeyRestorer.execute(action, writer, () -> listener.shouldContinue(0));
        } catch (IOException e) {
            return new CallOutcome.NotNow(IoErrorText.describe(e) + ".");
        }
    }

    private CallOutcome callEtcd(
            Action.OnCluster action, Plan plan, ClusterState seen, Duration deadline, TransferListener saving) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return new CallOutcome.Refused(explainUnclearHealth.apply(seen));
        }
        var resolved = ResolvedCall.resolve(action, plan, seen, health);
        if (resolved.isEmpty()) {
            return new CallOutcome.Refused("I cannot find the member or the leader in the cluster");
        }
        var call = resolved.get().call();
        if (call instanceof EtcdCall.Save save) {
            return resolved.get().send(via -> etcd.save(save, urlToDial.apply(via), deadline, saving));
        }
        var isPrompt = action.effects().pace() == Effects.Pace.PROMPT;
        var limit = isPrompt ? ElectionTimeout.longestOn(seen.hosts()).callDeadline() : deadline;
        return resolved.get().send(via -> etcd.call(call, urlToDial.apply(via), limit));
    }
}
