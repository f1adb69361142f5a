package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.hosts.RaftLogReplay;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.Generation;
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
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.LoneStart;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;

/// The steps that make the chosen survivor a cluster of one. Until it may have served, a rollback restores its copy.
/// From then on clients may have written, and the rollback only takes force-new-cluster away.
record ForceNewClusterSteps(Ask ask, ClusterWithoutQuorum cluster, SurvivingMember chosen, LoneStart lone) {
    /// Whether only a new snapshot makes sure that joiners get all data. It costs a restart of the lone member, and
    /// most joiners then wait 7 s for the answer to their first request, which the snapshot has swallowed. etcd 2
    /// starts from a backup. A container or a pod is restarted anyway, because it keeps its flags.
    static boolean needsSnapshot(ClusterWithoutQuorum cluster, SurvivingMember chosen) {
        var sendsDatabase = RaftLogReplay.estimateFromSource(chosen.address(), cluster.seen())
                .equals(RaftLogReplay.NONE);
        var isReproducible = chosen.database()
                .map(DatabaseEnd::reproducible)
                .orElse(sendsDatabase && chosen.backup().isEmpty() && !chosen.isUnresponsive(cluster.seen()));
        return cluster.generation() == Generation.V3
                && (!isReproducible
                        || chosen.isLearner(cluster.seen())
                        || chosen.place()
                                .host()
                                .unit()
                                .filter(unit -> unit.container().isEmpty() && !unit.isSupposed())
                                .isEmpty());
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
        var steps = new ArrayList<>(lone.prepare(copyExistsCheck()));
        steps.add(new Step(
                "Start " + lone.subject() + " as a one-member cluster",
                Risk.DISASTER,
                address().value(),
                new ClusterCheck.NoneAnswers(),
                lone.start(),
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
                lone.restartAsUsual("restart etcd on " + address()
                        + " as the only member, with all its data and without force-new-cluster"),
                120));
        if (!isEtcd2()) {
            // Also where none was read: an alarm may still be in the log, or in a database that was not read.
            steps.add(new StoredAlarms(ask, List.of(chosen)).disarmStep());
            steps.add(VerifySteps.waitUntil(
                    ask, "Wait until " + address() + " accepts writes", new DataCheck.WritesAlone(member()), 600));
        }
        steps.addAll(lone.dropOverride(
                soleMemberCheck(),
                "clients may have written to " + address() + " by then, and its backup lacks those writes"));
        place().asHost().map(this::nextStartSteps).ifPresent(steps::addAll);
        return steps;
    }

    /// A pod needs neither: it keeps its name, and has just started as usual.
    private List<Step> nextStartSteps(EtcdHost host) {
        var url = cluster.peerUrl(place());
        var update = new Step(
                "Set the peer URL of " + address() + " to " + url,
                Risk.CHANGING,
                member().hex(),
                soleMemberCheck(),
                new Action.UpdatePeerUrl(member(), url),
                new ClusterCheck.PeerUrlIs(member(), url),
                new Undo.NotNeeded(),
                30);
        return List.of(update, HostSteps.verifyNextStart(host, url, chosen.log().cluster()));
    }

    /// The lone member may panic. It must then not go on with force-new-cluster set.
    private Undo undoRestoringCopy(String words) {
        var actions = new ArrayList<>(lone.stop());
        actions.add(new Action.SetAside(address(), place().dataDirectory(), cluster.fileSuffix() + KeptCopies.LONE));
        actions.add(new Action.PutBack(address(), place().dataDirectory(), copySuffix()));
        return new Undo.By(
                words, actions, new HostCheck.NothingAside(address(), place().dataDirectory(), copySuffix()));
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

    private Launcher place() {
        return chosen.place();
    }

    private Address address() {
        return place().address();
    }
}
