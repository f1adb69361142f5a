package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.PodFacts;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.StatefulSetPod;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.plan.RefusalCode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What would fight a plan that holds this pod and then deletes it. Rights and admission policies are not here,
/// because the preflight check asks Kubernetes about them.
public record PodObstacles(ObservedPod pod) {
    /// A hook that only waits, or that asks etcdctl for anything but a change of the members.
    private static final Pattern HARMLESS_HOOK =
            Pattern.compile("|(?:(?:\\S*/)?(?:ba)?sh -c )?(?:\\S*/)?sleep [\\d.]+s?|(?:\\S*/)?etcdctl (?!.*member).*");

    /// `why` is whole sentences.
    public record Obstacle(RefusalCode code, String why, Remedy remedy) {}

    /// For a plan after which etcd starts from the data that it has.
    public Optional<Obstacle> findForRestart() {
        var repairs = new PodRepairs(pod);
        return findInScripts()
                .or(() ->
                        PodRiskDetector.findLossAtRestart(pod).map(loss -> toObstacle(RefusalCode.DATA_AT_RISK, loss)))
                .or(() -> DownPodDetector.findCause(pod)
                        .filter(cause -> !pod.host().isUp() && cause.layer() == Layer.DATA)
                        .map(cause -> toObstacle(RefusalCode.DATA_UNUSABLE, cause)))
                .or(this::findMissingPod)
                .or(this::findRollout)
                .or(this::findEarlierUnready)
                .or(() -> pod.findVolumeMisfit()
                        .or(() -> pod.isHeld() && new StatefulSetPod(pod.facts()).running()
                                ? Optional.of("nothing else stops the etcd in its temporary container")
                                : Optional.empty())
                        .map(why -> new Obstacle(
                                RefusalCode.UNSUPPORTED_INSTALLATION,
                                "I do not change " + pod.name() + " myself, because " + why + ".",
                                repairs.restart())));
    }

    /// For a plan that makes the pod a new member.
    public Optional<Obstacle> findForJoin() {
        return findInScripts()
                .or(() -> pod.isStranded() ? findLoneFounder() : findUnfitForJoin())
                .or(this::findRollout)
                .or(this::findOrderedPolicy)
                .or(this::findHidingService);
    }

    private Optional<Obstacle> findUnfitForJoin() {
        var repairs = new PodRepairs(pod);
        return repairs.findReasonNotToReplace()
                .map(remedy -> new Obstacle(
                        RefusalCode.MEMBER_UNHEALTHY,
                        "I have seen no fault in the data of " + pod.name() + ".",
                        remedy))
                .or(() -> PodRiskDetector.detectDeletedClaim(pod)
                        .map(loss -> new Obstacle(RefusalCode.DATA_AT_RISK, loss.summary(), repairs.replace())))
                .or(this::findMissingPod);
    }

    /// A hold runs the preStop hook, and each new pod runs the scripts.
    private Optional<Obstacle> findInScripts() {
        var hook = String.join(" ", pod.template().preStop());
        return PodRiskDetector.detectScripts(pod)
                .map(scripts -> new Obstacle(
                        RefusalCode.UNSUPPORTED_INSTALLATION, scripts.summary(), Remedy.of(scripts.cures())))
                .or(() -> HARMLESS_HOOK.matcher(hook).matches()
                        ? Optional.empty()
                        : Optional.of(new Obstacle(
                                RefusalCode.UNSUPPORTED_INSTALLATION,
                                "Stopping etcd runs the preStop hook of " + pod.name() + ", which "
                                        + (hook.matches("(?s).*member\\s+remove.*") ? "removes" : "may remove")
                                        + " its member.",
                                Remedy.byHand("While the cluster is healthy, take that hook out of your chart."))))
                .map(this::withCommandsIfDown);
    }

    /// The chart cannot be changed safely while a member is down, so the repair by hand has to come first.
    private Obstacle withCommandsIfDown(Obstacle obstacle) {
        if (pod.host().isUp()) {
            return obstacle;
        }
        var repairs = new PodRepairs(pod);
        var byHand = pod.isHalfReplaced() || PodRepairs.hasLostData(pod) ? repairs.replace() : repairs.restart();
        var cures = Stream.concat(byHand.cures().stream(), obstacle.remedy().cures().stream());
        return new Obstacle(obstacle.code(), obstacle.why(), byHand.withCures(cures.toList()));
    }

    private Optional<Obstacle> findMissingPod() {
        if (pod.facts().ordinal() >= pod.set().endOrdinal()) {
            return Optional.of(new Obstacle(
                    RefusalCode.HOST_NOT_READY,
                    "The StatefulSet has " + Amounts.count(pod.set().replicas(), "replica")
                            + ", so it would not create " + pod.name() + " again.",
                    Remedy.beforeAskingAgain("Set the size of the cluster in its chart.")));
        }
        var isThere = pod.facts().liveUid().isPresent() && (pod.hasRun() || pod.isHeld());
        return isThere
                ? Optional.empty()
                : Optional.of(new Obstacle(
                        RefusalCode.HOST_NOT_READY,
                        "The pod " + pod.name() + " " + new StatefulSetPod(pod.facts()).describeState() + ".",
                        Remedy.diagnose(pod.host().address())));
    }

