package dev.quorate.deploy.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.deploy.cli.Cli;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.runbooks.stage.AwayChat;
import dev.quorate.store.SqlAuditRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// `quorate record sign` on the database of [ReleasedHaltsTest], which 0.8.0 wrote without a key.
@Tag("slow")
@Tag("programs")
final class RecordSignTest {
    private static final Instant NOW = ReleasedStore.SOON_AFTER;

    @TempDir
    Path folder;

    private PostgresServer database;
    private Path config;

    @BeforeEach
    void load() throws IOException {
        database = PostgresServer.in(folder);
        database.sql(
                new String(ReleasedStore.bytes(ReleasedHaltsTest.RELEASE, "quorate.sql.gz"), StandardCharsets.UTF_8));
        config = ConfigurationFolder.in(folder)
                .write(ConfigurationFolder.CONSOLE_ONLY.replace(
                        "sqlite:quorate.db",
                        database.url()
                                + "\n"
                                + "store-password-file: etcd-password\n"
                                + "store-key-file: store-key\n"
                                + "store-folder: ada"));
    }

    @AfterEach
    void stop() {
        database.close();
    }

    @Test
    void the_store_is_refused_until_it_is_signed_and_then_has_a_standby() throws IOException {
        assertThatThrownBy(() -> election("ada")).hasMessageContaining("run `quorate record sign`");
        assertThat(quorate(1, "record", "verify")).contains("run `quorate record sign`");

        assertThat(quorate(0, "record", "sign"))
                .containsSubsequence("Signed ", "in prod-us, asked for by alice, approved by bob")
                .contains("in prod-ap, asked for by alice, approved by nobody");

        assertThat(quorate(0, "record", "verify")).contains("matches its hashes");
        try (var ada = election("ada");
                var bea = election("bea")) {
            var term = ada.tryToLead().orElseThrow();
            assertThat(bea.tryToLead()).isEmpty();
            var last = term.auditRecord().lastCheckpoint();
            assertThat(quorate(0, "record", "sign")).contains("needs no signing");
            ada.releaseLease(term);
            assertThat(bea.tryToLead().orElseThrow().auditRecord().lastCheckpoint())
                    .isEqualTo(last);
        }
    }

    @Test
    void a_store_whose_signatures_were_removed_is_not_signed_again() throws IOException {
        quorate(0, "record", "sign");
        election("ada").close();
        removeSignatures();

        assertThat(quorate(1, "record", "sign")).contains("was signed and is not any more");
        assertThatThrownBy(() -> election("bea")).hasMessageContaining("is not signed");
    }

    @Test
    void a_forged_approval_starts_no_run_and_a_forged_retry_continues_none() throws Exception {
        forge(journal -> {
            var waiting = ReleasedStore.newest(journal, "prod-ap");
            var vote = new Vote.Yes("bob", "slack:U0BOB", waiting.digest(), NOW, Optional.empty(), Optional.empty());
            append(journal, waiting, new RunEvent.Voted(vote, Optional.empty()));
            forgeRetry(journal);
        });

        assertThat(quorate(0, "record", "sign")).contains("in prod-ap, asked for by alice, approved by bob");

        lead("ada", journal -> {
            var console = new ScriptedChat("console", "unix");
            try (var engine = ReleasedHaltsTest.configured(folder, journal.store(), new SettableClock(NOW))
                    .build()) {
                engine.connect(List.of(console, new AwayChat("slack", true)));
                engine.recover();
                assertThat(ReleasedStore.newest(journal, "prod-ap").state()).isEqualTo(RunState.VOID);
                assertThat(ReleasedStore.newest(journal, "prod-us").state()).isEqualTo(RunState.NEEDS_PERSON);
                assertThat(journal.outbox().pending("slack", 0, 100))
                        .anyMatch(entry -> entry.outgoing().notice().text().contains("approvals were forged"));

                engine.handle(IncomingMessage.addressed(
                        Account.ofId("unix", "bob"), new Place("console:prod-us", "t1"), "retry"));
                ReleasedStore.isDone(journal, "prod-us");
            }
        });
    }

