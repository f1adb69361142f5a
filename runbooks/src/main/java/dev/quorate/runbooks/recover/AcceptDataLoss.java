package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.facts.ClientRestarts;
import dev.quorate.core.detect.survey.Candidate;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RecoveryCheck;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import dev.quorate.runbooks.steps.RefusalFactory;
import java.util.List;
import java.util.Set;

/// Ends a loss without a repair: a break in the cluster's history, or else its mass deletions. It changes nothing in
/// etcd or on a host: the approved run in the audit record is what ends the loss.
public final class AcceptDataLoss extends BuiltInRunbook {
    private static final String CHANGES_NOTHING =
            "This plan changes nothing in etcd, and deletes no snapshot and no backup.";
    private static final Remark SAVE_KEPT_DATA = Remark.of(
            Remark.Kind.REMINDER,
            "Ask " + BotCommand.SAVE_SNAPSHOT + ", so that `latest` is a snapshot of the data that you kept.");

    public AcceptDataLoss() {
        super("accept-data-loss", "accept data loss", "go on without the lost data");
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.DATABASES, Detail.KEY_HISTORY);
    }

    @Override
    public boolean touchesMembers() {
        return false;
    }

    @Override
    public boolean adoptsClusterId() {
        return true;
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        var refusals = new RefusalFactory("I did not plan to accept a loss of data in " + ask.cluster() + ".");
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return refusals.refuseUnclearCluster(seen);
        }
        var open = seen.lineage().continuity().openBreak();
        var deletions = KeyLoss.listIn(seen);
        if (open.isEmpty() && deletions.isEmpty()) {
            return refusals.refuse(
                    RefusalCode.NOTHING_TO_DO,
                    "I know of no lost data and no mass deletion.",
                    Remedy.unlessDiagnosed("If you miss keys, `changes` lists the deletions that I can see."));
        }
        if (DataComparison.of(seen, health) instanceof DataComparison.Different different) {
            return refusals.refuse(
                    RefusalCode.DATA_DIFFERS,
                    "The members hold different data, so you have to choose a side first: "
                            + different.describeDetails() + ".",
                    different.remedy());
        }
        var step = new Step(
                "Record that the lost data is given up",
                Risk.DESTRUCTIVE,
                ask.cluster().value(),
                open.<Check>map(lost -> new RecoveryCheck.Reached(findLastShared(lost, health)))
                        .orElseGet(Check.Anything::new),
                new Action.Look(),
                open.<Check>map(lost -> new DataCheck.LossAccepted(lost.lost().cluster(), lost.latest()))
                        .orElseGet(() -> acceptDeletions(deletions)),
                new Undo.NotNeeded(),
                30);
        return new Plan(
                "accept data loss in " + ask.cluster(),
                ask,
                health.id(),
                health.versions().stream()
                        .min(Version::compareTo)
                        .map(Version::toString)
                        .orElse(""),
                seen.at(),
                Fingerprint.of(seen),
                Arithmetic.of(health),
                List.of(),
                open.map(lost -> remarks(lost, new Copies(seen, health))).orElseGet(() -> describeDeletions(deletions)),
                List.of(step));
    }

    /// What is known of the deletions up to this revision stays true.
    private static long findLastShared(HistoryBreak open, ClusterHealth.Clear health) {
        var present = Math.min(open.found().revision(), health.revision());
        return Math.min(open.fork().firstLost() - 1, Math.max(open.fork().lastShared(), present));
    }

    private static Check acceptDeletions(List<KeyLoss> losses) {
        var now = losses.getFirst().history().now();
        return new DataCheck.DeletionAccepted(now.revision(), now.keys());
    }

    private static Remarks describeDeletions(List<KeyLoss> losses) {
        var remarks = new Remarks.Builder();
        for (var loss : losses) {
            var cure = loss.restoreKeys()
                    .map(command -> " If that was a mistake, deny this plan and ask " + command + ".");
            remarks.add(Remark.Kind.DATA_RISK, loss.describe() + "." + cure.orElse(""));
        }
        var revision = losses.getFirst().history().now().revision();
        remarks.add(Remark.Kind.REVISIONS, "That covers every deletion up to revision " + revision + ".");
        remarks.add(CHANGES_NOTHING);
        remarks.add(SAVE_KEPT_DATA);
        return remarks.build();
    }

    private static Remarks remarks(HistoryBreak open, Copies copies) {
        var seen = copies.seen();
        var health = copies.cluster();
        var remarks = new Remarks.Builder();
        remarks.add(
                Remark.Kind.REVISIONS,
                "The cluster had revision " + open.lost().revision() + " at "
                        + copies.time(open.lost().at()) + ". It goes on from its present data, at revision "
                        + health.revision() + "."
                        + (open.isRepeated() ? " It lost data again at " + copies.time(open.latest()) + "." : ""));
        if (!health.id().equals(open.lost().cluster())) {
            remarks.add(
                    Remark.Kind.DATA_RISK,
                    "I will work on cluster " + health.id() + " instead of "
                            + open.lost().cluster()
                            + ". If my `endpoints` lead to another cluster by mistake, deny this plan.");
        }
        copies.unique()
                .forEach(host -> remarks.add(
                        Remark.Kind.DATA_RISK,
                        host + " still has data that the cluster lacks. " + BotCommand.DIAGNOSE
                                + " says how to bring it back. Keep etcd stopped there."));
        var unread = health.downVoters().stream()
                .map(Member::address)
                .filter(host -> copies.standing(host) instanceof Copies.Unread
                        || copies.standing(host) instanceof Copies.Unsure)
                .toList();
        if (!unread.isEmpty()) {
            remarks.add(
                    Remark.Kind.DATA_RISK,
                    "The lost data may still be on " + Amounts.list(unread)
                            + ". If etcd starts there with that data, the members can end up with different data.");
        }
        new KeptCopies(seen)
                .findSnapshotOfLostData()
                .ifPresent(snapshot -> remarks.add(
                        Remark.Kind.DATA_RISK,
                        "The snapshot " + snapshot.fileName() + " (revision " + snapshot.revision()
                                + ") has data that the cluster lacks. I will no longer advise restoring it."));
        Survey.of(seen).listRestoresOfLostData().stream()
                .filter(reach ->
                        reach.usesLog() && reach.toCopy(seen.lineage()).timeline() == HistoryBreak.Timeline.LOST)
                .findFirst()
                .ifPresent(reach -> remarks.add(
                        Remark.Kind.DATA_RISK,
                        "My change log has the lost data up to " + reach.describe()
                                + ". I will no longer advise restoring it."));
        for (var directory : Survey.of(seen).listDirectoriesWithLostData()) {
            remarks.add(
                    Remark.Kind.DATA_RISK,
                    directory.describeDirectory()
                            + (directory.history() == Candidate.History.BEFORE_LOSS ? " has" : " may have")
                            + " data that the cluster lacks. I will no longer advise going back to it.");
        }
        remarks.add(CHANGES_NOTHING);
        remarks.add(Remark.Kind.AFTERWARDS, new ClientRestarts(seen.lineage().clients()).advise());
        remarks.add(SAVE_KEPT_DATA);
        return remarks.build();
    }
}
