package dev.quorate.core.run;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.hosts.CertificateValidator;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// The one answer to "would this undo take away service or data that the cluster has now?". The runner asks before
/// each undo, and skips a harmful one. A halt and `diagnose` ask in advance.
///
/// The start gate decides on a start, and the guard also has to allow a removal, as for their steps. `left` are the
/// steps whose undo was skipped.
public record UndoReview(Plan plan, List<Integer> left, ClusterState seen) {
    public UndoReview {
        left = List.copyOf(left);
    }

    public sealed interface Result {}

    public record Harmless() implements Result {}

    /// `why` is a clause.
    public record Harmful(String why) implements Result {}

    /// A fact is missing. `why` is a clause.
    public record Unknown(String why) implements Result {}

    /// Returns the steps that a rollback would still undo, in its order.
    public static IntStream pendingSteps(RunProgress progress) {
        return IntStream.iterate(
                        Math.min(progress.firstStepToUndo(), progress.stepCount()),
                        number -> number > 0 && !progress.isRollbackLimit(number),
                        number -> number - 1)
                .filter(number -> progress.plan().step(number).undo() instanceof Undo.By);
    }

    /// Returns the steps whose undo a rollback would skip now, each with the reason.
    public static SortedMap<Integer, String> forecast(RunProgress progress, ClusterState seen) {
        var skipped = new TreeMap<Integer, String>();
        var left = new ArrayList<>(progress.left());
        pendingSteps(progress).forEach(number -> {
            if (new UndoReview(progress.plan(), left, seen).judge(number) instanceof Harmful(var why)) {
                skipped.put(number, why);
                left.add(number);
            }
        });
        return skipped;
    }

    /// Whether a rollback would put certificates back, so that an observation has to read them to judge it.
    public static boolean restoresCertificates(RunProgress progress) {
        return pendingSteps(progress)
                .mapToObj(number -> actionsOf(progress.plan(), number))
                .flatMap(List::stream)
                .anyMatch(action -> action.as(Action.RestoreCertificates.class).isPresent());
    }

    /// Whether a rollback would come to a hold that it releases only if the cluster's state allows it.
    public static boolean mayKeepPodHeld(RunProgress progress) {
        var plan = progress.plan();
        return pendingSteps(progress)
                .filter(number -> isRiskyToRelease(plan.step(number)))
                .mapToObj(number -> actionsOf(plan, number))
                .flatMap(List::stream)
                .anyMatch(PodAction.ReleasePod.class::isInstance);
    }

    private static boolean isRiskyToRelease(Step step) {
        return step.risk() == Risk.DISASTER && step.effects().stops();
    }

    public Result judge(int number) {
        return actionsOf(plan, number).stream()
                .map(action -> judge(number, action))
                .filter(result -> !(result instanceof Harmless))
                .findFirst()
                .orElseGet(Harmless::new);
    }

    private Result judge(int number, Action action) {
        return switch (action) {
            case Action.Fence(var host, _) -> judgeStop(number, host);
            case Action.StopMember(var host, _, _) -> judgeStop(number, host);
            case Action.SetAside(var host, _, _) -> judgeSetAside(number, host);
            case Action.PutBack(var host, _, _) -> judgeStop(number, host);
            case Action.Disable(var host, _) -> judgeStop(number, host);
            case Action.MoveManifest(var host, _, _) -> judgeStop(number, host);
            case Action.LockStart(var host, _, _) -> judgeStop(number, host);
            case Action.UpdatePeerUrl(var member, var url) -> judgePeerUrl(member, url);
            case Action.RestoreCertificates restore -> judgeCertificates(restore);
            case PodAction.HoldPod(var pod, _) -> judgeStop(number, pod.host());
            case PodAction.ReleasePod release -> judgeRelease(number, release.pod());
            case Action.RemoveAdded(var url) -> judgeRemoval(url);
            // The gate decides.
            case Action.UnmaskAndStart _, Action.Enable _ -> new Harmless();
            // A running etcd uses none of these. The end of an abort locks a stopped one that must not start.
            case Action.UnmaskAndReload _,
                    Action.Reload _,
                    Action.RemoveDropIn _,
                    Action.RemoveSettings _,
                    Action.DiscardCertificates _ -> new Harmless();
            // etcd itself compares each key, and deletes none that a client has changed.
            case Action.OnKeys _ -> new Harmless();
            // No built-in runbook has these as an undo. The guards of a step apply to them.
            case Action.Look _, Action.OnCluster _, Action.OnHost _ -> new Harmless();
        };
    }

