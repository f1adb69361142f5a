package dev.quorate.core.detect.pod;

import dev.quorate.core.cluster.hosts.StatefulSetPod;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What would fight a plan that holds this pod and then deletes it. Rights and admission policies are not here,
/// because the preflight check asks Kubernetes about them.
public record PodObstacles(ObservedPod pod) {
    static final Comparator<Obstacle> INCURABLE_FIRST = Comparator.comparing(one -> !one.isIncurable());

    /// `why` is whole sentences.
    public record Obstacle(RefusalCode code, String why, Remedy remedy) {
        /// Returns this obstacle and its remedy, with the reasons of the others too.
        Obstacle naming(List<Obstacle> others) {
            var all = Stream.concat(Stream.of(this), others.stream()).sorted(INCURABLE_FIRST);
            return new Obstacle(code, all.map(Obstacle::why).distinct().collect(Collectors.joining(" ")), remedy);
        }

        /// Whether only a new StatefulSet is rid of it, so that curing the other obstacles would be in vain.
        public boolean isIncurable() {
            return remedy.cures().stream().anyMatch(PodWork.MOVE_TO_NEW_SET::isIn);
        }
    }

    /// For a plan after which etcd starts from the data that it has. It names all obstacles in the installation.
    public Optional<Obstacle> findForRestart() {
        var state = PodRiskDetector.detectFleetingData(pod)
                .map(loss -> toObstacle(RefusalCode.DATA_AT_RISK, loss))
                .or(() -> DownPodDetector.findCause(pod)
                        .filter(cause -> !pod.host().isUp() && cause.layer() == Layer.DATA)
                        .map(cause -> toObstacle(RefusalCode.DATA_UNUSABLE, cause)))
                .or(this::findMissingPod);
        var isJoining =
                pod.isHeld() && pod.facts().repair().joinContainers().anyMatch(PodRepairFacts.Ephemeral::isRunning);
        return state.map(found -> found.naming(listForRestart()))
                .or(() -> merge(listForRestart(), new PodRepairs(pod)::restart))
                .or(() -> isJoining
                        ? merge(
                                List.of(toMisfit("nothing else stops the etcd in its temporary container")),
                                new PodRepairs(pod)::restart)
                        : Optional.empty());
    }

    /// For a plan that makes the pod a new member. It names all obstacles in the installation.
    public Optional<Obstacle> findForJoin() {
        var state = pod.isStranded() ? findLoneFounder().or(this::findFellowFounders) : findUnfitForJoin();
        return state.map(found -> found.naming(listForReplacement()))
                .or(() -> merge(listForReplacement(), new NewStatefulSet(pod.seen())::toRemedy))
                .or(this::findRunningScripts);
    }

    /// The scripts could remove this member or delete its data, which a replacement gives up anyway. But on a lost
    /// node, a hook may run much later, and remove the new member.
    public List<Obstacle> listForReplacement() {
        var all = new ArrayList<>(listForJoin());
        if (!pod.isStranded()) {
            all.removeAll(listScriptRisks());
        }
        all.addAll(listUnresolvableMembers());
        return all;
    }

    /// For a recovery or a restore. Nobody joins a lone member. Without a quorum no hook can remove a member, and no
    /// container may run in which an unknown one could be read.
    public List<Obstacle> listForRebuild(boolean hasQuorum) {
        var all = new ArrayList<>(listForJoin());
        findRollout().ifPresent(all::remove);
        unlessPolicyEndsRollout(findRolloutBeforeRebuild()).ifPresent(all::add);
        if (pod.set().replicas() == 1) {
            findOldVersion().ifPresent(all::remove);
            findUnresolvableName().ifPresent(all::remove);
            findOrderedPolicy().ifPresent(all::remove);
            findHidingService().ifPresent(all::remove);
        }
        if (!hasQuorum) {
            PodRiskDetector.listScriptRisks(pod).stream()
                    .filter(PodRiskDetector::isUnknownHook)
                    .forEach(risk -> all.remove(toScriptObstacle(risk)));
        }
        return all;
    }

    private Optional<Obstacle> findRunningScripts() {
        if (!pod.host().isUp()) {
            return Optional.empty();
        }
        return listScriptRisks().stream()
                .findFirst()
                .map(risk -> new Obstacle(risk.code(), risk.why(), new PodRepairs(pod).holdBeforeReplacing()));
    }

    /// Returns what in the installation keeps the bot from restarting this pod, each with its own cure.
    public List<Obstacle> listForRestart() {
        return list(new VolumeMisfits(pod).list(), List.of(findRollout(), findEarlierUnready()));
    }

