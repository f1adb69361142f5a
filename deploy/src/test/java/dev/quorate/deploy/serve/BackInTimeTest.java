package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.console.ListenException;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.cli.Cli;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.deploy.config.StoreSettings;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.deploy.store.LeaderElection;
import dev.quorate.deploy.store.OpenStore;
import dev.quorate.deploy.wiring.ClusterConnector;
import dev.quorate.deploy.wiring.SystemClock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// bob approves, the store is copied, bob denies, and the copy is put back, in each way that there is. The whole bot
/// runs
/// in this process, on its real store.
@Tag("slow")
@Tag("programs")
final class BackInTimeTest {
    private static final String WENT_BACK = "My audit record has been rolled back to an older state.";

    @TempDir
    Path folder;

    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("lab"), 3, new SystemClock());
    private final ReloadTracker reloads = new ReloadTracker(new SystemClock());
    private String store = "store: sqlite:state/quorate.db";
    private Optional<Bot> running = Optional.empty();

    private record Said(int exit, String text) {}

    private Path config() {
        return ConfigurationFolder.in(folder).write("""
            %s
            clusters:
              lab:
                endpoints: ["http://10.0.1.1:2379", "http://10.0.1.2:2379", "http://10.0.1.3:2379"]
                ssh: {user: core, key: id_ed25519, known-hosts: known_hosts}
                rooms: ["console:ops"]
            people:
              alice: {unix: alice, groups: [etcd-oncall]}
              bob: {unix: bob, groups: [etcd-oncall]}
              carol: {unix: carol, groups: [etcd-oncall]}
            policy: {changing: {approvals: 2}}
            chats: {console: {socket: chat.sock, allow-as: true}}
            """.formatted(store));
    }

    private void start() throws ListenException {
        start(ConfigurationFile.read(config()), new ReloadTracker(new SystemClock()));
    }

    private void start(Configuration read, ReloadTracker process) throws ListenException {
        start(read, ServeParts.openSqlite(read), process);
    }

    private void start(Configuration read, OpenStore open, ReloadTracker process) throws ListenException {
        var bot = new Bot(
                read,
                open,
                _ -> new ClusterConnector.OpenPorts(cluster, cluster, List.of()),
                new SystemClock(),
                ServeParts.web(),
                process);
        running = Optional.of(bot);
        bot.start(() -> {});
    }

    @AfterEach
    void stop() {
        running.ifPresent(bot -> bot.stop(Await.DEADLINE));
        running = Optional.empty();
    }

    private Said quorate(String... words) {
        var out = new ByteArrayOutputStream();
        var stream = new PrintStream(out, true, StandardCharsets.UTF_8);
        var exit = new Cli(stream, stream)
                .run(Stream.concat(Stream.of(words), Stream.of("--config", config().toString()))
                        .toArray(String[]::new));
        return new Said(exit, out.toString(StandardCharsets.UTF_8));
    }

    private String says(String who, String text) {
        return quorate("chat", "--as", who, "--no-wait", "--timeout=" + Await.DEADLINE.toSeconds(), "-c", text)
                .text();
    }

    private RunProgress run() {
        try (var record = OpenStore.openReadOnly(ConfigurationFile.readStore(config()))) {
            return RunProgress.of(record.entries(record.runs().getFirst()));
        }
    }

    private String approvedByBob() {
        says("alice", "restart member 10.0.1.2");
        var plan = run().digest().brief();
        says("bob", "approve " + plan);
        assertThat(run().votes()).hasSize(1);
        return plan;
    }

    private void bobDenies(String plan) {
        says("bob", "deny " + plan + " because I was wrong");
        assertThat(run().state()).isEqualTo(RunState.DENIED);
    }

    private void carolCannotStart(String plan, RunState then) {
        says("carol", "approve " + plan);
        assertThat(run().state()).isEqualTo(then);
        assertThat(cluster.acts()).isEmpty();
    }

    private void sh(String command) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("sh", "-c", command)
                        .directory(folder.toFile())
                        .start()
                        .waitFor())
                .isZero();
    }

    /// Copies, has bob deny, and puts back. The bot is down afterwards.
    private String putBack(String copy, String back) throws Exception {
        start();
        var plan = approvedByBob();
        stop();
        sh(copy);
        start();
        bobDenies(plan);
        stop();
        sh(back);
        return plan;
    }

    @Test
    void a_backup_of_a_running_store_is_whole_and_is_known_as_one_on_a_new_machine() throws Exception {
        var backup = folder.resolve("backup.db");
        start();
        var plan = approvedByBob();

        assertThat(quorate("record", "backup", backup.toString()).exit()).isZero();
        assertThat(quorate("record", "verify", backup.toString()).text()).contains("matches its hashes, up to 2:");
        assertThat(List.of(backup, folder.resolve("backup.db.key")))
                .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo("rw-------"));
        assertThat(quorate("record", "backup", backup.toString()).text()).contains("I overwrite nothing");
        assertThat(quorate("record", "restore", backup.toString()).text()).contains("in use by another Quorate");
        bobDenies(plan);
        stop();
        sh("rm -r state");

        assertThat(quorate("record", "restore", backup.toString()).exit()).isZero();
        assertThat(quorate("record", "verify").text()).contains("rolled back to an older state. It is a backup from");
        start();
        carolCannotStart(plan, RunState.VOID);
        assertThat(says("carol", "status")).contains("My audit record has been rolled back");
        assertThat(quorate("record", "verify").text()).doesNotContain("rolled back");
    }

    @Test
    void a_backup_that_was_changed_or_lacks_its_key_replaces_nothing() throws Exception {
        var backup = folder.resolve("backup.db").toString();
        start();
        var plan = approvedByBob();
        quorate("record", "backup", backup);
        bobDenies(plan);
        stop();

        sh("echo other > backup.db.key");
        assertThat(quorate("record", "restore", backup).text())
                .contains("I restored nothing", "signature is not valid");
        sh("rm backup.db.key");
        assertThat(quorate("record", "restore", backup).text()).contains("backup.db.key is missing");
        assertThat(run().state()).isEqualTo(RunState.DENIED);
        assertThat(folder.resolve("state")).isDirectoryNotContaining("glob:**/{.quorate-copy,before-restore}*");
    }

    @Test
    void the_files_of_the_database_put_back_are_noticed() throws Exception {
        // SQLite would replay a newer write-ahead log that stayed, and nothing would be back in time.
        var plan = putBack("mkdir copy && cp -a state/quorate.db* copy", "rm state/quorate.db* && cp -a copy/* state");
        assertThat(quorate("record", "verify", folder.resolve("copy/quorate.db").toString())
                        .text())
                .contains("may lack the newest runs");

        start();

        carolCannotStart(plan, RunState.VOID);
        assertThat(run().last()).contains("older copy");
    }

    @Test
    void the_whole_folder_put_back_is_not_noticed_and_runs_nothing_on_the_old_vote() throws Exception {
        var plan = putBack("cp -a state copy", "rm -r state && mv copy state");

        start();

        carolCannotStart(plan, RunState.WAITING);
        assertThat(run().votes()).extracting(Vote::person).containsExactly("carol");
    }

    @Test
    void a_reload_keeps_the_votes_unless_the_folder_was_put_back_meanwhile() throws Exception {
        var read = ConfigurationFile.read(config());
        start(read, reloads);
        var plan = approvedByBob();
        var _ = reloads.beginReload(read);
        stop();
        sh("cp -a state copy");
        start(read, reloads);
        assertThat(run().votes()).hasSize(1);

        bobDenies(plan);
        stop();
        sh("rm -r state && mv copy state");
        start(read, reloads);

        carolCannotStart(plan, RunState.VOID);
    }

    @Test
    @Tag("long")
    @Tag("store")
    void postgresql_is_backed_up_while_a_bot_leads_and_restored_into_an_empty_database() throws Exception {
        var backup = folder.resolve("backup.db").toString();
        try (var database = PostgresServer.in(folder)) {
            store = "store: " + database.url()
                    + "\nstore-password-file: etcd-password\nstore-key-file: store-key\nstore-folder: state"
                    + "\nstore-lease: 5m";
            var read = ConfigurationFile.read(config());
            String plan;
            try (var election = new LeaderElection((StoreSettings.Postgresql) read.store(), new SystemClock())) {
                start(read, election.awaitLeadership(() -> {}).open(), reloads);
                plan = approvedByBob();
                assertThat(quorate("record", "backup", backup).text()).contains("up to 2:");
                bobDenies(plan);

                // What a failover to a lagging replica does, with the connections kept.
                database.sql("set session_replication_role = replica; delete from seal where position > 2;"
                        + " delete from run_event where sequence > 2");
                assertThat(quorate("record", "verify").text()).contains("It lacks event 4");
                says("alice", "restart member 10.0.1.3");
                assertThat(run().digest().brief())
                        .as("nothing is written after the loss")
                        .isEqualTo(plan);
                stop();
            }
            assertThat(quorate("record", "restore", backup).text()).contains("has runs, or a bot is active there");
            database.sql("drop schema public cascade; create schema public");
            sh("rm -r state");

            assertThat(quorate("record", "restore", backup).exit()).isZero();
            try (var election = new LeaderElection((StoreSettings.Postgresql) read.store(), new SystemClock())) {
                start(read, election.awaitLeadership(() -> {}).open(), new ReloadTracker(new SystemClock()));
                carolCannotStart(plan, RunState.VOID);
                assertThat(run().last()).contains("older copy");
                try (var record = OpenStore.openReadOnly(read.store())) {
                    assertThat(record.outbox().pending("console", 0, 100))
                            .anyMatch(entry -> entry.outgoing().notice().text().startsWith(WENT_BACK));
                }
                stop();
            }
        }
    }
}
