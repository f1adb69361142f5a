package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.DataCheck;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.VolumeCheck;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.text.Amounts;
import dev.quorate.runbooks.steps.Launcher;
import dev.quorate.runbooks.steps.PodLauncher;
import dev.quorate.runbooks.steps.VerifySteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The steps by which a run learns of pods what planning knows of hosts: the free space, and the data. For hosts each
/// method returns nothing.
record VolumeSteps(Ask ask, ClusterWithoutQuorum cluster) {

    private static final int READ_SECONDS = 120;

    /// Whether it is a pod that does not serve, and whose volume is not read.
    static boolean isUncompared(Launcher place, ClusterState seen) {
        return place instanceof PodLauncher && place.host().data().isEmpty() && !seen.isServingAt(place.address());
    }

    List<Step> addHelpers() {
        return pods().map(PodLauncher::addHelperForRebuild).toList();
    }

    /// It comes before the hold of a pod that serves, and after that of any other, whose data is at risk while a run
    /// waits. `databaseBytes` counts only without a `survivor`.
    List<Step> verifySpace(Optional<Address> survivor, long databaseBytes) {
        var others = pods().map(Launcher::address).filter(host -> !survivor.equals(Optional.of(host)));
        var check = new VolumeCheck.EnoughSpace(survivor, others.toList(), databaseBytes);
        return cluster.isStatefulSet()
                ? List.of(VerifySteps.waitUntil(ask, "Verify that " + check.words(), check, 10))
                : List.of();
    }

    /// The pods of whose data the card can say nothing. A log that calls a volume empty may be old, so that counts too.
    List<Address> unknownPods() {
        return pods().filter(pod -> isUncompared(pod, seen())
                        && (pod.identity().isEmpty() || ClusterHealth.of(seen()) instanceof ClusterHealth.Clear))
                .map(Launcher::address)
                .toList();
    }

    /// A card has announced what a learner, or data from after a loss, lacks.
    List<Step> verifySource(SurvivingMember chosen) {
        var isAnnounced = chosen.isLearner(seen())
                || chosen.isEmpty()
                || chosen.copy()
                        .filter(copy -> copy.timeline() == HistoryBreak.Timeline.CURRENT)
                        .isPresent();
        if (chosen.place().host().data().isPresent() || isAnnounced) {
            return List.of();
        }
        var check = new VolumeCheck.UsableSource(chosen.address(), chosen.log().cluster(), expectedRevision(chosen));
        return List.of(VerifySteps.waitUntil(ask, "Read the volume of " + chosen.address(), check, READ_SECONDS));
    }

    /// What the member has reported, or else the most that the bot has seen or could restore of its history.
    private long expectedRevision(SurvivingMember chosen) {
        var lineage = seen().lineage();
        var known = Stream.concat(
                        seen().before().stream().map(then -> Copy.of(then, lineage)),
                        Survey.chooseRestore(seen()).stream()
                                .map(choice -> choice.best().toCopy(lineage)))
                .filter(copy -> copy.cluster().equals(Optional.of(chosen.log().cluster())))
                .filter(copy -> copy.timeline() != HistoryBreak.Timeline.CURRENT);
        return chosen.copy()
                .map(Stream::of)
                .orElse(known)
                .mapToLong(copy -> copy.extent().revision())
                .max()
                .orElse(1);
    }

    Step verifyCovered(Launcher pod) {
        var check = new DataCheck.Covered(pod.address());
        return VerifySteps.waitUntil(ask, "Verify that " + check.words(), check, 30);
    }

    List<Step> verifyNothingNewer(Copy restored) {
        var check = new VolumeCheck.NothingNewer(
                unknownPods(), restored.cluster(), restored.extent().revision());
        return check.hosts().isEmpty()
                ? List.of()
                : List.of(VerifySteps.waitUntil(ask, "Verify that no volume has newer data", check, READ_SECONDS));
    }

    List<Step> holdLostPods() {
        return lostPods().map(PodLauncher::holdAsLost).toList();
    }

    /// Adds what makes a rebuild safe from a pod that is replaced, or a node that reboots, between any two steps.
    List<Step> secure(List<Step> steps) {
        var all = new ArrayList<Step>();
        for (var step : steps) {
            var pod = pods().filter(one -> step.effects().host().equals(Optional.of(one.address())))
                    .findFirst();
            all.add(pod.map(one -> one.withVolumeAccessForUndo(step)).orElse(step));
            if (pod.isPresent() && step.action() instanceof PodAction.HoldPod) {
                all.add(pod.get().withVolumeAccessForUndo(pod.get().lockVolume()));
            }
        }
        return all;
    }

    /// For a recovery from a pod that is unread.
    Remark describeSource(SurvivingMember chosen) {
        var unread = "I read the volume of " + chosen.address() + " only after the approval. ";
        var revision = expectedRevision(chosen);
        return Remark.note(unread + "I halt before I move any data if that volume is empty or damaged, "
                + (DataPresence.ofDatabase(revision).hasData() ? "if it ends before revision " + revision + ", " : "")
                + "or if another pod that is down has newer data.");
    }

    /// Pods with new claims count as empty, but a majority of them may have served between two observations.
    Optional<Remark> warnOfEmptyCluster() {
        var empty = pods().filter(one -> one.pod().isEmptyByClaim() && one.pod().hasRun())
                .map(Launcher::address)
                .toList();
        return 2 * empty.size() > cluster.voterCount()
                ? Optional.of(Remark.of(
                        Remark.Kind.DATA_RISK,
                        Amounts.list(empty)
                                + " may have served clients as an empty cluster. That data is neither used nor"
                                + " deleted."))
                : Optional.empty();
    }

    Remarks remarks() {
        var remarks = new Remarks.Builder();
        pods().limit(1).map(Launcher::remarks).forEach(remarks::addAll);
        if (cluster.isStatefulSet()) {
            remarks.add(
                    Remark.Kind.DETAIL,
                    "A file named `proxy` in each data directory keeps etcd from starting, even in a new pod. It stays"
                            + " until a plan starts etcd there.");
        }
        lostPods()
                .forEach(pod -> remarks.add(
                        Remark.Kind.AFTERWARDS,
                        pod.address() + " stays held until its pod is deleted. To make it a member again, ask "
                                + BotCommand.replace(pod.address()) + "."));
        return remarks.build();
    }

    private Stream<PodLauncher> pods() {
        return ObservedPod.all(seen()).filter(ObservedPod::canRunHelper).map(PodLauncher::new);
    }

    private Stream<PodLauncher> lostPods() {
        return ObservedPod.all(seen())
                .filter(pod -> !pod.canRunHelper() && pod.facts().liveUid().isPresent())
                .map(PodLauncher::new);
    }

    private ClusterState seen() {
        return cluster.seen();
    }
}
