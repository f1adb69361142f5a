package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.runbooks.steps.EtcdHost;
import dev.quorate.runbooks.steps.HostSteps;
import dev.quorate.runbooks.steps.UnitOverrides;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;

/// The steps that make the chosen survivor a cluster of one. Until it may have served, a rollback restores its copy.
/// From then on clients may have written, and the rollback only takes force-new-cluster away.
///
/// - `forced`: the override with force-new-cluster
record ForceNewClusterSteps(Ask ask, ClusterWithoutQuorum cluster, SurvivingMember chosen, UnitOverrides forced) {
    /// Whether only a new snapshot makes sure that joiners get all data. It costs a restart of the lone member, and
    /// most joiners then wait 7 s for the answer to their first request, which the snapshot has swallowed. etcd 2
    /// starts from a backup. A container is restarted anyway, because it keeps its flags.
    static boolean needsSnapshot(ClusterWithoutQuorum cluster, SurvivingMember chosen) {
        var isReproducible = chosen.database().filter(DatabaseEnd::reproducible).isPresent();
        return cluster.generation() == Generation.V3
                && (!isReproducible
                        || chosen.isLearner(cluster.seen())
                        || chosen.unit().container().isPresent());
    }

    /// If so, the step that commits the log verifies again that no snapshot is needed.
    boolean reliesOnWalAlone() {
        return !isEtcd2() && !needsSnapshot(cluster, chosen);
    }

    Step copyDataStep() {
        return HostSteps.copyData(place(), copySuffix(), Risk.DISASTER);
    }

    /// In the old cluster these entries might not be committed, so the undo restores the copy.
    Step commitWalStep() {
        var isLearner = chosen.isLearner(cluster.seen());
        Check committed =
                reliesOnWalAlone() ? new RecoveryCheck.Reproducible(address()) : new DataCheck.LogCommitted(address());
        return new Step(
                "Mark all WAL entries on " + address() + " as committed" + (isLearner ? ", and make it a voter" : ""),
                Risk.DISASTER,
                address().value(),
                copyExistsCheck(),
                new Action.CommitLog(address(), place().dataDirectory()),
                isLearner ? new RecoveryCheck.SelfPromoted(member(), address()) : committed,
                undoRestoringCopy("restore the backup on " + address()),
                120);
    }

    List<Step> startSteps() {
        var url = cluster.peerUrl(place());
        var steps = new ArrayList<>(HostSteps.installOverride(place(), forced, copyExistsCheck(), Risk.DISASTER));
        steps.add(new Step(
                "Start " + unit() + " on " + address() + " as a one-member cluster",
                Risk.DISASTER,
                address().value(),
                new ClusterCheck.NoneAnswers(),
                new Action.StartAlone(address(), unit(), url),
                new RecoveryCheck.MayServe(member(), address()),
                undoRestoringCopy("stop etcd on " + address()
                        + " and restore its backup, unless etcd may already have served clients"),
                120));
        steps.add(new Step(
                "Verify that " + address() + " is the only member",
                Risk.DISASTER,
                address().value(),
                new Check.Anything(),
                new Action.Look(),
                soleMemberCheck(),
                undoKeepingData(),
                120));
        if (!isEtcd2()) {
            // Also where none was read: an alarm may still be in the log, and a member that answers does not tell it.
            steps.add(new StoredAlarms(ask, List.of(chosen)).disarmStep());
            steps.add(VerifySteps.waitUntil(
                    ask, "Wait until " + address() + " accepts writes", new DataCheck.WritesAlone(member()), 600));
        }
        steps.addAll(removeOverrideSteps());
        steps.add(new Step(
                "Set the peer URL of " + address() + " to " + url,
                Risk.CHANGING,
                member().hex(),
                soleMemberCheck(),
                new Action.UpdatePeerUrl(member(), url),
                new ClusterCheck.PeerUrlIs(member(), url),
                new Undo.NotNeeded(),
                30));
        steps.add(HostSteps.verifyNextStart(place(), url, chosen.log().cluster()));
        return steps;
    }

    private List<Step> removeOverrideSteps() {
        var launcher = place().launcher();
        var steps = new ArrayList<>(launcher.dropOverride(forced, cluster.peerUrl(place()), soleMemberCheck()));
        steps.add(steps.removeLast()
                .sealing("clients may have written to " + address() + " by then, and its backup lacks those writes"));
        if (needsSnapshot(cluster, chosen) && !launcher.restartsToDropOverride()) {
            steps.addAll(HostSteps.restartWithCurrentSettings(place(), soleMemberCheck()));
        }
        return steps;
    }

    /// The lone member may panic. It must then not go on with force-new-cluster set.
    private Undo undoRestoringCopy(String words) {
        return new Undo.By(
                words,
                List.of(
                        new Action.Fence(address(), unit()),
                        new Action.SetAside(address(), place().dataDirectory(), cluster.fileSuffix() + KeptCopies.LONE),
                        new Action.PutBack(address(), place().dataDirectory(), copySuffix())),
                new HostCheck.NothingAside(address(), place().dataDirectory(), copySuffix()));
    }

    private Undo undoKeepingData() {
        var actions = new ArrayList<Action>();
        actions.add(new Action.Fence(address(), unit()));
        actions.add(new Action.RemoveDropIn(address(), unit(), forced.path()));
        forced.companion().ifPresent(file -> actions.add(new Action.RemoveSettings(address(), file.path())));
        actions.add(new Action.UnmaskAndStart(address(), unit()));
        return new Undo.By(
                "restart etcd on " + address() + " as the only member, with all its data and without force-new-cluster",
                actions,
                new RecoveryCheck.StartedWith(HostCheck.Computed.asIs(address(), place().unit())));
    }

    private Check soleMemberCheck() {
        return new ClusterCheck.StandsAlone(member());
    }

    private Check copyExistsCheck() {
        return HostSteps.copyExists(place(), copySuffix());
    }

    /// This differs from the suffix of data that is set aside later.
    private String copySuffix() {
        return cluster.fileSuffix() + "-copy";
    }

    private boolean isEtcd2() {
        return cluster.generation() == Generation.V2;
    }

    private MemberId member() {
        return chosen.log().member();
    }

    private EtcdHost place() {
        return chosen.place();
    }

    private String unit() {
        return place().unit().name();
    }

    private Address address() {
        return place().address();
    }
}
