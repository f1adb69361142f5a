package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.approval.Request;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.recording.LineageReader;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.store.SqlAuditRecord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A finished run is replayed once in the life of a store, and its summary gives the same lineage.
@Tag("slow")
@Tag("programs")
final class RunSummariesTest {
    private static final String RESTORED = "released-store-59d85aa2";
    private static final ClusterName EU = new ClusterName("prod-eu");

    @TempDir
    Path folder;

    /// If the golden file changes, stored summaries are outdated: raise `RunSummaries.VERSION`.
    @Test
    void the_summaries_of_released_stores_give_the_same_lineage_as_their_events() throws Exception {
        var stored = new ArrayList<String>();
        for (var release : List.of("16185362", "59d85aa2", "7a2a186a", "cc1c0d61", "ffe3f157")) {
            ReleasedStore.inSqlite(
                    "released-store-" + release, Files.createDirectory(folder.resolve(release)), audit -> {
                        for (var name : ReleasedStore.CLUSTERS) {
                            var replayed = new Start(audit).read(new ClusterName(name));
                            var next = new Start(audit);

                            assertThat(next.read(new ClusterName(name))).isEqualTo(replayed);
                            assertThat(next.replayed).isSubsetOf(audit.openRuns());
                            audit.outbox()
                                    .metadata("summary", "runs/" + name + "/0")
                                    .ifPresent(stored::add);
                        }
                    });
        }
        Golden.matches("run-summaries", String.join("\n", stored));
    }

    @Test
    void a_run_that_ends_later_is_added() throws Exception {
        ReleasedStore.inSqlite(RESTORED, folder, audit -> {
            var bot = new Start(audit);
            assertThat(bot.read(EU).heldDown()).isNotEmpty();
            var open = audit.entries(audit.runs(EU).getFirst()).getLast();
            audit.append(open.run(), open.sequence(), open.at(), new RunEvent.Closed(RunState.DONE, "replaced"));

            assertThat(bot.read(EU).heldDown()).isEmpty();
            var next = new Start(audit);
            assertThat(next.read(EU)).isEqualTo(bot.read(EU));
            assertThat(next.replayed).isEmpty();
        });
    }

    @Test
    void a_summary_that_no_bot_wrote_is_made_again() throws Exception {
        ReleasedStore.inSqlite(RESTORED, folder, audit -> {
            var right = new Start(audit).read(EU);
            execute("update memo set word = replace(word, '181c969f82c4656', 'bad') where chat = 'summary'");

            assertThat(new Start(audit).read(EU)).isEqualTo(right);
            var next = new Start(audit);
            var _ = next.read(EU);
            assertThat(next.replayed).isSubsetOf(audit.openRuns());
        });
    }

    @Test
    void a_conversion_that_is_cut_off_keeps_its_finished_pages() throws Exception {
        ReleasedStore.inSqlite(RESTORED, folder, audit -> {
            var old = RunProgress.of(audit.entries(audit.runs(EU).getLast()));
            var request = Request.of(
                    old.plan(),
                    old.request().rule(),
                    Instant.EPOCH,
                    old.request().origin());
            var proposal = new RunEvent.Proposed(request, old.place(), List.of());
            for (var copy = 0; copy < 150; copy++) {
                var run = new RunId("20261123-000000-%08x".formatted(copy));
                audit.append(run, 0, Instant.EPOCH, proposal);
                audit.append(run, 1, Instant.EPOCH, new RunEvent.Closed(RunState.EXPIRED, "nobody approved"));
            }
            var killed = new Start(audit);
            killed.replaysUntilKill = 60;
            assertThatThrownBy(() -> killed.read(EU)).hasMessage("killed");

            var next = new Start(audit);
            var converted = next.read(EU);
            assertThat(next.replayed).hasSize(100);
            execute("delete from memo where chat = 'summary'");
            assertThat(converted).isEqualTo(new Start(audit).read(EU));
            assertThat(converted.had()).hasSize(2);
        });
    }

    private void execute(String statement) {
        Jdbi.create("jdbc:sqlite:" + folder.resolve("quorate.db")).useHandle(handle -> handle.execute(statement));
    }

    /// What one process reads of the record.
    private static final class Start implements AuditRecord {
        private final SqlAuditRecord audit;
        private final LineageReader reader = new LineageReader(this);
        private final List<RunId> replayed = new ArrayList<>();
        private int replaysUntilKill = Integer.MAX_VALUE;

        Start(SqlAuditRecord audit) {
            this.audit = audit;
        }

        Lineage read(ClusterName cluster) {
            return reader.read(
                    new Inventory(
                            cluster,
                            List.of(),
                            List.of(),
                            List.of(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            false),
                    audit.outbox());
        }

        @Override
        public List<RunEntry> entries(RunId run) {
            if (replayed.size() == replaysUntilKill) {
                throw new IllegalStateException("killed");
            }
            replayed.add(run);
            return audit.entries(run);
        }

        @Override
        public RunEntry append(RunId run, long after, Instant at, RunEvent event, NoticeFactory outboxEntries) {
            throw new AssertionError("a reader appends nothing");
        }

        @Override
        public List<RunId> runs() {
            return audit.runs();
        }

        @Override
        public List<RunId> runs(ClusterName cluster) {
            return audit.runs(cluster);
        }

        @Override
        public List<RunId> openRuns() {
            return audit.openRuns();
        }

        @Override
        public <T> Optional<T> readSummary(String name, Class<T> type) {
            return audit.readSummary(name, type);
        }

        @Override
        public <T> void saveSummary(String name, Class<T> type, T summary) {
            audit.saveSummary(name, type, summary);
        }
    }
}
