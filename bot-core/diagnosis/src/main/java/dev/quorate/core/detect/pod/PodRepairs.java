package dev.quorate.core.detect.pod;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.Guard;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.detect.data.DataLossCures;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.facts.RemovalCheck;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a person does in place of a plan that would change the members or the pods of a StatefulSet.
public record PodRepairs(ObservedPod pod) {
    private static final String NO_QUORUM =
            "Without a quorum, any pod may have the newest data, and an empty one could start a new cluster.";

    /// For a member that runs, and whose scripts let it be replaced only once it is down.
    public Remedy holdBeforeReplacing() {
        return findObjectionToStop()
                .map(PodRepairs::toRemedy)
                .orElseGet(() -> Remedy.of(List.of(pod.hold("Stop its etcd first. This keeps its data:")))
                        .thenAskAgain());
    }

    /// Returns what to do instead, if the fault that was seen is not one that a new member would cure.
    Optional<Remedy> findReasonNotToReplace() {
        var host = pod.host();
        var cause = DownPodDetector.findCause(pod).filter(_ -> !host.isUp());
        // The log is read after the status, so it can show a fault of the data in a pod that seems not to have run.
        var layer = cause.map(Finding::layer).orElse(Layer.UNKNOWN);
        if (layer == Layer.HOST || (layer != Layer.DATA && !pod.hasRun() && !pod.isHeld())) {
            return Optional.of(Remedy.diagnose(host.address()).withCaution("A new member would fail in the same way."));
        }
        var isHidden = ObservedMember.at(host.address(), pod.seen())
                .filter(member -> member.isSilent(EndpointView.Silence.TUNNEL))
                .isPresent();
        if (isHidden && cause.isEmpty()) {
            return Optional.of(
                    Remedy.diagnose().withCaution("I cannot check etcd in " + pod.name() + ". It may be healthy."));
        }
        return Optional.empty();
    }

    /// Returns `replace member` for a pod whose volume is out of reach, if the bot could plan that.
    Optional<Cure> adviseNewVolume() {
        var canPlan = pod.mayBeChanged()
                && pod.isStranded()
                && pod.host().quorum().isPresent()
                && !pod.template().isBitnami();
        return canPlan
                ? Optional.of(new Cure.Command(
                        "Replace the member. It gets a new volume, and the old one is kept.",
                        BotCommand.replace(pod.host().address())))
                : Optional.empty();
    }

    /// Deletes the pod. That also ends a hold, so a pod without data would be free to found an empty cluster.
    public Remedy restart() {
        var host = pod.host();
        if (host.quorum().isEmpty()) {
            return Remedy.diagnose().withCaution(NO_QUORUM);
        }
        if (!host.isUp() && (pod.isHalfReplaced() || pod.hasDataFault())) {
            return Remedy.diagnose(host.address()).withCaution("A restart does not bring back its data.");
        }
        var release = heedUnknownHook(pod.release());
        return findLossAtRestart()
                .or(() -> findObjectionToStop()
                        .map(objection -> objection.reason() == Guard.Reason.OUTAGE
                                ? release.withCaution(
                                        ("The cluster serves no client until the new pod is up. " + release.caution())
                                                .strip())
                                : toRemedy(objection)))
                .orElse(release);
    }

    public Remedy stop() {
        var host = pod.host();
        var hold = heedUnknownHook(pod.hold("This keeps etcd down, and keeps its data:"));
        if (pod.isHeld()) {
            return Remedy.diagnose(host.address()).withCaution(pod.name() + " is already held.");
        }
        if (!host.isUp() && pod.hasDataFault()) {
            return hold;
        }
        if (host.quorum().isEmpty()) {
            return Remedy.diagnose().withCaution(NO_QUORUM);
        }
        return findLossAtRestart()
                .or(() -> findObjectionToStop().map(PodRepairs::toRemedy))
                .orElse(hold);
    }

    /// Kubernetes waits for each pod to be ready, which is all the care that it takes.
    public Remedy restartAll() {
        if (!ObservedPod.all(pod.seen()).allMatch(other -> other.host().isUp())) {
            return Remedy.diagnose().withCaution("A rolling restart needs all members to be healthy.");
        }
        return ObservedPod.all(pod.seen())
                .flatMap(other -> new PodRepairs(other).findLossAtRestart().stream())
                .findFirst()
                .orElseGet(() -> heedUnknownHook(pod.change(
                        PodWork.RESTART_PODS,
                        "Kubernetes restarts one pod at a time, and waits until each is ready.",
                        "rollout restart statefulset " + pod.set().name().name())));
    }

    private Remedy heedUnknownHook(Cure stop) {
        return pod.host().isUp() ? new PreStopHook(pod).readBefore(stop) : Remedy.of(List.of(stop));
    }

