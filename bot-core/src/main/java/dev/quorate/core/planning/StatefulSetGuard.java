package dev.quorate.core.planning;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.PodRepairFacts;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.pod.PodRebuild;
import dev.quorate.core.detect.pod.PodRepairs;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.LatestRestoreGuard;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.plan.Target;
import dev.quorate.core.question.HostFinder;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/// Decides which requests for a StatefulSet go to their runbook. The others are refused, with the kubectl commands that
/// do the same where there are any.
final class StatefulSetGuard {
    /// The runbooks whose steps fit a pod, as long as no other host is named.
    private static final Set<String> FOR_PODS =
            Set.of("replace-member", "replace-members", "restart-member", "restart-members");

    private StatefulSetGuard() {}

    /// Asks the runbook, unless its plan would do to the pods of a StatefulSet what the bot cannot or may not.
    static Planned planOrRefuse(Runbook runbook, Ask ask, ClusterState seen) {
        if (!runbook.touchesMembers() || !KubernetesAccessDetector.isStatefulSet(seen)) {
            return runbook.plan(ask, seen);
        }
        var what = "I planned nothing for " + seen.name() + ".";
        var pod = ObservedPod.all(seen).findFirst().orElse(null);
        var hidden = KubernetesAccessDetector.findHiddenPods(seen).stream().findFirst();
        if (pod == null || hidden.isPresent()) {
            var gone = hidden.orElseThrow();
            return new Refusal(
                    RefusalCode.CLUSTER_UNREACHABLE,
                    what,
                    "I cannot read its pods: " + gone.why() + ".",
                    Remedy.beforeAskingAgain(gone.instead()));
        }
        var operator = pod.leaveToOperator();
        if (operator.isEmpty()
                && runbook.name().equals("promote-member")
                && ObservedPod.all(seen).noneMatch(ObservedPod::isHeld)) {
            return runbook.plan(ask, seen);
        }
        var isPlannable = (FOR_PODS.contains(runbook.name()) && ask.targets("Y").isEmpty())
                || (runbook.name().equals("remove-member") && isIdleLearner(ask.target("X"), seen));
        if (operator.isEmpty() && isPlannable && ObservedPod.all(seen).allMatch(ObservedPod::mayBeChanged)) {
            return runbook.plan(ask, seen);
        }
        if (runbook.name().equals("restore-cluster") && ask.word("SNAPSHOT").equalsIgnoreCase("latest")) {
            var question = LatestRestoreGuard.findRefusal(seen, seen.snapshot());
            if (question.isPresent()) {
                return question.get();
            }
        }
        var why = isPlannable
                ? "I may not change its pods. The Role in " + PodRepairFacts.ROLE_FILE + " would allow that."
                : "I have no plan for that in a StatefulSet.";
        return new Refusal(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                what,
                operator.isPresent() ? "An operator manages its pods." : why,
                operator.map(cure -> Remedy.of(List.of(cure))).orElseGet(() -> adviseOn(ask, pod, seen)));
    }

    /// A repair that was interrupted leaves such a learner, and that blocks the repair of every other member.
    private static boolean isIdleLearner(Target target, ClusterState seen) {
        return HostFinder.findMeant(seen, target).stream()
                .flatMap(host -> ObservedPod.at(host, seen).stream())
                .anyMatch(pod -> !pod.host().isUp()
                        && pod.host().member().filter(Member::learner).isPresent());
    }

    private static Remedy adviseOn(Ask ask, ObservedPod any, ClusterState seen) {
        var hasQuorum = seen.health() instanceof ClusterHealth.Clear;
        return switch (ask.runbook()) {
            case "replace-member", "replace-members", "add-members" ->
                forPod(ask.target("X"), seen, PodRepairs::replace);
            case "add-member" ->
                forPod(
                        ask.target("ADDRESS"),
                        seen,
                        repairs -> preferPlan(repairs, BotCommand::replace, PodRepairs::replace));
            case "restart-member" -> forPod(ask.target("X"), seen, PodRepairs::restart);
            case "start-member" ->
                forPod(ask.target("X"), seen, repairs -> preferPlan(repairs, BotCommand::restart, PodRepairs::restart));
            case "stop-member" -> forPod(ask.target("X"), seen, PodRepairs::stop);
            case "remove-member" -> forPod(ask.target("X"), seen, PodRepairs::remove);
            case "promote-member" -> Remedy.diagnose().withCaution("A pod is still held for a repair.");
            case "restart-members" -> new PodRepairs(any).restartAll();
            case "recover-cluster" ->
                hasQuorum
                        ? Remedy.byHand("The cluster has its quorum, so there is nothing to recover.")
                        : forPod(
                                ask.target("X"), seen, one -> rebuild(ask, seen).recover(one.pod()));
            case "restore-cluster" -> rebuild(ask, seen).restore(ask.word("SNAPSHOT"));
            default ->
                Remedy.byHand(
                        "Its size, its version and its certificates belong to its chart or manifest. Make this change"
                                + " there.");
        };
    }

    private static Remedy preferPlan(
            PodRepairs repairs, Function<Address, BotCommand> command, Function<PodRepairs, Remedy> byHand) {
        var pod = repairs.pod();
        return pod.mayBeChanged() && pod.host().quorum().isPresent()
                ? Remedy.ofCommand(command.apply(pod.host().address()))
                : byHand.apply(repairs);
    }

    private static PodRebuild rebuild(Ask ask, ClusterState seen) {
        var lost = ask.targets("Y,Z").stream().flatMap(target -> HostFinder.findMeant(seen, target).stream());
        return new PodRebuild(seen, lost.toList());
    }

    private static Remedy forPod(Target target, ClusterState seen, Function<PodRepairs, Remedy> repair) {
        var hosts = HostFinder.findMeant(seen, target);
        var names = ObservedPod.all(seen).map(ObservedPod::name).toList();
        return hosts.stream()
                .filter(_ -> hosts.size() == 1)
                .findFirst()
                .flatMap(host -> ObservedPod.at(host, seen))
                .map(PodRepairs::new)
                .map(repair)
                .orElseGet(() -> Remedy.byHand("Name one of the pods " + Amounts.list(names)
                        + ". To change the size of the cluster, use its chart."));
    }
}
