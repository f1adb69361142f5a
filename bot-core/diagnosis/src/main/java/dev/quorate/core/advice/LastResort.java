package dev.quorate.core.advice;

import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.detect.pod.AbsentPodCures;
import dev.quorate.core.detect.pod.NewStatefulSet;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.remedy.PodWork;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The next step for an urgent fault that no cure is left for. It says why the repair is refused, and then what the
/// bot must see first or, if it sees everything, how to go on by hand.
record LastResort(Advisor advisor, ClusterState seen) {
    /// `urgent` are the critical findings, with all their cures. A running plan is the next step itself.
    Optional<Finding> advise(List<Finding> urgent) {
        if (urgent.isEmpty()
                || seen.exam()
                        .underWay()
                        .filter(run -> run.state() == OpenRun.State.RUNNING)
                        .isPresent()) {
            return Optional.empty();
        }
        var finding = urgent.stream()
                .filter(one -> !one.cures().isEmpty())
                .findFirst()
                .orElseGet(urgent::getFirst);
        var refusal = Remedy.of(finding.cures()).commands().stream()
                .flatMap(command -> advisor.findRefusal(command).stream())
                .findFirst();
        var why = refusal.map(found ->
                        (found.what() + " " + found.why() + " " + found.remedy().caution()).strip())
                .orElse("I know of no safe repair yet.");
        var cure = findUnseenHost()
                .or(this::findPodThatCannotRun)
                .or(this::findPodThatIsStopping)
                .orElseGet(this::adviseWorkByHand);
        return Optional.of(finding.withCures(List.of(cure.withPrefix(why + "\n"))));
    }

    private Optional<Cure> findUnseenHost() {
        return seen.hosts().stream()
                .filter(host -> !seen.isServingAt(host.address()))
                .flatMap(host -> host instanceof HostView.Unreached gone ? Stream.of(gone) : Stream.empty())
                .filter(gone -> !new RetiredHosts(seen).isGoneForGood(gone.address()))
                .findFirst()
                .map(gone -> new Cure.ByHand(("I must first see " + gone.address() + ", which I cannot reach: "
                                + gone.why() + ". " + gone.instead())
                        .strip()));
    }

    private Optional<Cure> findPodThatCannotRun() {
        return new AbsentPodCures(seen)
                .pods().stream()
                        .findFirst()
                        .map(pod -> pod.describe("I must first see the volume of " + pod.name()
                                + ". Find out why that pod cannot run:"));
    }

    private Optional<Cure> findPodThatIsStopping() {
        return ObservedPod.all(seen)
                .filter(pod -> pod.isHeld() && pod.facts().isRunning())
                .findFirst()
                .map(pod -> PodWork.LOOK.advise("Wait until the hold has stopped etcd in " + pod.name() + "."));
    }

    private Cure adviseWorkByHand() {
        if (ObservedPod.all(seen).findAny().isPresent()) {
            return new NewStatefulSet(seen).advise();
        }
        var down = seen.addresses().stream()
                .filter(host -> !seen.isServingAt(host))
                .sorted()
                .toList();
        var log = down.isEmpty()
                ? ""
                : " The log of etcd on " + Amounts.list(down) + " may show a cause that I do not know.";
        return new Cure.ByHand("Delete nothing." + log
                + " To repair the cluster by hand, first copy etcd's data directory on every host. Then follow"
                + " etcd's guide \"Disaster recovery\".");
    }
}
