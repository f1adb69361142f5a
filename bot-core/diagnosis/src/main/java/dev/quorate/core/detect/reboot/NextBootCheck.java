package dev.quorate.core.detect.reboot;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.VersionStep;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.cluster.hosts.StartTrial;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.host.BootMountCheck;
import dev.quorate.core.detect.host.NextBootDetector;
import dev.quorate.core.detect.reboot.RebootReason.StartUnchecked;
import dev.quorate.core.detect.reboot.RebootReason.StartUnchecked.Gap;
import dev.quorate.core.detect.start.StartGate;
import dev.quorate.core.plan.Mask;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What etcd would do on a host after a boot. An etcd that is up must come back, as for `restart member`. One that is
/// down must stay down, or pass the start gate. `members` are those on the host.
record NextBootCheck(Address host, List<Member> members, ClusterState seen, ClusterHealth.Clear health) {

    List<RebootReason> listReasons() {
        var observed = ObservedHost.at(host, seen).orElse(null);
        if (observed == null) {
            return List.of(judgeUninspected());
        }
        var unit = observed.unit().orElse(null);
        if (unit == null) {
            var hasNoEtcd = members.isEmpty() && observed.view().facts().owner() instanceof HostView.Nobody;
            return hasNoEtcd ? List.of() : List.of(new StartUnchecked(Gap.NO_UNIT, List.of()));
        }
        var reasons =
                new ArrayList<>(mayBeUp(observed, unit) ? judgeRunning(observed, unit) : judgeDown(observed, unit));
        if (members.size() > 1) {
            reasons.add(new StartUnchecked(Gap.SEVERAL_MEMBERS, List.of()));
        }
        if (observed.hasWal()) {
            observed.disks().stream()
                    .filter(NextBootDetector::isInMemory)
                    .map(RebootReason.InMemory::new)
                    .forEach(reasons::add);
            if (mayBeUp(observed, unit) || !staysDown(observed, unit)) {
                reasons.addAll(judgeMounts(observed));
                var isUnread =
                        observed.disks().isEmpty() && observed.view().pod().isEmpty();
                if (isUnread && reasons.stream().noneMatch(StartUnchecked.class::isInstance)) {
                    reasons.add(new StartUnchecked(Gap.DISK_UNKNOWN, List.of()));
                }
            }
        }
        var isChecked = observed.isUp()
                && reasons.stream().allMatch(reason -> reason.code().weight() == RebootCode.Weight.NOTE);
        if (isChecked) {
            reasons.add(RebootReason.Plain.START_CHECKED);
        }
        return reasons;
    }

    /// A host that answers neither etcd's port nor SSH is as good as off, and a reboot may be its cure.
    private RebootReason judgeUninspected() {
        if (!(seen.host(host).orElse(null) instanceof HostView.Unreached unreached)) {
            return new RebootReason.NotInspected("it is not in my configuration");
        }
        var isDead = (unreached.obstacle() == HostView.Obstacle.UNREACHABLE
                        || unreached.obstacle() == HostView.Obstacle.TIMEOUT)
                && !members.isEmpty()
                && members.stream()
                        .allMatch(member -> seen.asked(member)
                                && seen.answeringAs(member.id()).isEmpty());
        return isDead ? new RebootReason.AlreadyDown(false) : new RebootReason.NotInspected(unreached.why());
    }

    /// A process that runs is taken for a working member, unless it is frozen or says that it is cut off. It may
    /// only be hidden from the bot.
    private boolean mayBeUp(ObservedHost observed, UnitFacts unit) {
        var isFrozen = observed.inspection()
                .flatMap(HostExam::process)
                .filter(process -> process.state() != HostExam.EtcdProcess.State.RUNNING)
                .isPresent();
        var isCutOff = seen.findAnswerAt(host)
                .filter(view -> !health.isFollowedBy(view.status()))
                .isPresent();
        return members.stream().anyMatch(health::healthy)
                || (!members.isEmpty() && unit.running() && !isFrozen && !isCutOff);
    }

