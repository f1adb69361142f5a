package dev.quorate.core.run;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.gate.Safeguard;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A host that has booted since the run last accepted it, and the approved steps that put back what the boot took.
///
/// A boot empties /run, so our mask, drop-in and settings are gone. An enabled unit starts with its own settings.
///
/// - Where the run has started etcd, the log says who it is. It only has to run.
/// - Where the run holds etcd down, the steps since the mask run again, as far as they do not hold any more.
/// - Elsewhere nothing of ours was lost.
public record RebootRecovery(RunProgress run, Address host, ClusterState seen) {

    /// An approved step that runs again. `action` is the step's own, but never overwrites what that has set aside.
    public record RepeatedStep(int step, Check before, Action action, Check after) {}

    /// What a step leaves on its host, as far as a boot matters.
    private enum HostEffect {
        MASK,
        NO_DATA,
        DATA,
        READY_TO_START,
        PROCESS,
        LASTING
    }

    /// Returns the hosts that are the same machines as before, with another boot id.
    public static List<RebootRecovery> findReboots(RunProgress run, ClusterState seen) {
        var known = new FingerprintReader(run.baseline());
        var machineIds = known.machineIds();
        var bootIds = known.bootIds();
        return seen.hosts().stream()
                .filter(view -> view.pod().isEmpty()
                        && view.seen()
                                .filter(facts -> facts.machineId().equals(machineIds.get(view.address()))
                                        && !facts.bootId().equals(bootIds.get(view.address())))
                                .isPresent())
                .map(view -> new RebootRecovery(run, view.address(), seen))
                .toList();
    }

    /// Returns the steps to repeat for all of these hosts, in the order of the plan.
    public static List<RepeatedStep> stepsToRepeat(List<RebootRecovery> reboots) {
        return reboots.stream()
                .flatMap(reboot -> reboot.stepsToRepeat().stream())
                .distinct()
                .sorted(Comparator.comparingInt(RepeatedStep::step))
                .toList();
    }

    public String bootId() {
        return seen.facts(host).orElseThrow().bootId();
    }

    /// Says why the host is not fit for the plan after its boot. It may become so, as when a disk is mounted late.
    public Optional<String> findObstacle() {
        if (plan().focus().stream().noneMatch(focus -> focus.address().equals(host))) {
            return Optional.empty();
        }
        var absent = seen.facts(host).orElseThrow().symptoms().absentMounts();
        if (!absent.isEmpty()) {
            return Optional.of(absent.getFirst().directory() + " is not mounted");
        }
        if (lastStepWithEffect(HostEffect.PROCESS).isPresent() && !lacksPodManifest()) {
            return holdsMemberWal()
                    ? Optional.empty()
                    : Optional.of("its data directory does not contain the member's write-ahead log");
        }
        var isSetAside = IntStream.rangeClosed(1, Math.max(run.begun(), run.verified()))
                .anyMatch(number -> hostEffectOf(number) == HostEffect.NO_DATA);
        return isSetAside
                        || !plan().fingerprint().hasLogOn(host)
                        || new FingerprintReader(Fingerprint.of(seen)).hasSameDataAs(plan().fingerprint(), host)
                ? Optional.empty()
                : Optional.of("its data directory no longer contains the same write-ahead log");
    }