    /// A rolling update deletes a healthy pod while this one is held, and no disruption budget stops that.
    private Optional<Obstacle> findRollout() {
        var set = pod.set();
        var name = set.name().name();
        if (pod.isRolloutPending()) {
            var isProven = ObservedPod.all(pod.seen())
                    .anyMatch(other -> other.isUpdated() && other.host().isUp());
            var keep = (pod.isUpdated() && isProven ? pod.facts().ordinal() : set.endOrdinal()) - set.firstOrdinal();
            var cure = ObservedPod.all(pod.seen())
                            .allMatch(other -> other.host().isUp())
                    ? pod.kubectl("Let it finish:", "rollout status statefulset " + name)
                    : pod.kubectl(
                            "Pause it. After the repair, set the partition back to "
                                    + (set.partition().orElseThrow() - set.firstOrdinal()) + ":",
                            "patch statefulset " + name
                                    + " -p '{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":" + keep
                                    + "}}}}'");
            var why = "A rollout of the StatefulSet is pending. It could delete a healthy pod while " + pod.name()
                    + " is stopped.";
            var releases = findPodsToRepair()
                    .filter(down -> !comesBackTheSame(down, down.facts().ordinal() < keep + set.firstOrdinal()))
                    .map(ObservedPod::release);
            var cures = Stream.concat(Stream.of(cure), releases).toList();
            return Optional.of(new Obstacle(
                    RefusalCode.HOST_NOT_READY, why, Remedy.of(cures).thenAskAgain()));
        }
        var isBelowPartition =
                set.partition().filter(lowest -> pod.facts().ordinal() < lowest).isPresent();
        if (comesBackTheSame(pod, isBelowPartition)) {
            return Optional.empty();
        }
        var why = "The next pod " + pod.name() + " would come from another template, which I cannot check.";
        // It is down beside a quorum, so its deletion costs nothing.
        return Optional.of(
                pod.host().isUp()
                        ? new Obstacle(RefusalCode.HOST_NOT_READY, why, new PodRepairs(pod).restart())
                        : beforeAskingAgain(why, pod.release()));
    }

    /// This pod if it is down, and the others that restart in vain, since one plan replaces them all.
    private Stream<ObservedPod> findPodsToRepair() {
        return ObservedPod.all(pod.seen())
                .filter(other -> !other.host().isUp())
                .filter(other -> other.name().equals(pod.name()) || (!other.isHeld() && PodRepairs.hasLostData(other)));
    }

    /// A pod that is given up with its volume may come back from any template.
    private static boolean comesBackTheSame(ObservedPod pod, boolean isBelowPartition) {
        var next = isBelowPartition ? pod.set().currentRevision() : pod.set().updateRevision();
        return pod.isStranded()
                || (pod.hasStatus(status -> status.revision().equals(next))
                        && pod.facts().repair().usualImage().isPresent());
    }

    private Optional<Obstacle> findEarlierUnready() {
        return ObservedPod.all(pod.seen())
                .filter(other -> pod.set().isOrdered()
                        && other.facts().ordinal() < pod.facts().ordinal())
                .filter(other -> !other.hasStatus(PodFacts.Status::isReady))
                .findFirst()
                .map(other -> new Obstacle(
                        RefusalCode.MEMBER_UNHEALTHY,
                        "With the policy OrderedReady, Kubernetes would not create " + pod.name() + " again while "
                                + other.name() + " is not ready.",
                        Remedy.diagnose(other.host().address())));
    }

    /// A learner is never ready, and cannot become so without a quorum.
    private Optional<Obstacle> findOrderedPolicy() {
        return pod.set().isOrdered()
                ? Optional.of(beforeAskingAgain(
                        "The StatefulSet has the policy OrderedReady. If another pod were deleted during the repair,"
                                + " Kubernetes might never create it again, and the quorum would not return.",
                        PendingPodCause.makeParallel(pod)))
                : Optional.empty();
    }

    private Optional<Obstacle> findHidingService() {
        var set = pod.set();
        if (set.publishesUnready().isEmpty()) {
            return Optional.of(new Obstacle(
                    RefusalCode.HOST_NOT_READY,
                    "I cannot read the Service " + set.service() + ", which gives the pods their names.",
                    Remedy.beforeAskingAgain("Check that it exists, and that my Role may get it.")));
        }
        return set.publishesUnready().get()
                ? Optional.empty()
                : Optional.of(beforeAskingAgain(
                        "The Service " + set.service() + " has no DNS name for a pod that is not ready, so the others"
                                + " could not reach the new member.",
                        pod.kubectl(
                                "Publish those pods too, and set that in your chart:",
                                KubectlScript.publishUnready(set))));
    }

    /// The pod on a new volume starts etcd from the template at once.
    private Optional<Obstacle> findLoneFounder() {
        var template = pod.template();
        var isSafe = template.setting("ETCD_INITIAL_CLUSTER_STATE").equals(Optional.of("existing"))
                || template.flag("ETCD_INITIAL_CLUSTER")
                        .or(() -> template.setting("ETCD_INITIAL_CLUSTER"))
                        .filter(list -> list.contains(","))
                        .isPresent();
        if (isSafe && !template.isBitnami()) {
            return pod.facts().ordinal() < pod.set().endOrdinal() ? Optional.empty() : findMissingPod();
        }
        return Optional.of(new Obstacle(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                "On an empty volume, " + pod.name() + " might add itself to the cluster, or start one of its own.",
                Remedy.diagnose(pod.host().address())));
    }

    private static Obstacle beforeAskingAgain(String why, Cure cure) {
        return new Obstacle(
                RefusalCode.HOST_NOT_READY, why, Remedy.of(List.of(cure)).thenAskAgain());
    }

    private static Obstacle toObstacle(RefusalCode code, Finding cause) {
        return new Obstacle(code, cause.summary(), Remedy.of(cause.cures()));
    }
}
