package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.history.RunEvidence;
import dev.quorate.core.observe.RunEvidenceChecker;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.recording.RunEvidenceStore;
import dev.quorate.core.run.Mark;
import dev.quorate.core.run.MeasuredLoss;
import dev.quorate.core.run.RunProgress;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Proves that a run keeps the data, whatever its runbook. It goes only by the effects of the steps.
///
/// The evidence is stored before the run can harm it. The cluster is compared with it after each start, again when a
/// started member first serves as a voter, before each stop, and after the last step. Before a stop the evidence is
/// also renewed, so that it covers what clients have written during the run.
final class HistoryGuard {
    private final Plan plan;
    private final SourceReader source;
    private final RunEvidenceChecker checker;
    private final StartedDataCheck startedData;
    private final RunEvidenceStore store;
    private final LossMeter meter;

    /// The hosts whose voters were compared since their last start. A bot that has restarted compares all again.
    private final Set<Address> compared = new HashSet<>();

    private Optional<Mark> preparedFor = Optional.empty();

    HistoryGuard(SourceReader source, RunEvidenceStore store, LossMeter meter) {
        this.plan = source.plan();
        this.source = source;
        this.checker = source.checker();
        this.startedData = new StartedDataCheck(source.observer(), source.withPast());
        this.store = store;
        this.meter = meter;
    }

    void noteEarlierData(RunProgress progress, ClusterState seen) throws InterruptedException {
        meter.noteEarlierData(progress, seen, store.read().isPresent());
    }

    Optional<MeasuredLoss> measureLoss(RunProgress progress, ClusterState seen) throws InterruptedException {
        var evidence = store.read();
        meter.noteEarlierData(progress, seen, evidence.isPresent());
        return evidence.isEmpty() ? Optional.empty() : meter.measure(progress, seen, evidence.get());
    }

    /// Whether `prepare` must come before this step acts.
    boolean isDue(RunProgress progress, StepAttempt attempt, ClusterState seen) {
        if (attempt.mark().isUndo() || preparedFor.equals(Optional.of(attempt.mark()))) {
            return false;
        }
        var evidence = store.read();
        if (evidence.isEmpty()) {
            return source.isDue(progress, attempt);
        }
        var started = progress.startedHosts().keySet();
        var isRenewalDue = attempt.step().effects().stops() || evidence.get().isFromFile();
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear
                && mustBeServed(evidence.get(), started)
                && (isRenewalDue || !compared.containsAll(findVoting(started, seen)));
    }