    /// Returns what in the installation keeps the bot from making this pod a new member, each with its own cure.
    private List<Obstacle> listForJoin() {
        return list(
                new JoinSettings(pod, listMembers()).listMisfits(),
                List.of(
                        findOldVersion(),
                        findUnresolvableName(),
                        unlessPolicyEndsRollout(findRollout()),
                        findOrderedPolicy(),
                        findHidingService()));
    }

    /// Every repair deletes the pod, at its end or as an undo.
    private List<Obstacle> list(List<String> misfits, List<Optional<Obstacle>> others) {
        var all = new ArrayList<>(listScriptRisks());
        PodRiskDetector.detectUnsafeStorage(pod)
                .ifPresent(risk -> all.addFirst(toObstacle(RefusalCode.UNSUPPORTED_INSTALLATION, risk)));
        misfits.forEach(why -> all.add(toMisfit(why)));
        others.forEach(other -> other.ifPresent(all::add));
        all.sort(INCURABLE_FIRST);
        return all;
    }

    /// A hold runs the preStop hook, and each new pod runs the scripts.
    private List<Obstacle> listScriptRisks() {
        return PodRiskDetector.listScriptRisks(pod).stream()
                .map(this::toScriptObstacle)
                .toList();
    }

    private Obstacle toScriptObstacle(Finding risk) {
        var cures = PodRiskDetector.isUnknownHook(risk) ? List.of(new PreStopHook(pod).resolveDoubt()) : risk.cures();
        return new Obstacle(RefusalCode.UNSUPPORTED_INSTALLATION, risk.summary(), Remedy.of(cures));
    }

    /// The members as they will be after a replacement.
    private String listMembers() {
        return pod.host().quorum().stream()
                .flatMap(health -> health.members().stream())
                .filter(member -> !member.isAt(pod.host().address()))
                .flatMap(member -> member.peerUrls().stream().map(url -> member.name() + "=" + url))
                .collect(Collectors.joining(",", "", "," + pod.memberName() + "=" + pod.peerUrl()));
    }

    private Obstacle toMisfit(String why) {
        var sentence = "I do not change a pod of this StatefulSet myself, because " + why + ".";
        if (new VolumeMisfits(pod).lacksConfigMap()) {
            return beforeAskingAgain(
                    sentence,
                    pod.kubectl(
                            PodWork.CONFIGURE_BOT,
                            "Add `get` on that ConfigMap to my Role:",
                            "patch role quorate-" + pod.set().name().name() + " --type=json -p '[{\"op\":\"add\","
                                                                            + "\"path\":\"/rules/-\",\"value\":{\"apiGroups\":[\"\"],\"resources\":[\"configmaps\"],"
                                                                            + "\"verbs\":[\"get\"],\"resourceNames\":[\""
                                    + String.join("\",\"", pod.facts().unreadConfigMaps()) + "\"]}}]'"));
        }
        return new Obstacle(RefusalCode.UNSUPPORTED_INSTALLATION, sentence, new NewStatefulSet(pod.seen()).toRemedy());
    }

