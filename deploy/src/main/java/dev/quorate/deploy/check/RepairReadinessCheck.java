package dev.quorate.deploy.check;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.planning.RepairPreflight;
import dev.quorate.core.planning.RepairPreflight.Repair;
import dev.quorate.core.planning.RepairPreflight.ScenarioResult;
import dev.quorate.core.remedy.BotCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Reports the preflight checks, one line for each repair. A repair that Quorate is configured to do and could not
/// finish is a failure. One that this set-up leaves to people, or that could not be tried in full, is a warning.
record RepairReadinessCheck(ClusterState seen) {
    List<CheckLine> toLines(RepairPreflight.Result result) {
        return switch (result) {
            case RepairPreflight.ManagedElsewhere(var manager) ->
                List.of(CheckLine.warn(
                        withPrefix("the repairs were not checked, because " + manager.word() + " manages the members"),
                        "practice the repairs in the manual of " + manager.word()));
            case RepairPreflight.NoLogin _ ->
                List.of(CheckLine.warn(
                        withPrefix(
                                "the repairs were not checked, because the cluster has no `ssh`; for a repair I print"
                                        + " commands that you run"),
                        "to let me run them, use `quorate init --add-ssh`"));
            case RepairPreflight.BotTooSlow _ ->
                List.of(CheckLine.warn(
                        withPrefix("the repairs were not checked, because my own machine is too slow"),
                        SlowBotDetector.CURE));
            case RepairPreflight.NoQuorum _ ->
                List.of(CheckLine.warn(
                        withPrefix("the repairs were not checked, because the members cannot be listed"),
                        "run `quorate health " + seen.name() + "`"));
            case RepairPreflight.Refused(var refusal) ->
                List.of(CheckLine.fail(withPrefix("every plan would be refused. " + refusal.why()), refusal.instead()));
            case RepairPreflight.Checked checked ->
                KubernetesAccessDetector.isStatefulSet(seen)
                        ? new PodRepairLines(seen).describe(checked)
                        : describeRepairs(checked);
        };
    }

    private List<CheckLine> describeRepairs(RepairPreflight.Checked checked) {
        var lines = new ArrayList<CheckLine>();
        var voters = checked.health().voters().size();
        for (var repair : Repair.values()) {
            var cases = checked.cases().stream()
                    .filter(one -> one.repair() == repair)
                    .toList();
            if (!cases.isEmpty()) {
                lines.add(describeRepair(repair, cases));
            } else if (repair == Repair.REPLACE) {
                lines.add(CheckLine.warn(
                        withPrefix("`replace member` needs at least three members; with " + voters
                                + ", one failure stops the cluster"),
                        "add members; until then only `recover cluster` and `restore cluster` can repair it"));
            }
        }
        if (checked.health().healthyVoters().size() < voters) {
            lines.add(CheckLine.warn(
                    withPrefix("the preflight checks are not complete while a member is down"),
                    "run `quorate health " + seen.name() + "`"));
        }
        return lines;
    }

    private CheckLine describeRepair(Repair repair, List<ScenarioResult> cases) {
        var all = ScenarioResult.combine(cases);
        if (!all.isReady()) {
            var failing =
                    cases.stream().filter(one -> !one.readiness().isReady()).toList();
            return CheckLine.fail(
                    withPrefix(describeOutcome(repair, "not work", failing) + ". " + all.causes()), all.cures());
        }
        if (repair == Repair.RESTORE
                && SnapshotCatalog.of(seen).latestToRestore().isEmpty()) {
            return CheckLine.warn(
                    withPrefix("`restore cluster` has no snapshot to restore"
                            + (all.verdict() instanceof Verdict.Holds ? "; the hosts are ready for one" : "")),
                    "say " + BotCommand.SAVE_SNAPSHOT + " in a room of " + seen.name());
        }
        if (!(all.verdict() instanceof Verdict.Unchecked(var why))) {
            return CheckLine.ok(withPrefix(describeOutcome(repair, "work", cases)));
        }
        var what = withPrefix(describeOutcome(repair, "probably work", cases) + ". " + why);
        return all.untried().isEmpty() ? CheckLine.ok(what) : CheckLine.warn(what, "check that by hand");
    }

    private String describeOutcome(Repair repair, String work, List<ScenarioResult> cases) {
        var hosts = cases.stream().flatMap(one -> one.host().stream()).sorted().collect(Collectors.joining(", "));
        var snapshot = SnapshotCatalog.of(seen).latestToRestore().map(newest -> " from " + newest.fileName());
        return switch (repair) {
            case REPLACE -> "`replace member` would " + work + " for " + hosts;
            case RECOVER -> "`recover cluster` would " + work + " from " + hosts;
            case RESTORE -> "`restore cluster` would " + work + snapshot.orElse("");
            case RESTART -> "`restart members` would " + work;
        };
    }

    private String withPrefix(String words) {
        return "preflight of " + seen.name() + ": " + words;
    }
}