    @Test
    void deleting_the_halt_does_not_let_a_forged_run_continue() throws Exception {
        forge(RecordSignTest::forgeRetry);
        quorate(0, "record", "sign");
        database.sql("set session_replication_role = replica; delete from seal where position > (select"
                + " max(position) - 2 from seal); delete from run_event where (run_id, sequence) not in (select run_id,"
                + " sequence from seal)");

        lead("ada", journal -> {
            assertThat(new OpenStore(journal, folder, Optional.empty()).findHashMismatch())
                    .isEmpty();
            assertThatThrownBy(() -> ReleasedStore.newest(journal, "prod-us"))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("was not written by a bot");
        });
    }

    @Test
    void a_record_in_which_an_approval_is_hidden_for_the_signing_is_not_signed() throws Exception {
        forge(journal -> {
            var waiting = ReleasedStore.newest(journal, "prod-ap");
            var vote = new Vote.Yes("bob", "slack:U0BOB", waiting.digest(), NOW, Optional.empty(), Optional.empty());
            append(journal, waiting, new RunEvent.Voted(vote, Optional.empty()));
            append(journal, ReleasedStore.newest(journal, "prod-ap"), new RunEvent.Recovered("after a restart"));
        });
        var ofVote = " where e.run_id = v.run_id and e.sequence = v.sequence";
        database.sql("set session_replication_role = replica; create table vote as select e.* from run_event e join"
                + " seal s using (run_id, sequence) where s.position = (select max(position) - 1 from seal);"
                + " update run_event e set (kind, body) = (select n.kind, n.body from run_event n where n.run_id ="
                + " v.run_id and n.sequence = v.sequence + 1) from vote v" + ofVote);

        assertThat(quorate(1, "record", "sign")).contains("I signed nothing: somebody has changed the audit record");
        assertThat(quorate(1, "record", "verify")).contains("is not signed");
    }

    @Test
    void a_message_from_before_the_key_never_counts() throws Exception {
        database.sql("update delivery set number = number * 2, stage = 'kept', said = 'retry'");
        quorate(0, "record", "sign");

        lead("ada", journal -> {
            assertThat(journal.inbox().unfinished(NOW)).isEmpty();
            assertThat(journal.reportForgedMessages()).isEmpty();
            database.sql("update delivery set stage = 'kept'");
            assertThat(journal.inbox().unclaimed()).isEmpty();
            assertThat(journal.reportForgedMessages()).isNotEmpty();
        });
    }

    @Test
    void a_bot_that_was_not_stopped_writes_nothing_more_and_keeps_its_lease() throws IOException {
        quorate(0, "record", "sign");
        try (var old = election("old")) {
            var journal = old.tryToLead().orElseThrow().auditRecord();
            removeSignatures();
            quorate(0, "record", "sign");

            assertThatThrownBy(() -> forgeRetry(journal)).hasMessageContaining("another bot is active");
            try (var ada = election("ada")) {
                assertThat(ada.tryToLead()).isEmpty();
            }
        }
    }

    /// Leaves what anybody could write without a key: events with the right hashes.
    private void forge(ReleasedStore.Use events) throws Exception {
        quorate(0, "record", "sign");
        lead("forger", events);
        removeSignatures();
    }

    private static void forgeRetry(SqlAuditRecord journal) {
        append(journal, ReleasedStore.newest(journal, "prod-us"), new RunEvent.RetryAsked("bob", "slack:U0BOB"));
    }

    private static void append(SqlAuditRecord journal, RunProgress run, RunEvent event) {
        journal.append(run.run(), run.sequence(), NOW, event);
    }

    private void removeSignatures() {
        database.sql("delete from signing; update seal set mac = ''");
    }

    private void lead(String bot, ReleasedStore.Use use) throws Exception {
        try (var election = election(bot)) {
            var term = election.tryToLead().orElseThrow();
            use.of(term.auditRecord());
            election.releaseLease(term);
        }
    }

    private LeaderElection election(String bot) throws IOException {
        return new LeaderElection(database.settings(folder.resolve(bot)), new ReleasedStoreTest.WithoutPauses());
    }

    private String quorate(int exit, String... words) {
        var out = new ByteArrayOutputStream();
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        var line = Stream.concat(Stream.of(words), Stream.of("--config", config.toString()));
        var code = new Cli(stream, stream).run(line.toArray(String[]::new));
        var said = out.toString(StandardCharsets.UTF_8);
        assertThat(code).as(said).isEqualTo(exit);
        return said;
    }
}