    /// The chart cannot be changed safely while a member is down. So if an obstacle lies in the chart, the repair by
    /// hand comes first, which needs none of the other cures.
    private Optional<Obstacle> merge(List<Obstacle> all, Supplier<Remedy> byHand) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        var why = all.stream().map(Obstacle::why).collect(Collectors.joining(" "));
        var inChart = all.stream()
                .filter(one -> one.code() == RefusalCode.UNSUPPORTED_INSTALLATION)
                .toList();
        var first = all.getFirst();
        if (inChart.isEmpty()) {
            var remedy = first.remedy().withCures(listCures(all));
            return Optional.of(new Obstacle(first.code(), why, remedy));
        }
        if (first.isIncurable()) {
            return Optional.of(new Obstacle(RefusalCode.UNSUPPORTED_INSTALLATION, why, byHand.get()));
        }
        var cures = listCures(inChart);
        var remedy = pod.host().isUp() ? Remedy.of(List.of()) : byHand.get();
        return Optional.of(new Obstacle(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                why,
                remedy.withCures(
                        Stream.concat(remedy.cures().stream(), cures.stream()).toList())));
    }

    private static List<Cure> listCures(List<Obstacle> obstacles) {
        return obstacles.stream()
                .flatMap(one -> one.remedy().cures().stream())
                .distinct()
                .toList();
    }

    private Optional<Obstacle> findUnfitForJoin() {
        var repairs = new PodRepairs(pod);
        return repairs.findReasonNotToReplace()
                .map(remedy -> new Obstacle(
                        RefusalCode.MEMBER_UNHEALTHY,
                        "I have seen no fault in the data of " + pod.name() + ".",
                        remedy))
                .or(() -> PodRiskDetector.detectDeletedClaim(pod)
                        .map(loss -> new Obstacle(
                                RefusalCode.DATA_AT_RISK,
                                loss.summary(),
                                Remedy.of(repairs.giveUpClaim().map(List::of).orElse(loss.cures())))))
                .or(this::findMissingPod);
    }

    private Optional<Obstacle> findMissingPod() {
        if (pod.facts().ordinal() >= pod.set().endOrdinal()) {
            return Optional.of(new Obstacle(
                    RefusalCode.HOST_NOT_READY,
                    "The StatefulSet has " + Amounts.count(pod.set().replicas(), "replica")
                            + ", so it would not create " + pod.name() + " again.",
                    pod.host().isMember()
                            ? Remedy.of(PendingPodCause.scaleUp(pod)).thenAskAgain()
                            : Remedy.diagnose()));
        }
        // The log is read after the status, so it can show a fault of the data in a pod that seems not to have run.
        var isThere = pod.facts().liveUid().isPresent() && (pod.hasRun() || pod.isHeld() || pod.hasDataFault());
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
        if (pod.isRolloutPending()) {
            var isProven = ObservedPod.all(pod.seen())
                    .anyMatch(other -> other.isUpdated() && other.host().isUp());
            var keep = (pod.isUpdated() && isProven ? pod.facts().ordinal() : set.endOrdinal()) - set.firstOrdinal();
            var cure = adviseOnRollout(keep);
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

    /// No pod is deleted for its template here. A new one would start etcd, and an empty one could found a cluster.
    private Optional<Obstacle> findRolloutBeforeRebuild() {
        if (pod.isRolloutPending()) {
            return Optional.of(beforeAskingAgain(
                    "A rollout of the StatefulSet is pending. It could delete a held pod, and so end its hold.",
                    adviseOnRollout(pod.set().replicas())));
        }
        return pod.facts().repair().usualImage().isPresent()
                ? Optional.empty()
                : Optional.of(beforeAskingAgain(
                        "I cannot tell which image " + pod.name() + " had before it was held.",
                        pod.change(
                                PodWork.NAME_IMAGE,
                                "Put that image in place of IMAGE.",
                                "annotate pod " + pod.name() + " " + PodTemplate.IMAGE_ANNOTATION + "=IMAGE")));
    }

    /// A pause leaves the old template to the first `keep` pods.
    Cure adviseOnRollout(int keep) {
        var set = pod.set();
        var name = set.name().name();
        return ObservedPod.all(pod.seen()).allMatch(other -> other.host().isUp() && other.keepsData())
                ? pod.kubectl(PodWork.LOOK, "Let it finish:", "rollout status statefulset " + name)
                : new KubectlScript(pod)
                        .add("q_kubectl patch statefulset " + name
                                + " -p '{\"spec\":{\"updateStrategy\":{\"rollingUpdate\":{\"partition\":" + keep
                                + "}}}}'")
                        .toCure(
                                PodWork.PAUSE_ROLLOUT.on(IntStream.range(0, keep)
                                        .mapToObj(at -> set.name().podName(set.firstOrdinal() + at))
                                        .toList()),
                                "Pause it. After the repair, set the partition back to "
                                        + (set.partition().orElseThrow() - set.firstOrdinal()) + ".");
    }

    /// This pod if it is down, and the others that restart in vain, since one plan replaces them all.
    private Stream<ObservedPod> findPodsToRepair() {
        return ObservedPod.all(pod.seen())
                .filter(other -> !other.host().isUp())
                .filter(other -> other.name().equals(pod.name()) || (!other.isHeld() && other.hasDataFault()));
    }

    /// A pod that is given up with its volume may come back from any template.
    private static boolean comesBackTheSame(ObservedPod pod, boolean isBelowPartition) {
        var next = isBelowPartition ? pod.set().currentRevision() : pod.set().updateRevision();
        return pod.isStranded()
                || (pod.hasStatus(status -> status.revision().equals(next))
                        && pod.facts().repair().usualImage().isPresent());
    }

    private Optional<Obstacle> findEarlierUnready() {
        return pod.listPredecessors()
                .filter(other -> !other.hasStatus(PodFacts.Status::isReady))
                .findFirst()
                .map(other -> new Obstacle(
                        RefusalCode.MEMBER_UNHEALTHY,
                        "With the policy OrderedReady, Kubernetes would not create " + pod.name() + " again while "
                                + other.name() + " is not ready.",
                        Remedy.diagnose(other.host().address())));
    }

    private Optional<Obstacle> findOldVersion() {
        return pod.seen().answered().stream()
                .map(view -> view.status().version())
                .min(Version::compareTo)
                .or(() -> pod.host().view().facts().etcdVersion())
                .filter(version -> !version.hasLearners())
                .map(version -> new Obstacle(
                        RefusalCode.UNSUPPORTED_INSTALLATION,
                        "etcd " + version + " has no learners, and I add a pod only as a learner.",
                        new NewStatefulSet(pod.seen()).toRemedy()));
    }

    /// Only an endpoint of the configuration can be such a name, and only if nothing else names the pod.
    private Optional<Obstacle> findUnresolvableName() {
        var url = pod.peerUrl();
        if (pod.address().isResolvable(url)) {
            return Optional.empty();
        }
        return Optional.of(beforeAskingAgain(
                "The other pods cannot resolve the peer URL " + url + ".",
                PodWork.CONFIGURE_BOT.advise("Write the pods' names with their Service, as in " + pod.name() + "."
                        + pod.set().service() + ", into `endpoints` in my configuration, and restart me.")));
    }

    /// A new member must reach the others where the member list has them. A rebuild writes that list anew.
    private List<Obstacle> listUnresolvableMembers() {
        var all = new ArrayList<Obstacle>();
        for (var other : ObservedPod.all(pod.seen())
                .filter(one -> !one.name().equals(pod.name()))
                .toList()) {
            var member = other.host().member().orElse(null);
            if (member != null && member.peerUrls().stream().noneMatch(other.address()::isResolvable)) {
                all.add(new Obstacle(
                        RefusalCode.HOST_NOT_READY,
                        "The member list has " + member.peerUrls().getFirst() + ", which no other pod can resolve.",
                        new PodRepairs(other)
                                .fixPeerUrl(member)
                                .map(cure -> Remedy.of(cure).thenAskAgain())
                                .orElseGet(Remedy::diagnose)));
            }
        }
        return all;
    }

    /// A learner is never ready, and cannot become so without a quorum.
    private Optional<Obstacle> findOrderedPolicy() {
        var change = new PolicyChange(pod);
        var why = "The StatefulSet has the policy OrderedReady. If another pod were deleted during the repair,"
                + " Kubernetes might never create it again, and the quorum would not return."
                + (change.awaitsRollout() ? " A rollout is under way, and must end before the policy is changed." : "");
        return pod.set().isOrdered() ? Optional.of(beforeAskingAgain(why, change.advise())) : Optional.empty();
    }

    /// A pause would keep that rollout from ending.
    private Optional<Obstacle> unlessPolicyEndsRollout(Optional<Obstacle> rollout) {
        return pod.set().replicas() > 1 && new PolicyChange(pod).awaitsRollout() ? Optional.empty() : rollout;
    }

    private Optional<Obstacle> findHidingService() {
        var set = pod.set();
        if (set.publishesUnready().isEmpty()) {
            return Optional.of(new Obstacle(
                    RefusalCode.HOST_NOT_READY,
                    "I cannot read the Service " + set.service() + ", which gives the pods their names.",
                    Remedy.of(PodWork.CONFIGURE_BOT.advise("Check that it exists, and that my Role may get it."))
                            .thenAskAgain()));
        }
        return set.publishesUnready().get()
                ? Optional.empty()
                : Optional.of(beforeAskingAgain(
                        "The Service " + set.service() + " has no DNS name for a pod that is not ready, so the others"
                                + " could not reach the new member.",
                        pod.kubectl(
                                PodWork.PUBLISH_UNREADY,
                                "Publish those pods too, also in your chart if it has such a value:",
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

    /// Pods without data, or with that of an earlier cluster, would elect a leader together with the new, empty one.
    private Optional<Obstacle> findFellowFounders() {
        var others = ObservedPod.all(pod.seen())
                .filter(other -> other.facts().liveUid().isPresent() && !other.isStranded())
                .filter(other -> !other.host().isUp() && !other.isHeld())
                .toList();
        if (others.isEmpty() || 2 * (others.size() + 1) <= pod.set().replicas()) {
            return Optional.empty();
        }
        var holds =
                others.stream().map(other -> other.hold("Hold " + other.name() + " down first. It serves no client:"));
        return Optional.of(new Obstacle(
                RefusalCode.DATA_AT_RISK,
                "On a new volume, " + pod.name() + " could found a second cluster with "
                        + Amounts.list(others.stream().map(ObservedPod::name).toList()) + ".",
                Remedy.of(holds.toList()).thenAskAgain()));
    }

    private static Obstacle beforeAskingAgain(String why, Cure cure) {
        return new Obstacle(
                RefusalCode.HOST_NOT_READY, why, Remedy.of(List.of(cure)).thenAskAgain());
    }

    private static Obstacle toObstacle(RefusalCode code, Finding cause) {
        return new Obstacle(code, cause.summary(), Remedy.of(cause.cures()));
    }
}
