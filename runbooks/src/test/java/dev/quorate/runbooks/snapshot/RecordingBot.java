package dev.quorate.runbooks.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.changelog.ChangeLogFolder;
import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.RecordedSnapshotUses;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.AcceptedDeletion;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.GivenUpHistory;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.plan.LatestRestoreGuard;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.question.Questions;
import dev.quorate.core.snapshot.ChangeLogSettings;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.core.snapshot.SnapshotPorts;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.snapshot.SnapshotSchedule;
import dev.quorate.core.snapshot.SnapshotScheduler;
import dev.quorate.core.snapshot.SnapshotSource;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.SceneFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The real schedule, change log, copies, questions and restore plans, over a [ModelEtcd]. What the audit record and
/// the stored break would say is kept by hand.
final class RecordingBot implements AutoCloseable {
    static final Duration EVERY = Duration.ofHours(1);

    final SettableClock clock = new SettableClock(Scene.AT);
    final List<String> room = new ArrayList<>();
    final MemoryLogStorage logCopies = new MemoryLogStorage();
    final ModelEtcd etcd;

    /// Both take effect at the next restart.
    boolean isWatched;

    boolean hasEtcd = true;

    private final LockstepThreads threads = new LockstepThreads(clock);
    private final MemoryPlace place = new MemoryPlace(clock);
    private final SnapshotSchedule schedule;
    private SnapshotScheduler scheduler;
    private Lineage lineage = Lineage.of(Scene.CLUSTER);
    private Optional<Sighting> lastSighting = Optional.empty();
    private boolean isRunning;

    RecordingBot(Path folder, int keep) {
        etcd = new ModelEtcd(clock, new ModelFolder(folder));
        schedule = new SnapshotSchedule(EVERY, RetentionPolicy.keepLast(keep), Optional.of(ChangeLogSettings.DEFAULT));
        restart();
    }

    void restart() {
        close();
        var programs = new ModelPrograms(etcd.folder, hasEtcd);
        var log = new SnapshotPorts.ChangeLogPorts(
                new ChangeLogFolder(etcd.folder.path().resolve("changes")),
                new ChangeLogFolder(etcd.folder.path().resolve("fetched")),
                programs,
                Optional.of(logCopies));
        var source = new SnapshotSource(etcd, () -> CountingCluster.ENDPOINTS);
        scheduler = new SnapshotScheduler(
                List.of(new SnapshotPorts(
                        Scene.NAME,
                        Optional.of(schedule),
                        source,
                        etcd.folder,
                        programs,
                        Optional.of(place),
                        Optional.of(log))),
                new SnapshotScheduler.Context(List::of, _ -> lineage, _ -> isWatched, (_, text) -> room.add(text)),
                () -> isRunning,
                threads,
                threads);
        isRunning = true;
    }

    /// Only the off-site storage is left.
    void reinstall() {
        close();
        etcd.folder.replaceDisk();
        lineage = Lineage.UNKNOWN;
        lastSighting = Optional.empty();
        restart();
    }

    @Override
    public void close() {
        isRunning = false;
        threads.wakeAll();
    }

    void after(Duration time) {
        clock.advance(time);
        threads.wakeAll();
        scheduler.tick();
        if (etcd.isUp) {
            lastSighting = Optional.of(sight());
        }
    }

    private Sighting sight() {
        return new Sighting(etcd.id, etcd.data.revision, etcd.data.revision, clock.now());
    }

    boolean knowsOfBreak() {
        return lineage.continuity().openBreak().isPresent();
    }

    /// The first break stays, and a bot that has never seen the cluster notices none.
    void noticeBreak(long firstLost) {
        if (lastSighting.isPresent() && !knowsOfBreak()) {
            var lost = lastSighting.get();
            var sign = etcd.data.revision < lost.revision()
                    ? HistoryBreak.Sign.LOWER_REVISION
                    : HistoryBreak.Sign.OTHER_KEYS;
            var fork = new HistoryBreak.Fork(0, firstLost, lost.at());
            var members = Set.of(Scene.id(1), Scene.id(2), Scene.id(3));
            lineage = lineage.withContinuity(new Continuity.Broken(new HistoryBreak(
                    lost, sight(), clock.now(), sign, fork, Set.of(), members, Map.of(), Map.of(), Map.of())));
        }
    }

    /// People approve `accept data loss`. After a deletion they save a snapshot too, as its card asks.
    void acceptLoss() {
        var uses = lineage.snapshots();
        if (!knowsOfBreak()) {
            var left = etcd.data.count();
            var deletions = new ArrayList<>(uses.deletions());
            deletions.add(new AcceptedDeletion(etcd.id, left.revision(), left.keys()));
            record(
                    uses.withDeletions(deletions)
                            .withNoticed(List.of())
                            .withRestoredRevision(0)
                            .withKeySources(Map.of()),
                    lineage.continuity());
            save(Provenance.Purpose.REQUESTED);
            return;
        }
        var givenUp = List.of(new GivenUpHistory(clock.now(), 0));
        record(
                new RecordedSnapshotUses(
                        uses.saved(),
                        uses.restored(),
                        givenUp,
                        Optional.of(clock.now()),
                        List.of(),
                        List.of(),
                        0,
                        Map.of()),
                Continuity.unchecked());
    }

