package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.PlannedDeletion;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.MemberAgreement;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What somebody must know about a snapshot before it is restored, by a plan or by hand.
///
/// - `moment`: set if the data comes from the change log
record SnapshotWarnings(Snapshot snapshot, ClusterState seen, Optional<RestoredMoment> moment) {
    private static final Remark LOSS_STAYS_OPEN = Remark.of(
            Remark.Kind.LOSS_STAYS_OPEN,
            "As far as I can tell, this does not bring back the data that the cluster has lost. I will report that"
                    + " loss until the data is restored, or until "
                    + BotCommand.ACCEPT_DATA_LOSS + " is approved.");

    static final Remark LESSER_COPY = Remark.of(
            Remark.Kind.LESSER_COPY,
            "Another copy has more data than this plan keeps. I will report the missing writes as lost until they are"
                    + " back, or until " + BotCommand.ACCEPT_DATA_LOSS + " is approved.");

    Remarks remarks() {
        var doubts = new Remarks.Builder();
        snapshot.proof()
                .filter(proof -> proof.kind() == Proof.Kind.DAMAGED)
                .ifPresent(proof -> doubts.add(
                        Remark.Kind.DATA_RISK, "A restore test found this snapshot damaged: " + proof.detail() + "."));
        if (snapshot.isOfAnotherTool()) {
            doubts.add(
                    Remark.Kind.DATA_RISK,
                    "Another tool made this snapshot, so I cannot tell whether it belongs to " + seen.name()
                            + ". I took its age from the file's timestamp, so the data may be older.");
        }
        if (snapshot.provenance().maker() == Provenance.Maker.FETCH) {
            doubts.add("I fetched this snapshot from " + snapshot.copy().orElse("the off-site copy") + ".");
        }
        var catalog = SnapshotCatalog.of(seen);
        warnOfSnapshotData(catalog).forEach(words -> doubts.add(Remark.Kind.DATA_RISK, words));
        doubts.addAll(compareWithOthers(catalog));
        var loss = KeyLoss.in(seen);
        warnOfDeletion(loss).ifPresent(words -> doubts.add(Remark.Kind.DATA_RISK, words));
        warnOfUndoneRuns().ifPresent(words -> doubts.add(Remark.Kind.DATA_RISK, words));
        if (moment.isEmpty()) {
            suggestChangeLog().ifPresent(words -> doubts.add(Remark.Kind.DATA_RISK, words));
        }
        doubts.addAll(warnOfAlternatives(catalog, loss));
        if (seen.lineage()
                .continuity()
                .openBreak()
                .filter(open -> !bringsBack(open))
                .isPresent()) {
            doubts.add(LOSS_STAYS_OPEN);
        } else if (passesOverBetterCopy()) {
            doubts.add(LESSER_COPY);
        }
        snapshot.describeUsers().ifPresent(words -> doubts.add(Remark.Kind.WARNING, words));
        return doubts.build();
    }

    /// A restore raises the revision, so its own result is no proof that to repeat it loses anything.
    private boolean passesOverBetterCopy() {
        var lineage = seen.lineage();
        var isRepeated = lineage.continuity().openBreak().isEmpty()
                && lineage.snapshots().restored().equals(Optional.of(snapshot.fileName()))
                && lineage.reached() <= lineage.snapshots().restoredRevision()
                && SnapshotCatalog.of(seen)
                        .undamaged()
                        .allMatch(one -> one.revision() <= lineage.snapshots().restoredRevision());
        return !isRepeated
                && moment.stream().allMatch(known -> known.revision().isPresent())
                && Survey.of(seen).hasBetterCopyThan(restoredData());
    }

    /// A file that cannot be placed, such as another tool's, must be older than the loss or go beyond the present data.
    private boolean bringsBack(HistoryBreak open) {
        var present = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? health.revision()
                : open.found().revision();
        return switch (restoredData().timeline()) {
            case LOST -> true;
            case CURRENT -> false;
            case UNKNOWN ->
                restoredRevision() > Math.max(1, open.fork().lastShared())
                        && (Survey.of(seen).listRestoresOfLostData().stream()
                                        .anyMatch(reach -> reach.snapshot().equals(snapshot))
                                || !snapshot.at().isAfter(open.fork().notBefore())
                                || restoredRevision() > present
                                || findSpan()
                                        .filter(span -> span.first()
                                                .at()
                                                .isBefore(open.fork().notBefore()))
                                        .isPresent());
        };
    }

