package dev.quorate.core.detect.pod;

import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.RestoredData;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.detect.data.DamagedDataCause;
import dev.quorate.core.detect.data.DataLossCures;
import dev.quorate.core.detect.data.ForeignDataCause;
import dev.quorate.core.detect.data.UnfinishedRestoreCause;
import dev.quorate.core.detect.data.WipedDataCause;
import dev.quorate.core.detect.facts.StartFailures;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.PodWork;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The volume of a pod is full or empty, or its data is damaged or no member's. Only etcd's log tells, unless
/// a plan has left the pod held with its helper. Most codes are those of the same faults on a host.
final class PodDataCause implements PodCause {
    private static final Code REPAIR_UNFINISHED = new Code("pod-repair-unfinished", Layer.PROCESS, Severity.WARNING);

    /// What etcd says to the file `proxy`: beside `member`, and without it.
    private static final LogPattern START_LOCK_LINE = LogPattern.from(
                    "etcd v3.6.17 server/etcdmain/etcd.go",
                    "[Bb]oth member and proxy directories exist",
                    "v2 http proxy has already been deprecated")
            .orFrom("etcd v3.4.23 etcdmain/etcd.go", "proxy/\\.touch: not a directory");

    @Override
    public Optional<Finding> detect(ObservedPod pod) {
        if (pod.isHalfReplaced()) {
            return Optional.of(detectUnfinished(pod));
        }
        return detectDataFault(pod)
                .or(() -> pod.isHeld() || isStartLocked(pod) ? Optional.of(detectUnfinished(pod)) : Optional.empty());
    }

    private static boolean isStartLocked(ObservedPod pod) {
        return pod.host()
                .data()
                .map(HostView.DataDirectory::isStartLocked)
                .orElseGet(() -> pod.host().lastStart().find(START_LOCK_LINE).isPresent());
    }

    /// The log of a held pod is older than whatever a plan has put on its volume since.
    private static Optional<Finding> detectDataFault(ObservedPod pod) {
        var hasKeys = pod.host()
                .data()
                .flatMap(data -> Copy.of(data, pod.seen().lineage()))
                .filter(copy -> !copy.isEmpty())
                .isPresent();
        return detectFullVolume(pod)
                .or(() -> hasKeys ? Optional.empty() : detectInLog(pod))
                .or(() -> Stream.of(
                                new UnfinishedRestoreCause(),
                                new WipedDataCause(),
                                new ForeignDataCause(),
                                new DamagedDataCause())
                        .flatMap(cause -> cause.detect(pod.host()).stream())
                        .findFirst());
    }

    private static Optional<Finding> detectInLog(ObservedPod pod) {
        return detectRemoved(pod)
                .or(() -> detectEmpty(pod))
                .or(() -> EmptyStartCause.detect(pod))
                .or(() -> detectNewClaim(pod));
    }

    private static Optional<Finding> detectNewClaim(ObservedPod pod) {
        if (!pod.isEmptyByClaim()) {
            return Optional.empty();
        }
        var claim = pod.facts().claim().orElseThrow();
        return Optional.of(new DataLossCures(pod.host())
                .addCures(pod.toFinding(WipedDataCause.DATA_WIPED, pod.name() + " has a new, empty volume.")
                        .shownBy(Clue.read(
                                claim.created().orElseThrow(), "The claim " + claim.name() + " was created."))));
    }

    private static Optional<Finding> detectEmpty(ObservedPod pod) {
        return pod.host()
                .lastStart()
                .find(WipedDataCause.BOOTSTRAPPED_LINE)
                .map(line -> pod.toFinding(
                                WipedDataCause.DATA_WIPED,
                                "etcd is down in " + pod.name() + " because its volume is empty.")
                        .shownBy(line.toEvidence()))
                .map(new DataLossCures(pod.host())::addCures);
    }