    public Remedy remove() {
        var health = pod.host().quorum().orElse(null);
        var member = pod.host().member().orElse(null);
        var via = pod.findHealthyPeer();
        if (health == null || member == null || via.isEmpty()) {
            return Remedy.diagnose().withCaution("Only a member of a cluster with a quorum can be removed.");
        }
        if (!pod.host().isUp()
                && pod.facts().status().isPresent()
                && DownPodDetector.findCause(pod)
                        .filter(DownPodDetector::isPodStarting)
                        .isPresent()) {
            return Remedy.diagnose().withCaution("Kubernetes is replacing " + pod.name() + ", so wait for it first.");
        }
        return findObjectionToRemoval(health)
                .orElseGet(() -> Remedy.of(List.of(new KubectlScript(via.get())
                        .requireSame(pod)
                        .defineEtcdctl(via.get())
                        .add("q_etcdctl member remove " + member.id())
                        .toCure(
                                PodWork.REMOVE_MEMBER,
                                "These commands remove the member. Its pod then crashes until"
                                        + " `replace member` makes it a member again."))));
    }

    /// Corrects the member list. Empty unless the pod is healthy, and has a name that the others can resolve.
    Optional<Cure> fixPeerUrl(Member member) {
        var url = pod.peerUrl();
        if (!pod.host().isUp()
                || pod.isHeld()
                || member.learner()
                || !pod.address().isResolvable(url)) {
            return Optional.empty();
        }
        return Optional.of(new KubectlScript(pod)
                .defineEtcdctl(pod)
                .add("q_etcdctl member update " + member.id() + " --peer-urls=" + url)
                .toCure(PodWork.FIX_PEER_URL, "Correct the member list. This restarts nothing."));
    }

    /// Removes the member, and gives the pod a new volume. Empty unless all others are up, because two pods without
    /// data could found an empty cluster.
    Optional<Cure> giveUpClaim() {
        var host = pod.host();
        var claim = pod.facts().claim().orElse(null);
        var via = pod.findHealthyPeer();
        var canSpare = host.quorum()
                .filter(health -> health.members().stream()
                        .allMatch(member -> health.healthy(member) || member.isAt(host.address())))
                .filter(health -> !new DataLossCures(host).isDataInDoubt(health))
                .filter(health -> findObjectionToRemoval(health).isEmpty())
                .isPresent();
        var areOthersUp = ObservedPod.all(pod.seen())
                .filter(other -> !other.name().equals(pod.name()) && DownPodDetector.isMeantToRun(other))
                .allMatch(other -> other.host().isUp() && other.host().isMember());
        if (claim == null || claim.volume().isEmpty() || via.isEmpty() || !canSpare || !areOthersUp) {
            return Optional.empty();
        }
        var script = new KubectlScript(pod);
        // With an empty volume, etcd can come back under its old id, and vote without knowing what it had promised.
        host.member()
                .ifPresent(member -> script.defineEtcdctl(via.get()).add("q_etcdctl member remove " + member.id()));
        return Optional.of(script.add(
                        "q_kubectl " + PodFacts.retainCommand(claim.volume().get()),
                        "q_kubectl delete pvc " + claim.name() + " --wait=false",
                        "q_kubectl delete pod " + pod.name())
                .toCure(
                        PodWork.GIVE_UP_CLAIM,
                        "Remove its member, and give the pod a new, empty volume. The old one is kept. Making"
                                + " it a member again is the step after that."));
    }

    /// The cures for a pod that is down assume that its volume outlives it, which a deleted claim does not.
    Finding heedDeletedClaim(Finding finding) {
        return PodRiskDetector.detectDeletedClaim(pod)
                .map(loss -> {
                    var goesAnyway = pod.isNodeLost() || pod.isTerminating();
                    var cures = goesAnyway
                            ? Stream.concat(loss.cures().stream(), finding.cures().stream())
                                    .toList()
                            : giveUpClaim().map(List::of).orElse(loss.cures());
                    return finding.meaning(loss.summary()).withCures(cures);
                })
                .orElse(finding);
    }

    private Optional<Remedy> findLossAtRestart() {
        return PodRiskDetector.findLossAtRestart(pod).map(PodRepairs::toRemedy);
    }

    private Optional<Guard.Objection> findObjectionToStop() {
        return pod.host()
                .quorum()
                .flatMap(health -> pod.host()
                        .member()
                        .filter(member -> member.voter() && health.healthy(member))
                        .flatMap(member -> Guard.objection(
                                new Change.Stop(member.id()),
                                health,
                                member.peerUrls().getFirst())));
    }

    private Optional<Remedy> findObjectionToRemoval(ClusterHealth.Clear health) {
        return pod.host()
                .member()
                .flatMap(member -> new RemovalCheck(pod.seen(), health, member)
                        .findRefusal("")
                        .map(refusal -> refusal.remedy().withCaution(refusal.why()))
                        .or(() -> Guard.objection(
                                        new Change.RemoveMember(member.id()),
                                        health,
                                        member.peerUrls().getFirst())
                                .map(PodRepairs::toRemedy)));
    }

    private static Remedy toRemedy(Guard.Objection objection) {
        return objection.remedy().withCaution(objection.why());
    }

    private static Remedy toRemedy(Finding loss) {
        return Remedy.of(loss.cures()).withCaution(loss.summary());
    }
}
