package dev.quorate.core.question;

import dev.quorate.core.advice.Advisor;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.Launch;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.pods.StatefulSetFacts;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PodRiskDetector;
import dev.quorate.core.detect.pod.PreStopHook;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Report;
import dev.quorate.core.finding.Report.Row;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.remedy.BotCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The part of `setting` about the restart that puts an edit into effect. Under Kubernetes the edit itself restarts
/// etcd, with no plan to guard the quorum, so every warning stands before the edits.
record SettingRollout(ClusterState seen) {
    /// Returns the answer that begins with `opening`, and ends with the next command.
    Report toReport(List<Row> opening, List<Row> edits, Planner planner) {
        var rows = new ArrayList<>(opening);
        var obstacle = findObstacle();
        obstacle.map(why -> "Change nothing yet. " + why)
                .or(() -> findRefusal(planner))
                .map(Row::text)
                .ifPresent(rows::add);
        ObservedPod.all(seen)
                .findFirst()
                .flatMap(pod -> new PreStopHook(pod).findDoubt())
                .ifPresent(doubt -> rows.add(Row.text(doubt + " Check that first.")));
        var automatic = describeRestartOnEdit();
        automatic.map(Row::text).ifPresent(rows::add);
        if (automatic.isPresent() && TrustedMemberList.voterHosts(seen).size() < 3) {
            rows.add(Row.text("With fewer than three members, each restart is an outage."));
        }
        rows.addAll(edits);
        describeOwner().map(Row::text).ifPresent(rows::add);
        if (obstacle.isPresent()) {
            return Reports.endWithCommand(rows, "First see what is wrong:", BotCommand.DIAGNOSE.typed());
        }
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear && clear.isFull()) {
            rows.add(Row.text(
                    "The alarm NOSPACE outlasts the restart. Writes are refused until `free space` disarms it."));
        }
        return automatic.isPresent()
                ? Reports.endWithCommand(
                        rows, "After each edit, check that all members are back:", BotCommand.HEALTH.typed())
                : Reports.endWithCommand(
                        rows, "After the edits, ask me for a rolling restart:", BotCommand.RESTART_MEMBERS.typed());
    }

    /// The members' command lines show that without a login, too.
    boolean isKubeadm() {
        return StaticPod.isOnAnyHost(seen.hosts())
                || Launch.sharedBy(seen.exam().endpoints().values())
                        .map(Launch::kind)
                        .equals(Optional.of(Launch.Kind.KUBEADM));
    }

    private Optional<String> findObstacle() {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)) {
            return Optional.of("I see no quorum in " + seen.name() + ".");
        }
        return clear.voters().stream()
                .filter(member -> !clear.healthy(member))
                .map(member -> member.where() + " is down, and a rolling restart needs all members.")
                .findFirst()
                .or(() -> seen.exam().underWay().map(run -> "Plan " + run.plan() + " has not ended."))
                .or(() -> ObservedPod.all(seen)
                        .flatMap(pod -> findObstacle(pod).stream())
                        .findFirst());
    }

    private static Optional<String> findObstacle(ObservedPod pod) {
        return pod.facts().isReady()
                ? PodRiskDetector.findLossAtRestart(pod).map(Finding::summary)
                : Optional.of(pod.name() + " is not ready, so a rollout would get stuck.");
    }

    /// The command stays, because the edit may be what it lacks. Without a login, its refusal has the steps by hand.
    private Optional<String> findRefusal(Planner planner) {
        if (seen.hosts().stream().allMatch(host -> host.unit().isEmpty())) {
            return Optional.empty();
        }
        return new Advisor(planner, seen)
                .findRefusal(BotCommand.RESTART_MEMBERS)
                .map(refusal -> "I would refuse to restart the members now. " + refusal.why());
    }

    private Optional<String> describeRestartOnEdit() {
        if (isKubeadm()) {
            return Optional.of(
                    "Saving the manifest restarts etcd at once, so edit one host at a time. Leave no copy in its"
                            + " folder.");
        }
        // An edit of a ConfigMap restarts nothing.
        return ObservedPod.all(seen)
                .filter(pod ->
                        pod.facts().template().setting("ETCD_CONFIG_FILE").isEmpty())
                .findFirst()
                .flatMap(pod -> pod.facts().set().partition())
                .map(lowest -> "The edit makes Kubernetes restart the pods, one at a time"
                        + (lowest > 0 ? ", but none below the partition " + lowest + "." : "."));
    }

    private Optional<String> describeOwner() {
        if (isKubeadm()) {
            return Optional.of("Set it in kubeadm's `etcd.local.extraArgs` too, or an upgrade undoes it.");
        }
        return findStatefulSet()
                .map(set -> set.owner()
                        .map(owner -> "Make that change in " + owner + ", which overwrites the StatefulSet.")
                        .orElse("Use your chart's values, or else `"
                                + set.kubectl("edit statefulset " + set.name().name()) + "`."));
    }

    private Optional<StatefulSetFacts> findStatefulSet() {
        return ObservedPod.all(seen).map(pod -> pod.facts().set()).findFirst();
    }
}
