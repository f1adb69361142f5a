package dev.quorate.runbooks.care;

import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.members.MemberDatabase;
import dev.quorate.core.cluster.keys.Usage;
import dev.quorate.core.detect.data.CompactionAdvice;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.SpaceCheck;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.guards.RootCauseGuards;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The plan of `free space` for one observation.
final class FreeSpacePlanner {
    /// A database that still fills this much of its quota raises the alarm again at once.
    private static final int FULL_PERCENT = 97;

    private final PlanContext now;
    private final ClusterHealth.Clear health;
    private final RefusalFactory refusals;
    private final List<MemberDatabase> voters;
    private final Optional<Usage.Read> usage;

    /// Kubernetes compacts to a revision that its own caches have passed. But it first writes that revision down, so
    /// under NOSPACE it cannot.
    private final boolean willCompact;

    /// A mass deletion that nobody has confirmed, and whose keys the compaction removes from etcd's history.
    private final Optional<KeyLoss> deletedKeys;

    FreeSpacePlanner(PlanContext now) {
        this.now = now;
        health = now.health();
        refusals = new RefusalFactory(
                "I did not plan to free space in " + now.ask().cluster() + ".");
        voters = MemberDatabase.ofVoters(now.seen(), health);
        usage = voters.stream()
                .flatMap(one -> one.usage().stream())
                .flatMap(found -> found instanceof Usage.Read read ? Stream.of(read) : Stream.empty())
                .findFirst();
        willCompact = health.isFull()
                || (isWithoutKubernetes()
                        && usage.filter(read -> read.historyBytes() == 0).isEmpty());
        deletedKeys = willCompact ? KeyLoss.in(now.seen()).filter(KeyLoss::isInHistory) : Optional.empty();
    }

    private boolean isWithoutKubernetes() {
        return MemberDatabase.servesKubernetes(now.seen()).equals(Optional.of(false));
    }

    Planned plan() {
        var isKnown = !willCompact || usage.isPresent();
        var worthIt = voters.stream()
                .filter(one ->
                        (health.isFull() ? !one.hasRoom() : !isKnown) || one.isWorthShrinkingTo(bytesToCopy(one)))
                .toList();
        var schedule = isKnown
                ? DefragmentSchedule.of(now, worthIt, this::bytesToCopy)
                : DefragmentSchedule.withUpperBounds(now, worthIt);
        var refusal = refuseIfKeysFillQuota()
                .or(this::refuseFullLearner)
                .or(() -> schedule.isEmpty() && !health.isFull()
                        ? Optional.of(refuseTooLittleGain())
                        : schedule.findRefusal(refusals));
        var title = "free space in " + now.ask().cluster();
        return refusal.isPresent()
                ? refusal.get()
                : now.planWithoutComparison(title, List.of(), remarks(schedule), steps(schedule));
    }

    /// The bytes that this member will have to copy.
    private long bytesToCopy(MemberDatabase one) {
        return usage.filter(_ -> willCompact)
                .map(read -> Math.min(one.usedBytes(), read.leastBytes()))
                .orElse(one.usedBytes());
    }

    /// Refuses if live keys alone fill the quota: a compaction would drop the history and not end the alarm.
    private Optional<Refusal> refuseIfKeysFillQuota() {
        if (usage.isEmpty() || !health.isFull()) {
            return Optional.empty();
        }
        var live = usage.get().leastBytes();
        return voters.stream()
                .filter(one -> one.fills(live, FULL_PERCENT))
                .findFirst()
                .map(one -> refusals.refuse(
                        RefusalCode.HOST_NOT_READY,
                        "Live keys take " + Amounts.bytes(live) + ", and the quota of " + one.where() + " is "
                                + Amounts.bytes(one.quota().orElseThrow()) + ". A compaction cannot free that space.",
                        health.blocksRestarts()
                                ? RootCauseGuards.adviseOnBlockedRestart(health)
                                        .withCaution("etcd still lets you delete keys, and `space` shows the largest"
                                                + " prefixes.")
                                : Remedy.beforeAskingAgain("Raise " + CompactionAdvice.locateQuotaSetting(now.seen())
                                        + " on every member, and restart one after the other. Or delete keys, which"
                                        + " etcd still allows: `space` shows the largest prefixes.")));
    }

    /// Any member whose file is full raises the alarm at the next write.
    private Optional<Refusal> refuseFullLearner() {
        return health.learners().stream()
                .flatMap(learner -> MemberDatabase.of(now.seen(), learner).stream())
                .filter(one -> health.isFull() && one.fills(one.fileBytes(), FULL_PERCENT))
                .findFirst()
                .map(one -> refusals.refuse(
                        RefusalCode.WRONG_MEMBER_ROLE,
                        "The database of the learner " + one.where() + " is full too, and etcd defragments only voters."
                                + " It would raise the alarm again.",
                        Remedy.ofCommand(
                                        "Remove the learner. You can add it again afterwards.",
                                        BotCommand.remove(one.member().address()))
                                .thenCommand("Then free the space.", BotCommand.FREE_SPACE)));
    }

