package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.history.RunEvidence;
import dev.quorate.core.history.StableKeys;
import dev.quorate.core.observe.RunEvidenceChecker;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Step;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.text.Amounts;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Reads the evidence of the data that a plan goes on with: a snapshot, a member's files, or what the cluster serves.
record SourceReader(Plan plan, RunObserver observer, RunEvidenceChecker checker, UnaryOperator<ClusterState> withPast) {
    /// Whether the evidence must be read before this step acts. That is the first change, except for a member's files.
    /// Those may be readable only once etcd has stopped, so they are read before anything writes to them.
    boolean isDue(RunProgress progress, StepAttempt attempt) {
        if (findSnapshotPath().isPresent() || keepsWhatServes()) {
            return progress.isFirstChange(attempt.mark());
        }
        var action = attempt.action();
        var writesToSurvivor = action.effects().host().equals(plan.survivor())
                && (action.replacesData() || action.as(Action.CommitLog.class).isPresent());
        var awaitsBackup = plan.steps().stream()
                .skip(attempt.mark().step() - 1L)
                .anyMatch(step -> step.action().as(Action.PutBack.class).isPresent());
        return !hasBegunStart(progress)
                && !awaitsBackup
                && (writesToSurvivor || action.effects().runsUnit());
    }

    static boolean hasBegunStart(RunProgress progress) {
        return progress.plan().steps().stream()
                .limit(progress.begun())
                .anyMatch(step -> step.effects().runsUnit());
    }

    /// Empty if the source cannot be read.
    Optional<RunEvidence> read(ClusterState seen) throws InterruptedException {
        if (findSnapshotPath().isPresent()) {
            return findSnapshot().map(this::readSnapshot);
        }
        var survivor = plan.survivor();
        if (survivor.isPresent()) {
            return readFiles(
                    survivor.get(), seen.database(survivor.get()).isPresent() ? seen : observer.withHostData(seen));
        }
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health) {
            var places = health.healthyVoters().stream()
                    .map(voter -> locate(voter.address(), seen))
                    .sorted()
                    .toList();
            var mark = checker.readMark(seen, health);
            var stable = checker.readStableKeys(mark, seen, health);
            return Optional.of(new RunEvidence(mark, stable, 0, Amounts.list(places), false));
        }
        return readFurthestVoter(withPast.apply(observer.withAllData(seen)));
    }

    /// Whether the plan was made for a serving cluster, and puts no other data in its place.
    boolean keepsWhatServes() {
        return plan.survivor().isEmpty()
                && !plan.makesItAnew()
                && new FingerprintReader(plan.fingerprint()).isServedBy(plan.clusterId());
    }

    Optional<Snapshot> findSnapshot() {
        return findSnapshotPath()
                .flatMap(path -> checker.etcd().listSnapshots().stream()
                        .filter(one -> one.isSourceOf(path))
                        .findFirst());
    }

    private Optional<String> findSnapshotPath() {
        return plan.actions(Action.SendSnapshot.class)
                .map(Action.SendSnapshot::fileName)
                .findFirst();
    }

    private RunEvidence readSnapshot(Snapshot snapshot) {
        var last = checker.etcd().readLastChange(snapshot);
        var end = new Sighting(
                plan.clusterId(), last.map(StoredChange::revision).orElse(snapshot.revision()), 0, snapshot.at());
        return RunEvidence.ofFile(end, last, StableKeys.NONE, 0, "in the snapshot " + snapshot.fileName());
    }

    /// A quorum that returns must have all that any of its members had applied. The files of one that answers may be
    /// unread.
    private Optional<RunEvidence> readFurthestVoter(ClusterState seen) {
        var started = plan.steps().stream()
                .map(Step::effects)
                .filter(Effects::runsUnit)
                .flatMap(effects -> effects.host().stream());
        var hosts = Stream.concat(
                        started,
                        seen.answered().stream().map(view -> view.endpoint().address()))
                .filter(host -> seen.host(host).flatMap(Lineage::logOn).equals(Optional.of(plan.clusterId())))
                .filter(this::keepsDataOn)
                .distinct()
                .toList();
        return Copy.furthestFirst(hosts, host -> Copy.on(host, seen)).stream()
                .flatMap(host -> readFiles(host, seen).stream())
                .findFirst();
    }

    private boolean keepsDataOn(Address host) {
        return plan.actions(Action.SetAside.class)
                .noneMatch(aside -> aside.host().equals(host));
    }

    /// etcd 2 has only a log, and a restore keeps only the database.
    private Optional<RunEvidence> readFiles(Address host, ClusterState seen) {
        var database = seen.database(host);
        var log = seen.data(host).flatMap(HostView.DataDirectory::end);
        if (database.isEmpty() && log.isEmpty()) {
            return Optional.empty();
        }
        var term = plan.makesItAnew() ? 0 : log.map(LogEnd::term).orElse(0L);
        var index = plan.makesItAnew() ? 0 : log.map(LogEnd::commit).orElse(0L);
        var end = new Sighting(
                plan.clusterId(), database.map(DatabaseEnd::revision).orElse(0L), index, seen.at());
        var stable = database.map(DatabaseEnd::oldest).map(StableKeys::of).orElse(StableKeys.NONE);
        return Optional.of(
                RunEvidence.ofFile(end, database.flatMap(DatabaseEnd::newest), stable, term, locate(host, seen)));
    }

    private static String locate(Address host, ClusterState seen) {
        return seen.pod(host)
                .map(SourceReader::locate)
                .orElseGet(() ->
                        seen.data(host).map(data -> "in " + data.path() + " ").orElse("") + "on " + host);
    }

    private static String locate(PodFacts pod) {
        var volume = pod.claim()
                .flatMap(PodFacts.Claim::volume)
                .or(() -> pod.template().dataVolume().map(PodTemplate.Volume::name));
        return "in " + volume.map(name -> "the volume " + name + " of ").orElse("") + pod.name()
                + pod.status()
                        .flatMap(PodFacts.Status::node)
                        .map(node -> " on the node " + node)
                        .orElse("");
    }
}
