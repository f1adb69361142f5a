package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.port.Clock;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedMachines;
import dev.quorate.core.rehearsal.SimulatedValues;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import dev.quorate.store.SqlAuditRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stores and key files as version 0.6.0 wrote them. The bot was killed amid `restore keys` on prod-eu: etcd had
/// applied
/// two of four transactions, and answered one. `restart members` on prod-us had stopped its second member. A
/// replacement
/// on prod-ap waits for its approval.
@Tag("slow")
@Tag("programs")
final class ReleasedKeysTest {
    private static final String RELEASE = "released-store-863ac77b";
    private static final List<String> KEYS =
            IntStream.range(0, 500).mapToObj("/shop/%03d"::formatted).toList();

    private final Clock clock = new SettableClock(ReleasedStore.SOON_AFTER);

    @TempDir
    Path folder;

    @Test
    void a_signed_sqlite_file_opens_whole_and_its_runs_finish() throws Exception {
        ReleasedStore.inSqlite(RELEASE, folder, journal -> isWholeAndGoesOn(journal, "sqlite"));
    }

    @Test
    void a_postgresql_database_opens_whole_and_its_runs_finish() throws Exception {
        ReleasedStore.inPostgresql(RELEASE, folder, journal -> isWholeAndGoesOn(journal, "postgresql"));
    }

    private void isWholeAndGoesOn(SqlAuditRecord journal, String kind) throws IOException {
        var open = new OpenStore(journal, folder, Optional.empty());
        assertThat(open.findHashMismatch()).isEmpty();
        assertThat(ReleasedStore.CLUSTERS)
                .map(cluster -> ReleasedStore.newest(journal, cluster).state())
                .containsExactly(RunState.RUNNING, RunState.RUNNING, RunState.WAITING);
        copyKeyFiles(ReleasedStore.newest(journal, "prod-eu").plan(), kind);
        var clusters = new ArrayList<SimulatedCluster>();
        var ports = new ArrayList<TestCluster>();
        for (var name : ReleasedStore.CLUSTERS) {
            ReleasedStore.copyRevisionFiles(RELEASE, folder, List.of(name + ".txt", name + ".mark"));
            var kept = ReleasedStore.keptCluster(RELEASE, folder, name, clock);
            clusters.add(kept.simulated());
            ports.add(kept.watched(List.of("console:" + name)));
        }
        var values = clusters.getFirst().values();
        repeatWrites(values);
        var deletedSince = List.of(KEYS.get(0), KEYS.get(128));
        values.delete(deletedSince);

        try (var engine = TestBot.builder(clock, open.store()).clusters(ports).build()) {
            engine.connect(List.of(new ScriptedChat("console", "unix")));
            engine.recover();
            ReleasedStore.isDone(journal, "prod-eu");
            ReleasedStore.isDone(journal, "prod-us");
            ReleasedStore.approve(engine, ReleasedStore.newest(journal, "prod-ap"));
            ReleasedStore.isDone(journal, "prod-ap");
        }

        assertThat(values.list())
                .isEqualTo(
                        KEYS.stream().filter(key -> !deletedSince.contains(key)).toList());
        assertThat(clusters.get(1).acts())
                .filteredOn(act -> act.startsWith("StopMember"))
                .hasSize(3)
                .doesNotHaveDuplicates();
        assertThat(clusters)
                .allSatisfy(cluster -> assertThat(new SimulatedMachines(cluster, clock).hostsIfAllServe())
                        .hasSize(3));
        assertThat(open.findHashMismatch()).isEmpty();
    }

    /// What a client and the old bot had written.
    private static void repeatWrites(SimulatedValues values) {
        values.create(KEYS);
        values.delete(KEYS);
        values.create(KEYS.subList(0, 128));
        values.create(KEYS.subList(128, 256));
    }

    /// The plan's digest covers the path, which is a relative one below `target`.
    private static void copyKeyFiles(Plan plan, String kind) throws IOException {
        var path = ((Action.RestoreKeys) plan.steps().getLast().action()).path();
        Files.createDirectories(Path.of(path).resolveSibling(""));
        Files.write(Path.of(path), ReleasedStore.bytes(RELEASE, kind + ".keys.gz"));
        Files.write(Path.of(path + ".journal"), ReleasedStore.bytes(RELEASE, kind + ".keys.journal.gz"));
    }
}