    Copy restoredData() {
        return new RestoreReach(snapshot, restoredRevision(), Optional.empty(), BotCommand.restore(snapshot), false)
                .toCopy(seen.lineage());
    }

    private long restoredRevision() {
        return moment.flatMap(RestoredMoment::revision).orElse(snapshot.revision());
    }

    private Optional<ChangeLogState.Span> findSpan() {
        return moment.isPresent()
                ? moment.get().span()
                : seen.schedule().changeLog().findSpanOf(snapshot);
    }

    private Optional<String> warnOfDeletion(Optional<KeyLoss> loss) {
        if (moment.isEmpty()) {
            return loss.filter(lost -> lost.isBefore(snapshot))
                    .map(lost -> "This snapshot was saved after the keys were deleted, so it does not bring them back."
                            + RestoreReach.before(lost)
                                    .map(earlier -> " " + earlier.command()
                                            + (lost.likelyHasLostKeys(earlier)
                                                    ? " brings them back."
                                                    : " may bring them back."))
                                    .orElse(""));
        }
        var point = new RestorePoint.AtRevision(restoredRevision());
        return findSpan()
                .flatMap(span -> loss.filter(lost -> lost.health().id().equals(span.cluster()))
                        .flatMap(RestoreReach::before)
                        .or(() -> Optional.of(RestoreReach.of(span.findBase(point), seen))))
                .filter(earlier -> earlier.endsAtDeletion() && earlier.revision() < point.revision())
                .map(earlier -> "Many keys were deleted after revision " + earlier.revision()
                        + ", and this restore includes that deletion. " + earlier.restoreKeys()
                        + " brings them back afterwards. "
                        + earlier.command() + " goes back before it, and loses all later writes.");
    }

    private Optional<String> warnOfUndoneRuns() {
        var lineage = seen.lineage();
        var keys = lineage.snapshots().plannedDeletions().stream()
                .filter(one -> one.removesKeysOf(
                        restoredRevision(), snapshot.provenance().cluster(), lineage))
                .mapToLong(PlannedDeletion::keys)
                .sum();
        return keys == 0
                ? Optional.empty()
                : Optional.of("This restore brings back up to " + Amounts.count(keys, "key")
                        + " that an approved plan deleted later. `history` lists the plans.");
    }

    private Optional<String> suggestChangeLog() {
        var reach = RestoreReach.of(snapshot, seen);
        return reach.usesLog()
                ? Optional.of("My change log goes on after this snapshot, up to " + reach.describe() + ". "
                        + reach.command() + " loses fewer writes.")
                : Optional.empty();
    }

    /// Whether the replay has all that this snapshot has, because it began there and ends before any loss.
    private boolean isReplayedBeyond(Snapshot older) {
        return moment.isPresent()
                && isOfSameSpan(older)
                && older.revision() <= restoredRevision()
                && restoredRevision() <= RestoreReach.of(older, seen).revision();
    }

    private boolean isOfSameSpan(Snapshot one) {
        return findSpan().isPresent()
                && seen.schedule().changeLog().findSpanOf(one).equals(findSpan());
    }

    private List<String> warnOfSnapshotData(SnapshotCatalog catalog) {
        var doubts = new ArrayList<String>();
        var isSafetyCopy = snapshot.provenance().purpose() == Provenance.Purpose.BEFORE_RESTORE;
        if (catalog.wasReplacedByRestore(snapshot)) {
            doubts.add("This snapshot holds the data that an earlier restore has replaced."
                    + (isSafetyCopy ? " I saved it right before that restore." : ""));
        } else if (isSafetyCopy) {
            doubts.add("I saved this snapshot right before a restore. It holds the data that the restore was meant"
                    + " to replace.");
        }
        if (catalog.isOfAnotherCluster(snapshot)) {
            doubts.add("This snapshot may belong to another cluster. It has the cluster id "
                    + snapshot.provenance().cluster().orElseThrow() + ", and I know " + seen.name() + " as "
                    + seen.lineage().words() + ".");
        }
        var agreement = snapshot.provenance().agreement();
        if (agreement.filter(MemberAgreement::isDisputed).isPresent()) {
            doubts.add("The members had different data when this snapshot was saved, and no majority had the data"
                    + " that is in it."
                    + catalog.lastMajorityAgreed()
                            .map(one -> " The last snapshot that a majority agreed on is `" + one.fileName() + "` "
                                    + describeAgeAndKeys(one) + ".")
                            .orElse(""));
        }
        return doubts;
    }