    /// A voter that serves stays, because the run's record may be older than the cluster's state, and the quorum and
    /// the clients rely on that member by now.
    private Result judgeRemoval(Url peerUrl) {
        return servesAsVoter(peerUrl) ? keepMember(peerUrl.address()) : new Harmless();
    }

    private boolean servesAsVoter(Url peerUrl) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.healthyVoters().stream().anyMatch(voter -> voter.hasPeerUrl(peerUrl));
    }

    private static Harmful keepMember(Address host) {
        return new Harmful("the member on " + host + " stays in the cluster, and serves clients");
    }

    /// An old disk may have returned to the host since the step. Once set aside, its data would not be reported again.
    private Result judgeSetAside(int number, Address host) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                        && Copies.isUnique(new Copies(seen, health).standing(host))
                ? new Harmful(host + " holds data that the cluster lacks")
                : judgeStop(number, host);
    }

    /// Judges an action that stops etcd on the host, now or at its next boot, or that takes its data away.
    private Result judgeStop(int number, Address host) {
        var restarts = plan.step(number).undo().restarts().contains(host);
        if (restarts || !seen.isServingAt(host)) {
            return new Harmless();
        }
        // Without this, a rollback would stop the voter that the run has added, and then remove it as one that is down.
        var isNewVoter = plan.steps().stream()
                .limit(number)
                .flatMap(step -> step.action().adds().stream())
                .anyMatch(url -> url.address().equals(host) && servesAsVoter(url));
        if (isNewVoter || left.stream().anyMatch(skipped -> keepsMemberOn(host, skipped))) {
            return keepMember(host);
        }
        // The guard protects the quorum from the undo of any other step, and lets a person decide.
        return plan.step(number).risk() == Risk.DISASTER && !plan.makesItAnew() && isNeededForQuorum(host)
                ? new Harmful("etcd on " + host + " serves clients, and the cluster has no quorum without it")
                : new Harmless();
    }

    /// The gate cannot read a pod once it is released, so it could not judge the election among several. Those that
    /// served together before the plan are no risk to each other.
    private Result judgeRelease(int number, PodTarget pod) {
        if (!isRiskyToRelease(plan.step(number))) {
            return new Harmless();
        }
        if (!hasServed(pod.host())) {
            return ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                    ? new Harmless()
                    : new Harmful("there is no quorum");
        }
        // A rollout goes on once these pods are ready, and their leader could then overwrite a survivor.
        return seen.addresses().stream()
                .filter(host -> !hasServed(host))
                .flatMap(host -> seen.pod(host).stream())
                .filter(PodFacts::awaitsRollout)
                .findFirst()
                .<Result>map(down -> new Harmful(
                        "the pending rollout would then start " + down.name() + ", whose data could be overwritten"))
                .orElseGet(Harmless::new);
    }

    private boolean hasServed(Address host) {
        return plan.start().seats().stream()
                .anyMatch(seat -> seat.healthy() && seat.address().equals(host));
    }

    /// Whether the undo that was skipped would have removed or stopped the member on this host.
    private boolean keepsMemberOn(Address host, int skipped) {
        return actionsOf(plan, skipped).stream()
                .anyMatch(action -> action.as(Action.RemoveAdded.class)
                        .map(removal -> removal.peerUrl().address().equals(host))
                        .orElseGet(() -> action.effects().stops()
                                && action.effects().host().equals(Optional.of(host))));
    }

    private boolean isNeededForQuorum(Address host) {
        return !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)
                || health.healthyVoters().stream()
                        .filter(voter -> voter.isAt(host))
                        .anyMatch(voter -> !Arithmetic.of(health)
                                .apply(new Change.Stop(voter.id()))
                                .quorum()
                                .holds());
    }

    private Result judgePeerUrl(MemberId id, Url old) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? health.member(id)
                        .filter(member -> health.healthy(member) && !member.hasPeerUrl(old))
                        .<Result>map(member -> new Harmful(
                                member.where() + " is healthy with its new peer URL, and the old one would cut it off"))
                        .orElseGet(Harmless::new)
                : new Harmless();
    }

    private Result judgeCertificates(Action.RestoreCertificates restore) {
        var host = restore.host();
        return seen.exam()
                .certificates()
                .findOnHost(host)
                .map(found -> new CertificateValidator(seen, host, found)
                        .checkKeptFiles(restore.suffix())
                        .<Result>map(fault -> new Harmful("the old certificate " + fault.why()))
                        .orElseGet(Harmless::new))
                .orElseGet(() -> new Unknown("I cannot read the certificates on " + host));
    }

    private static List<Action> actionsOf(Plan plan, int number) {
        return plan.step(number).undo() instanceof Undo.By undo ? undo.actions() : List.of();
    }
}