    /// A script may loop without starting etcd, so with a quorum the member list is proof enough once the pod has
    /// failed.
    private static Optional<Finding> detectRemoved(ObservedPod pod) {
        var host = pod.host();
        var logged = host.lastStart().findEvidence(ForeignDataCause.REMOVED_LINE);
        var isUnlisted = host.quorum().isPresent() && !host.isMember();
        if (logged.isEmpty() && !(isUnlisted && (pod.lastExit().isPresent() || waitsForOldPeers(pod)))) {
            return Optional.empty();
        }
        if (host.member().filter(member -> member.voter() && member.started()).isPresent() && !pod.isLeftOutOfLoss()) {
            // On an empty volume, etcd takes the id of a founder, which an earlier replacement has removed.
            return Optional.of(new DataLossCures(host)
                    .addCures(pod.toFinding(
                                    WipedDataCause.DATA_WIPED,
                                    "etcd is down in " + pod.name()
                                            + " because its volume no longer has the member's data.")
                            .shownBy(logged)));
        }
        var finding = pod.toFinding(
                        ForeignDataCause.REMOVED_MEMBER_DATA,
                        logged.isEmpty()
                                ? pod.name() + " is not a member of the cluster, but its pod lives on."
                                : "The member of " + pod.name()
                                        + " was removed from the cluster, but its pod lives on.")
                .shownBy(logged)
                .shownBy(isUnlisted ? List.of(host.evidence("The member list does not have it.")) : List.of());
        var cured = new DataLossCures(host).addCures(finding);
        return Optional.of(cured.meaning(
                "A removed member cannot rejoin with its old data, so restarts do not help. " + cured.meaning()));
    }

    /// With the data from before a restore, etcd never learns that it is no member, and runs on.
    private static boolean waitsForOldPeers(ObservedPod pod) {
        return pod.facts().isRunning()
                && !RolloutCause.isBeingReplaced(pod)
                && new HangingScriptCause().detect(pod).isEmpty();
    }

    private static Optional<Finding> detectFullVolume(ObservedPod pod) {
        var claim = pod.template().dataVolume().flatMap(PodTemplate.Volume::claim);
        return pod.host()
                .lastStart()
                .find(StartFailures.NO_SPACE_LINE)
                .map(line -> pod.toFinding(
                                StartFailures.DISK_FULL, "etcd is down in " + pod.name() + ", and its volume is full.")
                        .shownBy(line.toEvidence())
                        .meaning("Do not delete any of etcd's files.")
                        .curedBy(claim.map(name -> pod.kubectl(
                                        PodWork.REPAIR_OUTSIDE,
                                        "Raise spec.resources.requests.storage of its claim:",
                                        "edit pvc " + name))
                                .orElse(PodWork.REPAIR_OUTSIDE.advise("Make room on the disk of its node."))));
    }

    /// A pod that is still a voter was held before anything else was changed, or only to stop it.
    private static Finding detectUnfinished(ObservedPod pod) {
        var finding = pod.toFinding(
                        REPAIR_UNFINISHED,
                        "etcd is " + (pod.isHeld() ? "held down" : "locked") + " in " + pod.name()
                                + " for a repair that has not ended.")
                .meaning("If somebody is running its commands right now, wait for them.");
        var host = pod.host();
        if (pod.isLeftOutOfLoss() || (host.quorum().isEmpty() && (isBeingRebuilt(pod) || isStartLocked(pod)))) {
            return finding.meaning(finding.meaning()
                    + " Delete no held pod, because pods that lack data could overrule one that has it.");
        }
        if (host.quorum().isEmpty()) {
            return finding.curedBy(new Cure.Choice(
                    "Was it held only to stop it, with its data untouched?",
                    List.of(pod.release()),
                    List.of(PodWork.REPAIR_OUTSIDE.advise("Keep it held, and bring back the other members."))));
        }
        return finding.curedBy(
                host.member().filter(Member::voter).isPresent()
                        ? new Cure.Command("Start it again, with its data.", BotCommand.restart(host.address()))
                        : new Cure.Command("Make it a member again.", BotCommand.replace(host.address())));
    }

    /// A recovery or a restore holds every pod, and some may be empty by now. Short of that, a held pod with bad data
    /// is no sign of one, because the diagnosis advises holding it.
    private static boolean isBeingRebuilt(ObservedPod pod) {
        var held = ObservedPod.all(pod.seen()).filter(ObservedPod::isHeld).toList();
        var unexplained =
                held.stream().filter(one -> detectDataFault(one).isEmpty()).count();
        return held.size() >= pod.set().replicas()
                || new RestoredData(pod.seen())
                        .holdsDataFromBeforeRestore(pod.host().address())
                || pod.seen().lineage().continuity().openBreak().isPresent()
                || 2 * unexplained > pod.set().replicas();
    }

    /// For a held pod whose etcd is up, in the ephemeral container of a repair.
    static Finding detectUnreleased(ObservedPod pod) {
        return pod.toFinding(
                        REPAIR_UNFINISHED,
                        "etcd runs in a temporary container of " + pod.name() + ", which nothing would restart.")
                .meaning("If somebody is running the commands of its repair right now, wait for them.")
                .curedBy(new Cure.Command(
                        "Restart it in a new pod.",
                        BotCommand.restart(pod.host().address())));
    }
}