    private Remarks compareWithOthers(SnapshotCatalog catalog) {
        var doubts = new Remarks.Builder();
        var losses = catalog.listPreLossSnapshots(snapshot).stream()
                .filter(one -> !isReplayedBeyond(one))
                .toList();
        losses.forEach(one -> doubts.add(
                Remark.Kind.DATA_RISK,
                "This snapshot may lack data that is in the older snapshot `" + one.fileName() + "` "
                        + describeAgeAndKeys(one) + ". After the older one was saved, "
                        + one.provenance().held().orElseThrow() + "."));
        catalog.findWithMoreKeys(snapshot).filter(one -> !losses.contains(one)).ifPresent(one -> {
            var isHalved =
                    one.keyCount().orElseThrow().isHalvedAt(snapshot.keyCount().orElseThrow());
            doubts.add(
                    isHalved ? Remark.Kind.DATA_RISK : Remark.Kind.NOTE,
                    "The older snapshot `" + one.fileName() + "` has more keys " + describeAgeAndKeys(one) + ".");
        });
        catalog.newerThan(snapshot).stream()
                .filter(one -> moment.isEmpty() && !one.isReplayed())
                .findFirst()
                .ifPresent(newest -> catalog.findFlaw(newest)
                        .map(SnapshotCatalog.Flaw::clause)
                        .or(() -> catalog.findBeforeLoss(newest).map(_ -> "it is from after a loss of data"))
                        .ifPresent(why -> doubts.add(
                                catalog.isOfAnotherCluster(newest) ? Remark.Kind.DATA_RISK : Remark.Kind.NOTE,
                                "The newest snapshot is `" + newest.fileName() + "` " + describeAgeAndKeys(newest)
                                        + ", but " + why + ".")));
        return doubts.build();
    }

    /// Whether this copy lacks the snapshot's keys: it is from after their deletion, and they have not come back.
    boolean isFromAfterKeyLoss(Copy copy) {
        var catalog = SnapshotCatalog.of(seen);
        return snapshot.provenance()
                .keysLost()
                .filter(lost -> lost.revision() <= copy.extent().revision()
                        && copy.cluster().equals(snapshot.provenance().cluster()))
                .flatMap(_ -> catalog.undamaged().findFirst())
                .flatMap(catalog::findBeforeLoss)
                .isPresent();
    }

    private String describeAgeAndKeys(Snapshot one) {
        return "(" + one.describeAge(seen.at()) + describeKeyCount(one) + ")";
    }

    static String describeKeyCount(Snapshot one) {
        return one.keyCount().map(count -> ", " + count.describe()).orElse("");
    }

    /// Leaves out what has a higher revision and is no better choice: the snapshots from after a loss, those with
    /// a flaw, and the last observation of a cluster that still has all of it. What the change log has is told
    /// already.
    private Remarks warnOfAlternatives(SnapshotCatalog catalog, Optional<KeyLoss> loss) {
        var before = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? new Copies(seen, health).lost()
                : seen.before();
        var sighting = before.filter(then -> !isFromAfterKeyLoss(Copy.of(then, seen.lineage()))
                && findSpan()
                        .filter(span -> span.cluster().equals(then.cluster())
                                && span.last().revision() >= then.revision())
                        .isEmpty());
        var afterLoss = Survey.chooseRestore(seen)
                .map(choice -> choice.best().snapshot())
                .filter(best -> best.provenance().history().precedesBreak())
                .map(catalog::newerThan)
                .orElse(List.of());
        return new NewerCopyWarnings(seen, restoredData())
                .list(
                        one -> catalog.findFlaw(one).isEmpty()
                                && !isOfSameSpan(one)
                                && !afterLoss.contains(one)
                                && loss.filter(lost -> lost.isBefore(one)).isEmpty(),
                        sighting);
    }
}