    private Refusal refuseTooLittleGain() {
        var fullest = voters.stream()
                .max(Comparator.comparingLong(MemberDatabase::fileBytes))
                .orElseThrow();
        return refusals.refuse(
                RefusalCode.NOTHING_TO_DO,
                "It would free only " + Amounts.bytes(fullest.fileBytes() - bytesToCopy(fullest)) + " of "
                        + Amounts.bytes(fullest.fileBytes()) + ", and no alarm is raised."
                        + explainNoCompaction().map(" "::concat).orElse(""),
                Remedy.ofCommand("See what fills the database.", BotCommand.SPACE));
    }

    private Optional<String> explainNoCompaction() {
        return willCompact || isWithoutKubernetes()
                ? Optional.empty()
                : Optional.of(
                        MemberDatabase.servesKubernetes(now.seen()).isPresent()
                                ? "I do not compact, because Kubernetes does that itself."
                                : "I do not compact, because I could not tell whether Kubernetes does that here.");
    }

    private Remarks remarks(DefragmentSchedule schedule) {
        var remarks = new Remarks.Builder();
        if (schedule.isEmpty()) {
            remarks.add(
                    Remark.Kind.CAUSE,
                    "The alarm NOSPACE is still raised, so etcd refuses writes. The members that are up have room"
                            + " below their quota.");
        } else {
            remarks.addAll(shrinkRemarks(schedule));
        }
        health.voters().stream()
                .filter(member -> !health.healthy(member) && health.isFull())
                .forEach(down -> remarks.add(
                        Remark.Kind.AFTERWARDS,
                        down.where() + " keeps its full database. When it is"
                                + " back, it can raise the alarm again. Then ask " + BotCommand.FREE_SPACE
                                + " once more."));
        remarks.add(Remark.Kind.REMINDER, CompactionAdvice.describe(now.seen()));
        return remarks.build();
    }

    private Remarks shrinkRemarks(DefragmentSchedule schedule) {
        var remarks = new Remarks.Builder();
        if (health.isFull()) {
            remarks.add(Remark.Kind.CAUSE, "A database has reached its quota (alarm NOSPACE), so etcd refuses writes.");
        }
        if (willCompact) {
            deletedKeys.ifPresent(loss -> {
                remarks.add(warnOfDeletedKeys(loss));
                remarks.add(Remark.Kind.SAVES_FIRST, "I save a snapshot first, which keeps etcd's history.");
                remarks.add(
                        Remark.Kind.REMINDER,
                        "If the deletion was a mistake and this plan has saved a snapshot, `restore keys * from "
                                + loss.before().revision() + "` reads the keys from it.");
            });
            remarks.add(
                    Remark.Kind.DATA_RISK,
                    "Every key keeps its current value, but the history before revision " + health.revision()
                            + " is deleted. A client that watches or reads from an older revision has to start"
                            + " over."
                            + (MemberDatabase.servesKubernetes(now.seen()).orElse(false)
                                    ? " Kubernetes cannot compact by itself while the alarm is raised."
                                            + " Its API servers will reload their caches."
                                    : ""));
        }
        explainNoCompaction().ifPresent(remarks::add);
        remarks.addAll(schedule.remarks());
        remarks.addAll(schedule.explainSkippedMembers());
        return remarks.build();
    }

    /// No refusal, because deleting keys and then compacting is how a full database is emptied.
    private static Remark warnOfDeletedKeys(KeyLoss loss) {
        return Remark.of(
                Remark.Kind.DELETED_KEYS,
                "This plan removes "
                        + (loss.before().keys() - loss.history().now().keys())
                        + " deleted keys from etcd's history. They were deleted after revision "
                        + loss.before().revision() + ", and only a snapshot or a change log has them afterwards."
                        + " If the deletion was a mistake, deny this plan and ask " + BotCommand.DIAGNOSE + ".");
    }

    private List<Step> steps(DefragmentSchedule schedule) {
        var steps = new ArrayList<Step>();
        if (deletedKeys.isPresent() && !schedule.isEmpty()) {
            steps.add(now.snapshotStep());
        }
        if (willCompact) {
            var members = schedule.members();
            members.forEach(one -> steps.add(compactStep(one, one.equals(members.getFirst()))));
        }
        steps.addAll(schedule.steps());
        steps.add(new Step(
                "Disarm the alarm NOSPACE" + (health.isFull() ? "" : " if it is raised"),
                Risk.CHANGING,
                now.ask().cluster().value(),
                new SpaceCheck.BelowQuota(),
                new Action.DisarmNoSpace(),
                new SpaceCheck.Disarmed(),
                new Undo.NotNeeded(),
                30));
        steps.add(VerifySteps.waitUntil(
                now.ask(), "Verify that a write succeeds", new SpaceCheck.TakesWrites(voters.size()), 60));
        return steps;
    }

    /// The first call compacts all members. Each works at its own pace, and a defragmentation would copy whatever it
    /// has not removed yet. So the others are asked too.
    private Step compactStep(MemberDatabase one, boolean isFirst) {
        return new Step(
                isFirst ? "Compact to revision " + health.revision() : "Wait until " + one.where() + " has compacted",
                isFirst ? Risk.DESTRUCTIVE : Risk.CHANGING,
                one.where(),
                new ClusterCheck.HealthyVoters(voters.size()),
                new Action.Compact(one.endpoint(), health.revision()),
                new SpaceCheck.Compacted(one.member().id(), health.revision()),
                isFirst ? new Undo.Impossible("the compacted history is deleted for good") : new Undo.NotNeeded(),
                1800);
    }
}