    /// Stores the first evidence, or checks and renews it. Returns why the step must not act, if the data is gone.
    Optional<String> prepare(RunProgress progress, Mark mark, ClusterState seen) throws InterruptedException {
        var known = store.read();
        if (known.isEmpty()) {
            source.read(seen).ifPresent(store::save);
        } else if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
            // The new mark is read first, so that no loss between the two readings can become the evidence.
            var later = checker.readMark(seen, health);
            var verdict =
                    check(known.get(), progress, seen, progress.startedHosts().keySet(), false);
            if (verdict instanceof Verdict.Not(var why, _)) {
                return Optional.of(why);
            }
            store.save(known.get().renewedWith(later, verdict instanceof Verdict.Holds));
        }
        preparedFor = Optional.of(mark);
        return Optional.empty();
    }

    /// Like `checkAfter`, for a step whose own check has passed. That may have seen no more than a process.
    Optional<Verdict> checkAfterSuccess(RunProgress progress, StepAttempt attempt, ClusterState seen)
            throws InterruptedException {
        if (!attempt.mark().isUndo() && attempt.step().effects().starts().isPresent()) {
            var evidence = store.read();
            var loss = evidence.isPresent() ? startedData.findLoss(attempt, seen) : Optional.<String>empty();
            if (loss.isPresent()) {
                store.save(evidence.orElseThrow().missed(true));
                return Optional.of(reportLoss(loss.get(), evidence.orElseThrow(), progress));
            }
        }
        return checkAfter(progress, attempt, seen);
    }

    /// Returns whether the data is still there after this step. Empty if the step does not call for that check.
    Optional<Verdict> checkAfter(RunProgress progress, StepAttempt attempt, ClusterState seen)
            throws InterruptedException {
        if (attempt.mark().isUndo()) {
            return Optional.empty();
        }
        var effects = attempt.step().effects();
        var started = new HashSet<>(progress.startedHosts().keySet());
        if (effects.runsUnit()) {
            started.add(effects.host().orElseThrow());
            compared.remove(effects.host().orElseThrow());
        }
        var isLast = attempt.mark().step() == plan.steps().size();
        // Only voters are asked for their keys, so a learner is compared after its promotion.
        var hasStartedVoter = effects.runsUnit() && !isLearner(effects.host().orElseThrow(), seen);
        if (!isLast && !hasStartedVoter && compared.containsAll(findVoting(started, seen))) {
            return Optional.empty();
        }
        var evidence = store.read();
        if (evidence.isEmpty()) {
            return isLast ? Optional.of(Verdict.unchecked("I have no record of the earlier data")) : Optional.empty();
        }
        var hasRestarted = effects.runsUnit()
                && seen.isServingAt(effects.host().orElseThrow())
                && attempt.verify(seen) instanceof Verdict.Holds;
        return Optional.of(check(evidence.get(), progress, seen, started, hasRestarted));
    }

    /// Returns a warning if the data is gone after an abort, which may have started members too.
    String describeLossAfterAbort(RunProgress progress, ClusterState seen) throws InterruptedException {
        var evidence = store.read();
        // The abort of a recovery or a restore may be meant to bring back other data than that of its source.
        var servesSource = SourceReader.hasBegunStart(progress) && servesPlannedId(seen);
        if (evidence.isEmpty() || !(source.keepsWhatServes() || servesSource)) {
            return "";
        }
        return check(evidence.get(), progress, seen, Set.of(), false) instanceof Verdict.Not(var why, _)
                ? "WARNING: " + why + ". Before you change any member, ask `diagnose`."
                : "";
    }

    /// A reboot starts etcd outside of any step.
    void forgetComparisons() {
        compared.clear();
    }

    /// A cluster that serves before the source's first start has the data that the plan replaces.
    private static boolean mustBeServed(RunEvidence evidence, Set<Address> started) {
        return !evidence.isFromFile() || !started.isEmpty();
    }

    private static boolean isLearner(Address host, ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.learners().stream().anyMatch(learner -> learner.isAt(host));
    }

    private static List<Address> findVoting(Set<Address> hosts, ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? hosts.stream()
                        .filter(host -> health.healthyVoters().stream().anyMatch(voter -> voter.isAt(host)))
                        .toList()
                : List.of();
    }

    private Verdict check(
            RunEvidence evidence, RunProgress progress, ClusterState seen, Set<Address> started, boolean hasRestarted)
            throws InterruptedException {
        var term = hasRestarted && !evidence.isFromFile() ? evidence.mark().term() : evidence.logTerm();
        var verdict = checker.check(evidence.mark(), seen, started, term);
        if (verdict instanceof Verdict.Not(var why, _)) {
            store.save(evidence.missed(true));
            return reportLoss(why, evidence, progress);
        }
        // A joint start must get as far as a quorum, because no member can be asked for its keys before that.
        var awaitsQuorum = evidence.isFromFile() && !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear);
        if (evidence.wasMissed() && !awaitsQuorum) {
            // Writes and a compaction can remove every sign of a loss, so only a proof ends it.
            if (verdict instanceof Verdict.Unchecked) {
                return reportLoss(
                        "it was gone earlier in this run, and I cannot prove that it is back", evidence, progress);
            }
            store.save(evidence.missed(false));
        }
        compared.addAll(findVoting(started, seen));
        if (verdict instanceof Verdict.Holds && evidence.mark().unconfirmed().isPresent()) {
            verdict = Verdict.unchecked("I saw no loss, but could not compare the keys");
        }
        if (!(verdict instanceof Verdict.Unchecked)) {
            return verdict;
        }
        // A restore compacts the history, so a few writes may leave no key to compare. But only its data has this id.
        if (plan.makesItAnew() && servesPlannedId(seen)) {
            return Verdict.holds("the cluster has the id and the revision of the restored data");
        }
        return checker.areServed(evidence.stable(), seen) ? Verdict.unchecked(RunEvidence.ONLY_STABLE_KEYS) : verdict;
    }

    private boolean servesPlannedId(ClusterState seen) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.id().equals(plan.clusterId());
    }

    private Verdict reportLoss(String why, RunEvidence evidence, RunProgress progress) {
        return Verdict.never("Data is missing: " + why + ". Before this run, the data was " + evidence.location()
                + ". Delete nothing there" + describeBackups(progress)
                + ". Stop the clients if you can, because a repair may discard what they write now");
    }

    /// Names the copies that the run has made of that same data.
    private String describeBackups(RunProgress progress) {
        var done = plan.withSteps(plan.steps().subList(0, progress.verified()));
        var sentences = source.keepsWhatServes()
                ? done.actions(Action.SaveSnapshot.class)
                        .map(save -> ". The snapshot " + save.fileName() + " has the data from the start of this run")
                : done.actions(Action.CopyData.class)
                        .map(copy -> ". I copied that data to " + copy.dataDirectory() + "/member." + copy.suffix()
                                + " on " + copy.host());
        return sentences.collect(Collectors.joining());
    }
}