    /// Without a quorum there is no list, and the cluster's id decides.
    private boolean holdsMemberWal() {
        return seen.wal(host)
                .filter(log -> log.cluster().equals(plan().clusterId()))
                .filter(log -> !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)
                        || health.member(log.member()).isPresent())
                .isPresent();
    }

    /// Evaluates the check before a step. A host that is to join must be empty, so that it brings no other identity.
    /// But after a boot it may hold the log of the very member that this run added. That member has answered the
    /// leader, and must never start empty again.
    public static Verdict evaluatePrecondition(RunProgress run, Check check, ClusterState seen) {
        return check instanceof HostCheck.NoData(var host, _) && hasJoined(run, host, seen)
                ? Verdict.holds(host + " has the write-ahead log of the new member")
                : check.on(seen);
    }

    /// Like `evaluatePrecondition`, for the step at the mark. A start that has failed may also have left files, but
    /// no log.
    public static Verdict evaluateNextPrecondition(RunProgress run, ClusterState seen) {
        var step = run.plan().step(run.mark().step());
        return step.action().effects().starts().isPresent()
                        && step.before() instanceof HostCheck.NoData(var host, _)
                        && run.begun() == run.mark().step()
                        && seen.data(host).filter(data -> !data.tellsWhoItIs()).isPresent()
                ? Verdict.holds(host + " has no write-ahead log")
                : evaluatePrecondition(run, step.before(), seen);
    }

    private static boolean hasJoined(RunProgress run, Address host, ClusterState seen) {
        var plan = run.plan();
        var withList = ClusterHealth.of(seen) instanceof ClusterHealth.Clear ? Fingerprint.of(seen) : run.baseline();
        var added = plan.steps().subList(0, run.begun()).stream()
                .flatMap(step -> step.action().adds().stream())
                .reduce((_, later) -> later);
        return seen.wal(host)
                .filter(log -> log.cluster().equals(plan.clusterId()))
                .map(log -> new FingerprintReader(withList).members().get(log.member()))
                .filter(member ->
                        added.stream().anyMatch(url -> member.peerUrls().equals(List.of(url.toString()))))
                .isPresent();
    }

    private List<RepeatedStep> stepsToRepeat() {
        var maskStep = lastStepWithEffect(HostEffect.MASK).orElse(0);
        var startStep = lastStepWithEffect(HostEffect.PROCESS).orElse(0);
        if (startStep > maskStep && startStep + 1 == run.mark().step() && mayLackForceFlag(startStep)) {
            return Stream.concat(repeatStepsSince(maskStep).stream(), Stream.of(repeatStart(startStep)))
                    .toList();
        }
        if (startStep > maskStep) {
            return lacksPodManifest() ? List.of() : List.of(repeatStart(startStep));
        }
        return maskStep == 0 || hasStartedAsPlanned() || isMemberHealthyAgain(maskStep)
                ? List.of()
                : repeatStepsSince(maskStep);
    }

    /// Returns the start again, if the run has started etcd on this host, and it is stopped with its own data intact.
    public Optional<RepeatedStep> findStartToRepeat() {
        return Optional.ofNullable(run.startedHosts().get(host))
                .filter(_ -> seen.unit(host)
                        .filter(unit -> unit.stopped() && !unit.masked())
                        .isPresent())
                .filter(_ -> !lacksPodManifest() && findObstacle().isEmpty())
                .filter(_ -> new StartSafety(seen, StartRequest.toRejoin(host, seen))
                        .defect()
                        .isEmpty())
                .map(this::repeatStart);
    }

    private RepeatedStep repeatStart(int number) {
        var unit = plan().focusOf(plan().step(number)).orElseThrow().unit();
        return new RepeatedStep(number, new Check.Anything(), actionOf(number), new HostCheck.Runs(host, unit));
    }

    /// Without its manifest, kubelet starts no etcd.
    private boolean lacksPodManifest() {
        return seen.unit(host).filter(unit -> unit.supervisor().isParked()).isPresent();
    }

    /// Whether the boot has done all that the next steps would do, up to the start.
    private boolean hasStartedAsPlanned() {
        for (var number = run.mark().step(); number <= run.stepCount() && isOnThisHost(number); number++) {
            if (!(plan().step(number).after().on(seen) instanceof Verdict.Holds)) {
                return false;
            }
            if (hostEffectOf(number) == HostEffect.PROCESS) {
                return !mayLackForceFlag(number);
            }
        }
        return false;
    }

    /// A boot starts the survivor without force-new-cluster. It answers then, and waits for the others for ever.
    private boolean mayLackForceFlag(int number) {
        return actionOf(number).change() instanceof Change.StandAlone
                && !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear);
    }

    /// A member that was to be given up has come back healthy. The check before the next step says so.
    private boolean isMemberHealthyAgain(int maskStep) {
        var step = plan().step(maskStep);
        return step.risk() != Risk.DISASTER
                && step.before() instanceof ClusterCheck.StillDown(var member)
                && ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.member(member).filter(health::healthy).isPresent();
    }

    private List<RepeatedStep> repeatStepsSince(int maskStep) {
        var repeats = new ArrayList<RepeatedStep>();
        repeats.add(new RepeatedStep(
                maskStep,
                new Check.Anything(),
                actionOf(maskStep),
                plan().step(maskStep).after()));
        for (var number = maskStep + 1; number <= lastDoneStep(); number++) {
            var step = plan().step(number);
            var stays = lastStepWithEffect(HostEffect.DATA).orElse(0) < number && !hasJoined(run, host, seen);
            if (hostEffectOf(number) == HostEffect.READY_TO_START || comparesStoredData(number)) {
                repeats.add(new RepeatedStep(number, step.before(), step.action(), step.after()));
            } else if (hostEffectOf(number) == HostEffect.NO_DATA && stays) {
                repeats.add(new RepeatedStep(number, step.before(), withBootSuffix(step), step.after()));
            }
        }
        return repeats;
    }

    /// etcd may have run meanwhile, so a comparison is repeated for as long as all data is where it was compared.
    private boolean comparesStoredData(int number) {
        var step = plan().step(number);
        return !step.changes()
                && step.after().details().contains(Detail.ALL_STORED_DATA)
                && plan().steps().subList(number, Math.max(number, run.begun())).stream()
                        .map(later -> hostEffectOf(later.action()))
                        .noneMatch(hostEffect -> hostEffect == HostEffect.NO_DATA || hostEffect == HostEffect.PROCESS);
    }

    private Action withBootSuffix(Step step) {
        var aside = (Action.SetAside) step.action();
        return new Action.SetAside(
                host,
                aside.dataDirectory(),
                aside.suffix() + Safeguard.BOOT_INFIX + bootId().substring(0, Math.min(8, bootId().length())));
    }

    /// Returns the last step that is done. A rename counts even if the boot came before its verification.
    private int lastDoneStep() {
        var next = run.mark().step();
        var isRenamed = next <= run.begun()
                && actionOf(next)
                        .as(Action.SetAside.class)
                        .filter(this::isSetAsideDone)
                        .isPresent();
        return isRenamed ? next : next - 1;
    }

    private boolean isSetAsideDone(Action.SetAside aside) {
        var entry = new HostCheck.DataEntry(aside.host(), aside.dataDirectory(), "member." + aside.suffix());
        return entry.on(seen) instanceof Verdict.Holds;
    }

    private OptionalInt lastStepWithEffect(HostEffect what) {
        return IntStream.rangeClosed(1, lastDoneStep())
                .filter(number -> hostEffectOf(number) == what)
                .max();
    }

    private HostEffect hostEffectOf(int number) {
        return isOnThisHost(number) ? hostEffectOf(actionOf(number)) : HostEffect.LASTING;
    }

    private static HostEffect hostEffectOf(Action action) {
        return switch (action) {
            case Action.Fence _, Action.StopMember _ -> HostEffect.MASK;
            case Action.SetAside _ -> HostEffect.NO_DATA;
            case Action.RestoreData _, Action.PutBack _ -> HostEffect.DATA;
            case Action.CommitLog _, Action.WriteSettings _, Action.WriteDropIn _, Action.UnmaskAndReload _ ->
                HostEffect.READY_TO_START;
            case Action.Starts _, Action.UnmaskAndStart _ -> HostEffect.PROCESS;
            case Action.RemoveDropIn _,
                    Action.RemoveSettings _,
                    Action.MoveManifest _,
                    Action.StartDependents _,
                    Action.Mount _,
                    Action.ChangeOwner _,
                    Action.OnCertificates _,
                    Action.Reload _,
                    Action.LockStart _,
                    Action.Disable _,
                    Action.Enable _,
                    Action.CopyData _,
                    Action.BackUpData _,
                    Action.SendSnapshot _,
                    PodAction _,
                    Action.OnCluster _,
                    Action.Look _ -> HostEffect.LASTING;
        };
    }

    private boolean isOnThisHost(int number) {
        return actionOf(number).effects().host().filter(host::equals).isPresent();
    }

    private Action actionOf(int number) {
        return plan().step(number).action();
    }

    private Plan plan() {
        return run.plan();
    }
}