    private List<RebootReason> judgeRunning(ObservedHost observed, UnitFacts unit) {
        var reasons = new ArrayList<RebootReason>();
        BlockingFindings.findRestartBlocker(host, seen)
                .or(() -> NextBootDetector.detectBootRace(observed))
                .map(finding -> new RebootReason.Found(RebootCode.WOULD_NOT_START, finding))
                .or(() -> BlockingFindings.findHostBlocker(host, seen)
                        .map(finding -> new RebootReason.Found(RebootCode.HOST_NOT_READY, finding)))
                .ifPresent(reasons::add);
        if (reasons.isEmpty()) {
            findDoubt(observed).ifPresent(reasons::add);
        }
        // The detectors have already objected to a mask, and to a pod without its manifest.
        if (NextBootDetector.isNotEnabled(observed, unit) && !unit.awaitsManifest()) {
            reasons.add(new RebootReason.NotEnabled(unit.name()));
        } else if (unit.supervisor() instanceof SystemdUnit own
                && !own.fenced()
                && !NextBootDetector.isStartedByBoot(observed, unit)) {
            reasons.add(new StartUnchecked(Gap.STARTER_UNKNOWN, List.of()));
        }
        observed.member()
                .flatMap(member -> VersionStep.of(seen, member, host))
                .filter(step -> step.kind() != VersionStep.Kind.NONE)
                .map(step -> new RebootReason.VersionChanges(
                        step.from(),
                        step.to(),
                        StartGate.judgeSettings(StartRequest.toRejoin(host, seen), seen) instanceof StartVerdict.Final))
                .ifPresent(reasons::add);
        return reasons;
    }

    private Optional<RebootReason> findDoubt(ObservedHost observed) {
        if (!observed.isUp()
                || ObservedMember.at(host, seen)
                        .filter(ObservedMember::takesNoNewClient)
                        .isPresent()) {
            return Optional.of(RebootReason.Plain.NOT_SERVING);
        }
        var untried = observed.inspection().flatMap(HostExam::nextStart).map(StartTrial::untried);
        return untried.filter(List::isEmpty).isPresent()
                ? Optional.empty()
                : Optional.of(new StartUnchecked(Gap.INCOMPLETE, untried.orElse(List.of())));
    }

    private List<RebootReason> judgeDown(ObservedHost observed, UnitFacts unit) {
        if (staysDown(observed, unit)) {
            return members.isEmpty() ? List.of() : List.of(new RebootReason.AlreadyDown(true));
        }
        return switch (StartGate.judge(StartRequest.toRejoin(host, seen), seen)) {
            case StartVerdict.Safe _ -> members.isEmpty() ? List.of() : List.of(new RebootReason.AlreadyDown(false));
            case StartVerdict.Final(_, var from, var to) ->
                List.of(new RebootReason.AlreadyDown(false), new RebootReason.VersionChanges(from, to, true));
            case StartVerdict.Unsafe(_, var why, _) -> List.of(new RebootReason.UnsafeStart(why));
            case StartVerdict.Unknown(var why, _) -> List.of(new StartUnchecked(Gap.INCOMPLETE, List.of(why)));
        };
    }

    /// A mask in /run ends with the boot, and so does a mask of ours.
    private static boolean staysDown(ObservedHost observed, UnitFacts unit) {
        if (unit.isStartLocked()) {
            return true;
        }
        return unit.masked()
                ? unit.enablement().equals("masked") && !Mask.isOurs(unit)
                : NextBootDetector.isNotEnabled(observed, unit);
    }

    private static List<RebootReason> judgeMounts(ObservedHost observed) {
        return BootMountCheck.listFaults(observed)
                .<RebootReason>map(fault -> new RebootReason.Found(
                        fault.isCertain() ? RebootCode.WOULD_NOT_START : RebootCode.SEPARATE_DISK, fault.toFinding()))
                .toList();
    }
}