    /// Does what the plan would: it saves the data of a cluster that serves, and gives the new one another id.
    void restore(Snapshot source, boolean bumpsRevision, boolean closesBreak) {
        if (etcd.isUp) {
            save(Provenance.Purpose.BEFORE_RESTORE);
        }
        var uses = lineage.snapshots();
        lastSighting.ifPresent(seen -> lineage = lineage.withSighting(seen));
        etcd.isUp = false;
        after(Duration.ofSeconds(10));
        var data = etcd.folder.dataOf(source.sha256());
        etcd.startWith(bumpsRevision ? data.bumpTo(Math.max(data.revision, lineage.reached()) + 1_000_000) : data);
        etcd.id = new ClusterId(clock.now().getEpochSecond());
        var settled = closesBreak ? Optional.of(clock.now()) : uses.settled();
        record(
                new RecordedSnapshotUses(
                        uses.saved(),
                        Optional.of(source.fileName()),
                        uses.givenUp(),
                        settled,
                        uses.deletions(),
                        List.of(),
                        0,
                        Map.of()),
                closesBreak ? Continuity.unchecked() : lineage.continuity());
    }

    private void save(Provenance.Purpose purpose) {
        var name = "plan-" + etcd.saved.size() + ".db";
        etcd.save(name);
        var uses = lineage.snapshots();
        var saved = new HashMap<>(uses.saved());
        saved.put(name, purpose);
        record(
                uses.withSaved(saved)
                        .withNoticed(List.of())
                        .withRestoredRevision(0)
                        .withKeySources(Map.of()),
                lineage.continuity());
    }

    private void record(RecordedSnapshotUses uses, Continuity continuity) {
        var had = Stream.concat(lineage.had().stream(), Stream.of(etcd.id))
                .distinct()
                .toList();
        lineage = Lineage.UNKNOWN
                .withHad(had)
                .withOwn(Set.copyOf(had))
                .withReached(lineage.reached())
                .withSnapshots(uses)
                .withContinuity(continuity);
    }

    ClusterState look() {
        if (!etcd.isUp) {
            return lookWithoutDisks();
        }
        return look(
                CountingCluster.ENDPOINTS.stream()
                        .map(url -> etcd.observe(url, EVERY))
                        .toList(),
                List.of());
    }

    private ClusterState look(List<EndpointView> endpoints, List<HostView> hosts) {
        var before = lineage.continuity().openBreak().map(HistoryBreak::lost).or(() -> lastSighting);
        return ClusterState.of(Scene.NAME, clock.now(), endpoints, hosts, etcd.folder.snapshots())
                .withBefore(before)
                .withLineage(before.map(lineage::withSighting).orElse(lineage))
                .withSchedule(scheduler.scheduleState(Scene.NAME));
    }

    /// What the bot would see if all disks of the cluster died now.
    ClusterState lookWithoutDisks() {
        var scene = SceneFactory.OLD.of(3);
        IntStream.rangeClosed(1, 3)
                .forEach(host -> scene.silent(host).host(host, Flavor::idle).host(host, SceneHost::wiped));
        var seen = scene.state();
        return look(seen.endpoints(), seen.hosts());
    }

    /// Answers `restore cluster from WORD`, as `PlanRequestHandler` does.
    Planned plan(String word) {
        var supplied = scheduler.obtain(Scene.NAME, word, _ -> {});
        var seen = lookWithoutDisks();
        var name = supplied instanceof SnapshotProvider.Ready ready ? ready.fileName() : Optional.<String>empty();
        return name.filter(_ -> word.equals("latest"))
                .<Planned>flatMap(file -> LatestRestoreGuard.findRefusal(
                        seen,
                        Survey.chooseRestore(seen),
                        SnapshotCatalog.of(seen).findByName(file)))
                .orElseGet(() -> SnapshottingBot.complete(supplied, SnapshottingBot.plan(name.orElse(word), seen)));
    }

    String answer(String question, ClusterState seen) {
        return Questions.all().stream()
                .filter(one -> one.phrase()
                        .parts()
                        .getFirst()
                        .equals(Phrase.of(question).parts().getFirst()))
                .findFirst()
                .orElseThrow()
                .answer(Optional.empty(), seen, (_, _) -> Optional.empty())
                .text();
    }

    ChangeSummary summarize(Instant from, Instant to) throws IOException {
        var query = new ChangeQuery(KeyPattern.ALL, Set.of(ChangeKind.values()), Map.of());
        return scheduler.summarizeChanges(Scene.NAME, query, from, to);
    }

    /// Gets the file for a name or a moment, and saves the time that a plan takes.
    ModelData obtain(String word) {
        var supplied = scheduler.obtain(Scene.NAME, word, _ -> {});
        assertThat(supplied).as("%s can be restored: %s", word, supplied).isInstanceOf(SnapshotProvider.Ready.class);
        return etcd.folder.dataOf(
                findFile(((SnapshotProvider.Ready) supplied).fileName().orElse(word))
                        .sha256());
    }

    Snapshot sourceOf(Planned planned) {
        assertThat(planned).as("the restore is planned").isInstanceOf(Plan.class);
        return findFile(SnapshottingBot.restoredBy((Plan) planned));
    }

    private Snapshot findFile(String name) {
        return etcd.folder.snapshots().stream()
                .filter(one -> one.path().endsWith(name))
                .findFirst()
                .orElseThrow();
    }

    ModelData dataOf(Planned planned) {
        return etcd.folder.dataOf(sourceOf(planned).sha256());
    }
}
