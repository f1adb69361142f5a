package dev.quorate.core.plan;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.assessment.safety.Arithmetic;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.fingerprint.Fingerprint;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What will be done, as a value. The [Digest] that people approve is the hash of its stored form.
///
/// - `observedAt`: the start of the observation that the plan was made from; `fingerprint`: what that observation
///   showed
/// - `start`: who votes and who is healthy before the first step
/// - `focus`: the hosts that the plan works on
/// - `remarks`: what the approver must know and the steps do not show
@Copyable
public record Plan(
        String title,
        Ask ask,
        ClusterId clusterId,
        String versions,
        Instant observedAt,
        Fingerprint fingerprint,
        Arithmetic start,
        List<HostFocus> focus,
        Remarks remarks,
        List<Step> steps)
        implements Planned, PlanBuilder.With {
    public Plan {
        focus = List.copyOf(focus);
        steps = List.copyOf(steps);
    }

    /// The remarks as they are printed.
    public List<String> remarkTexts() {
        return remarks.all().stream().map(Remark::text).toList();
    }

    /// Returns a copy with additional remarks for the approver.
    public Plan withMoreRemarks(List<Remark> more) {
        return withRemarks(
                new Remarks(Stream.concat(remarks.all().stream(), more.stream()).toList()));
    }

    public Plan withMoreNotes(List<String> more) {
        return withMoreRemarks(Remarks.notes(more).all());
    }

    /// Returns the remarks on earlier denials, without their label. They quote people.
    public List<String> denials() {
        return remarks.wordsOfKind(Remark.Kind.DENIED).toList();
    }

    public Plan askedBy(String person) {
        return withAsk(new Ask(ask.runbook(), ask.cluster(), ask.slots(), ask.reason(), person));
    }

    /// What is known of the host that the step works on; empty for a step on the cluster.
    public Optional<HostFocus> focusOf(Step step) {
        return step.effects()
                .host()
                .or(() -> step.after() instanceof PodCheck check
                        ? Optional.of(check.pod().host())
                        : Optional.empty())
                .flatMap(at ->
                        focus.stream().filter(host -> host.address().equals(at)).findFirst());
    }

    /// Returns the pod at this address, if the plan changes it.
    public Optional<PodTarget> podOn(Address host) {
        return actions(PodAction.class)
                .map(PodAction::pod)
                .filter(pod -> pod.host().equals(host))
                .findFirst();
    }

    /// Returns the etcd generation that the plan is for, or V3 if its version cannot be parsed.
    public Generation generation() {
        return Version.parse(versions).map(Version::generation).orElse(Generation.V3);
    }

    /// Whether the cluster has keys without revisions, some of which may be hidden.
    public boolean hasV2Keys() {
        return generation() == Generation.V2 || remarks().has(Remark.Kind.V2_KEYS);
    }

    /// Whether the plan restores a snapshot or a database into a new cluster. `clusterId` is then the new id.
    public boolean makesItAnew() {
        return steps.stream().anyMatch(step -> step.effects().explains().contains(new Effects.Fact.Identity()));
    }

    /// Returns the host from whose own data a recovery continues: it starts alone, or its database is restored.
    public Optional<Address> survivor() {
        return steps.stream()
                .map(Step::action)
                .filter(action -> action.change() instanceof Change.StandAlone
                        || action.as(Action.RestoreData.class)
                                .flatMap(Action.RestoreData::fromAside)
                                .isPresent())
                .flatMap(action -> action.effects().host().stream())
                .findFirst();
    }

    /// Returns the hosts of each side, if the plan rebuilds a split cluster from one of them. Empty for any other
    /// plan.
    public List<List<Address>> hostsBySplitSide() {
        return steps.stream()
                .flatMap(step -> step.after() instanceof RecoveryCheck.FurthestOfSide(_, var sides, _)
                        ? sides.stream()
                        : Stream.empty())
                .toList();
    }

    /// Returns the hosts on which a restore founds the new cluster. Empty for any other plan.
    public List<Address> founders() {
        return actions(Action.RestoreData.class).map(Action.RestoreData::host).toList();
    }

    /// Returns the hosts that a restore stops and empties, and leaves to a later `add member`.
    public List<Address> leftToJoin() {
        return focus.stream()
                .map(HostFocus::address)
                .filter(host -> makesItAnew() && !founders().contains(host))
                .filter(host -> actions(PodAction.StartInPod.class)
                        .noneMatch(join -> join.host().equals(host)))
                .toList();
    }

    /// Returns the hosts that the plan cannot reach, and on which the bot stops etcd if they come back.
    public List<Address> stopsOnReturn() {
        return remarks.ofKind(Remark.Kind.STOPS_ON_RETURN)
                .flatMap(remark -> remark.host().stream())
                .map(Address::new)
                .toList();
    }

    /// Whether the card says that a start makes an upgrade final. A restart says so by its point of no return.
    public boolean finishesUpgrade() {
        return remarks.has(Remark.Kind.FINAL_UPGRADE)
                || steps.stream()
                        .anyMatch(step ->
                                step.effects().runsUnit() && step.pointOfNoReturn() && step.risk() == Risk.DESTRUCTIVE);
    }

    /// Returns the actions of one kind in the order of the steps, for texts that quote their parameters.
    public <T extends Action> Stream<T> actions(Class<T> kind) {
        return steps.stream().flatMap(step -> step.action().as(kind).stream());
    }

    /// Whether the plan is one for `accept data loss`.
    public boolean givesUpData() {
        return acceptedLoss().isPresent()
                || steps.stream().anyMatch(step -> step.after() instanceof DataCheck.DeletionAccepted);
    }

    /// Returns the break that the plan ends without a repair, if it is one for `accept data loss`.
    public Optional<DataCheck.LossAccepted> acceptedLoss() {
        return steps.stream()
                .flatMap(step -> step.after() instanceof DataCheck.LossAccepted loss ? Stream.of(loss) : Stream.empty())
                .findFirst();
    }

    /// Whether the plan writes keys. It then needs a quorum, and no particular member or host.
    public boolean restoresKeys() {
        return actions(Action.OnKeys.class).findAny().isPresent();
    }

    public boolean renewsCertificates() {
        return steps.stream().anyMatch(step -> step.after() instanceof CertificateCheck);
    }

    /// Whether the plan only removes what an earlier one left, so that its request can be planned afterwards.
    public boolean onlyClears() {
        return steps.getLast().after() instanceof HostCheck.Cleared;
    }

    /// Whether its request can be planned only after it. It clears, or it makes the volumes of pods readable.
    public boolean onlyPrepares() {
        return onlyClears() || steps.getLast().after() instanceof PodCheck.ShellContainerRuns;
    }

    /// Whether the plan only stops etcd on a host and keeps it stopped. It takes no side on which data is the
    /// cluster's.
    public boolean onlyStops() {
        return actions(Action.LockStart.class).findAny().isPresent()
                && actions(Action.SetAside.class).findAny().isEmpty()
                && actions(Action.Starts.class).findAny().isEmpty();
    }

    /// Whether the step stops a member of a cluster of one or two, as the card has announced.
    public boolean causesOutage(Step step) {
        return step.effects().quorum() instanceof Change.Stop
                && start.quorum().voters() <= 2
                && start.quorum().holds();
    }

    public Risk risk() {
        return steps.stream().map(Step::risk).max(Risk::compareTo).orElse(Risk.READ_ONLY);
    }

    public Forecast forecast() {
        return Forecast.of(start, steps);
    }

    /// Returns who votes and who is healthy once this many steps are done.
    public Arithmetic membersAfter(int done) {
        var restores = Forecast.listRestores(steps);
        var members = start;
        for (var step : steps.stream().limit(done).toList()) {
            members = Forecast.applyStep(members, step, restores);
        }
        return members;
    }

    /// Steps are counted from 1, as people do.
    public Step step(int number) {
        return steps.get(number - 1);
    }

    /// Whether the step's own action cannot be undone. Only such a step is shown as having no way back.
    public boolean isIrreversible(int number) {
        var step = step(number);
        if (opensDataToClients(number)) {
            return true;
        }
        var effects = step.effects();
        return step.pointOfNoReturn()
                && (effects.runsUnit()
                        ? step.risk() == Risk.DESTRUCTIVE || remarks.has(Remark.Kind.FINAL_UPGRADE)
                        : step.changes() && effects.host().isEmpty());
    }

    /// Whether the step is a point of no return only to keep `abort` from undoing the steps before it, as a
    /// comparison, a wait or a reload can be.
    public boolean onlyLimitsAbort(int number) {
        return step(number).pointOfNoReturn() && !isIrreversible(number);
    }

    /// Whether this start lets clients write to recovered or restored data: a lone start, or the start that completes
    /// the majority of a restored cluster. Its undo is only for the case that etcd does not come up.
    private boolean opensDataToClients(int number) {
        var step = step(number);
        if (step.action().change() instanceof Change.StandAlone) {
            return step.after() instanceof RecoveryCheck.MayServe || step.pointOfNoReturn();
        }
        return step.effects().runsUnit()
                && makesItAnew()
                && !membersAfter(number - 1).quorum().holds()
                && membersAfter(number).quorum().holds();
    }

    /// Whether this step is on the way from the stop of a serving member to its start with the same data, or is that
    /// start. That member's vote may be the one that the cluster lacks, so the step must not wait for the cluster.
    public boolean bringsBack(int number) {
        return IntStream.range(1, Math.min(number, steps.size())).anyMatch(stop -> number <= findRestart(stop));
    }

    /// Returns the step that starts the voter which this one stops, or 0. The steps in between may read, and may change
    /// that host's files other than its data.
    private int findRestart(int number) {
        var stop = step(number).effects();
        if (!(stop.quorum() instanceof Change.Stop)) {
            return 0;
        }
        for (var later = number + 1; later <= steps.size(); later++) {
            var step = step(later);
            var isOnHost = step.effects().host().equals(stop.host());
            if (isOnHost && step.effects().quorum() instanceof Change.Start) {
                return later;
            }
            if (step.changes() && (!isOnHost || step.action().replacesData())) {
                return 0;
            }
        }
        return 0;
    }

    /// Whether this step compares the members' data after all changes to the cluster.
    public boolean isLastComparison(int number) {
        return number == countRepairSteps() && step(number).after() instanceof DataCheck.SameData;
    }

    /// Whether all changes to the cluster come before this step, so that an abort here undoes nothing.
    public boolean isAfterLastChange(int number) {
        return isLastComparison(number) || (number > countRepairSteps() && number <= steps.size());
    }

    /// Counts the steps without those at the end that start dependent units.
    private long countRepairSteps() {
        return steps.reversed().stream()
                .dropWhile(
                        step -> step.action().as(Action.StartDependents.class).isPresent())
                .count();
    }
}
