package dev.quorate.deploy.check;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodStorage;
import dev.quorate.core.detect.pod.NewStatefulSet;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PreStopHook;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.planning.RepairPreflight;
import dev.quorate.core.planning.RepairPreflight.Repair;
import dev.quorate.core.planning.RepairPreflight.ScenarioResult;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/// Says which repairs of a StatefulSet would work, with one line for each obstacle. A bot without the Role for repairs
/// is no warning, because that is the operator's choice. Pure.
record PodRepairLines(ClusterState seen) {
    private static final String APPLY_ROLE = "apply " + PodRepairFacts.ROLE_FILE;

    List<CheckLine> describe(RepairPreflight.Checked checked) {
        var pods = ObservedPod.all(seen).toList();
        if (pods.isEmpty() || pods.size() < seen.hosts().size()) {
            return List.of(warn(
                    "the repairs were not checked, because I cannot read every pod",
                    "run `quorate diagnose " + seen.name() + "`"));
        }
        if (pods.getFirst().leaveToOperator().isPresent()) {
            return List.of(
                    warn("I repair nothing, because an operator manages the pods", "read the operator's manual"));
        }
        var lines = new ArrayList<>(describeRights(pods));
        for (var repair : Repair.values()) {
            describeIfPossible(repair, checked.cases()).ifPresent(lines::add);
        }
        lines.addAll(describeObstacles(checked.cases()));
        if (checked.health().voters().size() < 3) {
            lines.add(warn(
                    "`replace member` needs at least three members",
                    new NewStatefulSet(seen).adviseGrowth().words()));
        }
        if (!checked.health().downVoters().isEmpty()) {
            lines.add(warn(
                    "the preflight checks are not complete while a member is down",
                    "run `quorate health " + seen.name() + "`"));
        }

        return lines;
    }

    /// Says what a further right would add.
    private List<CheckLine> describeRights(List<ObservedPod> pods) {
        var lines = new ArrayList<CheckLine>();
        var barred = pods.stream()
                .filter(pod -> !pod.mayBeChanged())
                .map(ObservedPod::name)
                .toList();
        if (barred.size() == pods.size()) {
            lines.add(ok(
                    "repairs are not allowed, so I print kubectl commands that you run; to allow them, " + APPLY_ROLE));
        } else if (!barred.isEmpty()) {
            lines.add(warn(
                    "repairs are allowed, but not for " + Amounts.list(barred),
                    "add the missing pods to the Role in " + PodRepairFacts.ROLE_FILE));
        }
        if (pods.stream().anyMatch(pod -> pod.facts().storage() == PodStorage.UNCHECKED_CLAIM)) {
            lines.add(warn(
                    "I may not read the PersistentVolumes, so I cannot tell whether the data follows its pod",
                    "apply the ClusterRole that `quorate init` writes with my Role"));
        }
        if (!listUnreadConfigMaps().isEmpty()) {
            lines.add(warn(
                    "I may not read the ConfigMap " + Amounts.list(listUnreadConfigMaps())
                            + ", so I do not know the settings that etcd takes from there",
                    "add `get` on that ConfigMap to my Role, as in the one that `quorate init` writes"));
        }
        return lines;
    }

    private Optional<CheckLine> describeIfPossible(Repair repair, List<ScenarioResult> all) {
        var ready = all.stream()
                .filter(one -> one.repair() == repair && one.readiness().isReady())
                .toList();
        if (ready.isEmpty()) {
            return Optional.empty();
        }
        var scope = listPods(repair, ready)
                + describeMissingRole(repair)
                + (repair == Repair.RESTORE
                                && SnapshotCatalog.of(seen).latestToRestore().isEmpty()
                        ? ". There is no snapshot yet"
                        : "");
        if (ScenarioResult.combine(ready).verdict() instanceof Verdict.Unchecked(var why)) {
            return Optional.of(ok(name(repair) + " would probably work" + scope + ". " + why));
        }
        return Optional.of(ok(name(repair) + " would work" + scope));
    }

    private String describeMissingRole(Repair repair) {
        if (hasRole()) {
            return "";
        }
        var hasUnreadHook =
                repair != Repair.REPLACE && ObservedPod.all(seen).anyMatch(pod -> new PreStopHook(pod).isUnread());
        return " with that Role"
                + (hasUnreadHook
                        ? ", if the preStop hook removes no member. I can read the hook only with the Role"
                        : "");
    }

    /// An obstacle fails the check only if the bot has all rights, and so is meant to repair. The incurable
    /// ones come first.
    private List<CheckLine> describeObstacles(List<ScenarioResult> all) {
        var level = hasRole() && listUnreadConfigMaps().isEmpty() ? CheckLine.Level.FAIL : CheckLine.Level.WARN;
        var cures = new LinkedHashMap<String, String>();
        ScenarioResult.combine(all).obstacles().stream()
                .sorted(Comparator.comparing(found -> !found.cure().isEmpty()))
                .forEach(found -> cures.putIfAbsent(found.cause(), found.cure()));
        var lines = new ArrayList<CheckLine>();
        cures.forEach((cause, cure) -> {
            var blocked = all.stream()
                    .filter(one -> one.readiness().obstacles().stream()
                            .anyMatch(found -> found.cause().equals(cause)))
                    .map(one -> name(one.repair()))
                    .distinct()
                    .toList();
            lines.add(new CheckLine(
                    level,
                    withPrefix(Amounts.list(blocked) + " would not work. " + cause),
                    cure.lines()
                            .findFirst()
                            .orElse("only a new StatefulSet cures that"
                                    + (lines.isEmpty()
                                            ? ". "
                                                    + new NewStatefulSet(seen)
                                                            .advise()
                                                            .words()
                                            : "")),
                    List.of(),
                    cure.lines().skip(1).toList()));
        });
        return lines;
    }

    private boolean hasRole() {
        return ObservedPod.all(seen).allMatch(ObservedPod::mayBeChanged);
    }

    private List<String> listUnreadConfigMaps() {
        return ObservedPod.all(seen)
                .flatMap(pod -> pod.facts().unreadConfigMaps().stream())
                .distinct()
                .toList();
    }

    private static String name(Repair repair) {
        return switch (repair) {
            case REPLACE -> "`replace member`";
            case RECOVER -> "`recover cluster`";
            case RESTORE -> "`restore cluster`";
            case RESTART -> "`restart members`";
        };
    }

    private static String listPods(Repair repair, List<ScenarioResult> cases) {
        var hosts = cases.stream().flatMap(one -> one.host().stream()).sorted().toList();
        return hosts.isEmpty() ? "" : (repair == Repair.RECOVER ? " from " : " for ") + String.join(", ", hosts);
    }

    private CheckLine ok(String what) {
        return CheckLine.ok(withPrefix(what));
    }

    private CheckLine warn(String what, String instead) {
        return CheckLine.warn(withPrefix(what), instead);
    }

    private String withPrefix(String words) {
        return "preflight of " + seen.name() + ": " + words;
    }
}
