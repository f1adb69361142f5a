package dev.quorate.runbooks.keys;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.KeyCheck;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.guards.PlanPipeline;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.List;
import java.util.Optional;

/// Plans `restore keys` and `revert keys` from the counts of the keys that were copied for them.
final class KeyPlanner {

    private static final int WAIT_SECONDS = 30;

    private KeyPlanner() {}

    static Planned plan(Ask ask, Phrase phrase, ClusterState seen) {
        var refusals = RefusalFactory.forRequest(ask);
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health && health.isAll(Generation.V2)) {
            return refusals.refuse(
                    RefusalCode.UNSUPPORTED_VERSION,
                    "etcd 2 keeps no history of its keys, and I cannot read its backups.",
                    "Start a backup as a cluster of its own, and copy the keys from there.");
        }
        return PlanPipeline.planWithQuorum(ask, seen, now -> {
            var keys = seen.exam().deletedKeys();
            if (keys.isEmpty()) {
                return refusals.refuse(
                        RefusalCode.CLUSTER_UNREACHABLE, "I could not read its keys.", Remedy.diagnose());
            }
            var remarks = new KeyRemarks(ask, phrase, keys.get(), seen.at());
            var refusal = findRefusal(now, remarks, refusals);
            return refusal.isPresent() ? refusal.get() : plan(now, remarks);
        });
    }

    private static Optional<Refusal> findRefusal(PlanContext now, KeyRemarks remarks, RefusalFactory refusals) {
        var keys = remarks.keys();
        var isStillTerminating = keys.kubernetes()
                .filter(objects -> objects.isWholeNamespace() && objects.withoutNamespace() > 0)
                .isPresent();

        return refusals.refuseIf(
                        keys.copy().keys() == 0,
                        RefusalCode.NOTHING_TO_DO,
                        remarks.explainEmpty(),
                        remarks.adviseIfEmpty())
                .or(() -> refusals.refuseIf(
                        isStillTerminating,
                        RefusalCode.DATA_AT_RISK,
                        keys.pattern()
                                + " is still terminating, or was already gone at that moment. Its objects cannot come"
                                + " back without it.",
                        Remedy.beforeAskingAgain(
                                "If it is gone, name an earlier moment. Otherwise wait; `kubectl describe` shows what"
                                        + " it waits for. " + keepCopy(keys))))
                .or(() -> refusals.refuseIf(
                        !now.health().alarms().isEmpty(),
                        RefusalCode.ALARM_RAISED,
                        "An alarm is raised, so etcd refuses writes. " + keepCopy(keys),
                        Remedy.diagnose()))
                .or(() -> checkQuota(now, keys, refusals));
    }

    private static Optional<Refusal> checkQuota(PlanContext now, DeletedKeys keys, RefusalFactory refusals) {
        if (!(fitQuota(keys).on(now.seen()) instanceof Verdict.Not(var why, _))) {
            return Optional.empty();
        }
        return Optional.of(refusals.refuse(
                RefusalCode.QUOTA_EXCEEDED,
                "etcd could raise the alarm NOSPACE: " + why + ". " + keepCopy(keys),
                Remedy.ofCommand(
                        "Ask for a longer prefix, or make room. First see what fills the database.",
                        BotCommand.SPACE)));
    }

    /// Whatever the person does next may take until the next compaction, or be one.
    private static String keepCopy(DeletedKeys keys) {
        return keys.isOnlyInHistory()
                ? "Ask " + BotCommand.SAVE_SNAPSHOT + " first, because a compaction would destroy the earlier values."
                : "I can still read the earlier values later, in " + keys.origin() + ".";
    }

    private static Check fitQuota(DeletedKeys keys) {
        // etcd stores a revision and some numbers with each key.
        return new KeyCheck.KeysFitQuota(keys.copy().bytes() + 48L * keys.copy().keys());
    }

    private static Plan plan(PlanContext now, KeyRemarks remarks) {
        var ask = now.ask();
        var keys = remarks.keys();
        var write = remarks.replacesKeys() ? toRevertStep(ask, keys) : toRestoreStep(ask, keys);

        return now.planWithoutComparison(
                remarks.title() + " in " + ask.cluster(),
                List.of(),
                remarks.forCard(),
                List.of(VerifySteps.waitUntil(ask, "Check the quota", fitQuota(keys), WAIT_SECONDS), write));
    }

    private static Step toRestoreStep(Ask ask, DeletedKeys keys) {
        var copy = keys.copy();
        return new Step(
                "Write " + Amounts.count(copy.keys(), "key")
                        + Amounts.plural(copy.keys(), ", only if it", ", each only if it") + " is absent",
                Risk.CHANGING,
                ask.cluster().value(),
                new Check.Anything(),
                new Action.RestoreKeys(copy.path(), copy.sha256(), copy.keys()),
                new KeyCheck.KeysWritten(),
                new Undo.By(
                        "delete the keys that this run has written, and that nobody has changed since"
                                + describeLimit(keys),
                        List.of(new Action.RemoveRestoredKeys(copy.path(), copy.sha256())),
                        new KeyCheck.KeysRemoved()),
                WAIT_SECONDS);
    }

    private static String describeLimit(DeletedKeys keys) {
        return keys.kubernetes().isPresent() ? ", but leave the Kubernetes objects that have come back" : "";
    }

    /// It can be undone, but what clients do with the values in between cannot.
    private static Step toRevertStep(Ask ask, DeletedKeys keys) {
        var copy = keys.copy();
        return new Step(
                "Revert " + Amounts.count(copy.keys(), "key")
                        + Amounts.plural(copy.keys(), ", only if it", ", each only if it")
                        + " has not changed after this plan",
                Risk.DESTRUCTIVE,
                ask.cluster().value(),
                new Check.Anything(),
                new Action.RevertKeys(copy.path(), copy.sha256(), copy.keys()),
                new KeyCheck.KeysReverted(),
                new Undo.By(
                        "put back what this run has replaced, for the keys that nobody has changed since"
                                + describeLimit(keys),
                        List.of(new Action.UndoRevertedKeys(copy.path(), copy.sha256())),
                        new KeyCheck.KeysReverted()),
                WAIT_SECONDS);
    }
}
