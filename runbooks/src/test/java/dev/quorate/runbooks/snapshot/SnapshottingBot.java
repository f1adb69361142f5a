package dev.quorate.runbooks.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.RecordedSnapshotUses;
import dev.quorate.core.cluster.past.RecordedSnapshotUses.AcceptedDeletion;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.core.question.Questions;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.core.snapshot.SnapshotPorts;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.snapshot.SnapshotSchedule;
import dev.quorate.core.snapshot.SnapshotScheduler;
import dev.quorate.core.snapshot.SnapshotSource;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.runbooks.recover.RestoreCluster;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.SceneFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The real keeper, `snapshots`, the advice and the restore's card, over ports in memory.
final class SnapshottingBot {
    static final Duration EVERY = Duration.ofHours(6);
    private static final Pattern ADVISED = Pattern.compile("restore cluster from (\\S+)");

    final SettableClock clock = new SettableClock(Scene.AT);
    final CountingCluster cluster = new CountingCluster(clock);
    final MemoryPlace place = new MemoryPlace(clock);
    final List<String> room = new CopyOnWriteArrayList<>();
    Lineage lineage = Lineage.of(Scene.CLUSTER);
    boolean isWatched;
    SnapshotScheduler snapshotScheduler;
    private final RetentionPolicy keep;
    private final Executor threads;

    SnapshottingBot(RetentionPolicy keep, Executor threads) {
        this.keep = keep;
        this.threads = threads;
        restart();
    }

    void restart() {
        snapshotScheduler = new SnapshotScheduler(
                List.of(new SnapshotPorts(
                        Scene.NAME,
                        Optional.of(new SnapshotSchedule(EVERY, keep, Optional.empty())),
                        new SnapshotSource(cluster, () -> CountingCluster.ENDPOINTS),
                        cluster.folder,
                        cluster,
                        Optional.of(place),
                        Optional.empty())),
                new SnapshotScheduler.Context(List::of, _ -> lineage, _ -> isWatched, (_, text) -> room.add(text)),
                () -> true,
                clock,
                threads);
    }

    void after(Duration time) {
        clock.advance(time);
        snapshotScheduler.tick();
    }

    /// Clients write meanwhile. The odd seconds keep a clock that was set back from repeating a name.
    void periods(int count) {
        for (var period = 0; period < count; period++) {
            cluster.revision += 500;
            after(EVERY.plusSeconds(7));
            after(Duration.ofMinutes(5));
        }
    }

    /// Returns the name of the snapshot.
    String planSaves(Provenance.Purpose purpose) {
        clock.advance(Duration.ofMinutes(1));
        var name = "plan-" + cluster.taken.size() + ".db";
        var via = CountingCluster.ENDPOINTS.stream()
                .filter(url -> !cluster.odd.contains(url))
                .findFirst()
                .orElseThrow();
        var _ = cluster.save(new EtcdCall.Save(name), via, EVERY, SnapshotReader.TransferListener.ALWAYS_CONTINUE);
        var saved = new HashMap<>(lineage.snapshots().saved());
        saved.put(name, purpose);
        record(
                lineage.had(),
                new RecordedSnapshotUses(
                        saved,
                        lineage.snapshots().restored(),
                        List.of(),
                        lineage.snapshots().settled(),
                        List.of(),
                        List.of(),
                        0,
                        Map.of()));
        return name;
    }

    void acceptsDeletion() {
        var uses = lineage.snapshots();
        var accepted = new AcceptedDeletion(cluster.id, cluster.revision, cluster.keys);
        record(
                lineage.had(),
                new RecordedSnapshotUses(
                        uses.saved(),
                        uses.restored(),
                        List.of(),
                        uses.settled(),
                        List.of(accepted),
                        List.of(),
                        0,
                        Map.of()));
    }

    /// As the plan does: a new id, and a jump of the revision.
    void restores(String name) {
        cluster.keys = cluster.truth(name).keys();
        cluster.revision = cluster.taken.stream()
                        .mapToLong(CountingCluster.Truth::revision)
                        .max()
                        .orElseThrow()
                + 1_000_000_000;
        cluster.id = new ClusterId(cluster.revision);
        record(
                Stream.concat(lineage.had().stream(), Stream.of(cluster.id)).toList(),
                new RecordedSnapshotUses(
                        lineage.snapshots().saved(),
                        Optional.of(name),
                        List.of(),
                        Optional.of(clock.now()),
                        List.of(),
                        List.of(),
                        0,
                        Map.of()));
    }

    private void record(List<ClusterId> had, RecordedSnapshotUses uses) {
        lineage = Lineage.UNKNOWN.withHad(had).withOwn(Set.copyOf(had)).withSnapshots(uses);
    }

    /// A look after all disks of the cluster were lost.
    ClusterState allLost() {
        var scene = SceneFactory.OLD.of(3);
        IntStream.rangeClosed(1, 3)
                .forEach(host -> scene.silent(host).host(host, Flavor::idle).host(host, SceneHost::wiped));
        return look(scene);
    }

    ClusterState look(Scene scene) {
        var seen = scene.state();
        return ClusterState.of(Scene.NAME, clock.now(), seen.endpoints(), seen.hosts(), cluster.folder.snapshots())
                .withLineage(lineage)
                .withSchedule(snapshotScheduler.scheduleState(Scene.NAME));
    }

    Plan restorePlan(String word) {
        var planned = complete(snapshotScheduler.obtain(Scene.NAME, word, _ -> {}), plan(word, allLost()));
        assertThat(planned).isInstanceOf(Plan.class);
        var plan = (Plan) planned;
        assertThat(cluster.folder.files).containsKey(restoredBy(plan));
        return plan;
    }

    static Planned plan(String word, ClusterState seen) {
        return new RestoreCluster()
                .plan(
                        new Ask(
                                "restore-cluster",
                                Scene.NAME,
                                Map.of("SNAPSHOT", new Ask.ForName(word)),
                                Optional.of("a test"),
                                "alice"),
                        seen);
    }

    static String restoredBy(Plan plan) {
        return plan.actions(Action.SendSnapshot.class)
                .findFirst()
                .orElseThrow()
                .fileName()
                .replace("/snapshots/", "");
    }

    /// The file name.
    String advised() {
        return ADVISED.matcher(answer("diagnose"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /// Returns the snapshot from which the advice takes the lost keys, in its first step or in its second.
    String advisedForLostKeys() {
        var second = Pattern.compile("restore keys \\* from (\\S+\\.db)").matcher(answer("diagnose"));
        return second.find() ? second.group(1) : advised();
    }

    String answer(String question) {
        return answer(question, allLost());
    }

    static String answer(String question, ClusterState seen) {
        return Questions.all().stream()
                .filter(one -> one.phrase()
                        .parts()
                        .getFirst()
                        .equals(Phrase.of(question).parts().getFirst()))
                .findFirst()
                .orElseThrow()
                .answer(
                        Optional.empty(),
                        seen,
                        (command, look) ->
                                ADVISED.matcher(command).results().findFirst().map(found -> plan(found.group(1), look)))
                .text();
    }

    /// Adds to a runbook's answer what the request says about its snapshot.
    static Planned complete(SnapshotProvider.Result supplied, Planned planned) {
        return switch (supplied) {
            case SnapshotProvider.Failed(var refusal) -> refusal;
            case SnapshotProvider.Ready ready ->
                planned instanceof Plan plan ? ready.addTo(plan) : ready.addTo((Refusal) planned);
        };
    }
}
