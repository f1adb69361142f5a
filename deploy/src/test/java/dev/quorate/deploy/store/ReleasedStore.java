package dev.quorate.deploy.store;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.deploy.kept.KeptCluster;
import dev.quorate.deploy.postgres.PostgresServer;
import dev.quorate.runbooks.stage.AwayChat;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import dev.quorate.store.SqlAuditRecord;
import dev.quorate.store.SqliteAuditRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.zip.GZIPInputStream;

/// The store that a bot of a released version left, and a current bot that resumes it with the same configuration.
final class ReleasedStore {
    static final Instant SOON_AFTER = Instant.parse("2026-11-22T02:15:00Z");
    static final List<String> CLUSTERS = List.of("prod-eu", "prod-us", "prod-ap");

    private ReleasedStore() {}

    static byte[] bytes(String name) throws IOException {
        return bytes("released-store", name);
    }

    static byte[] bytes(String folder, String name) throws IOException {
        try (var packed = Objects.requireNonNull(ReleasedStore.class.getResourceAsStream("/" + folder + "/" + name));
                var in = name.endsWith(".gz") ? new GZIPInputStream(packed) : packed) {
            return in.readAllBytes();
        }
    }

    interface Use {
        void of(SqlAuditRecord journal) throws Exception;
    }

    static void inSqlite(String release, Path folder, Use use) throws Exception {
        var file = Files.write(folder.resolve("quorate.db"), bytes(release, "quorate.db.gz"));
        var key = Files.write(folder.resolve("quorate.db.key"), bytes(release, "signing.txt"));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-------"));
        try (var journal = SqliteAuditRecord.open(file)) {
            use.of(journal);
        }
    }

    /// Upgrades the database as an operator does: signs it, and retries the runs that were halted by that.
    static void inPostgresql(String release, Path folder, Use use) throws Exception {
        try (var database = PostgresServer.in(folder)) {
            database.sql(new String(bytes(release, "quorate.sql.gz"), StandardCharsets.UTF_8));
            var store = database.settings(folder);
            var open = OpenStore.signerFor(store).sign(TestBot.START).orElseThrow();
            try (var election = new LeaderElection(store, new ReleasedStoreTest.WithoutPauses());
                    var journal = election.tryToLead().orElseThrow().auditRecord()) {
                for (var run : open) {
                    if (journal.entries(run.run()).getLast().event() instanceof RunEvent.NeedsPerson) {
                        journal.append(run.run(), run.sequence(), TestBot.START, new RunEvent.RetryAsked("bob", ""));
                    }
                }
                use.of(journal);
            }
        }
    }

    /// Puts the release's `seen-NAME` into the bot's own folder as `seen/NAME`, where `OpenStore.store()` reads it.
    static void copyRevisionFiles(String release, Path folder, List<String> names) throws IOException {
        var seen = Files.createDirectories(folder.resolve("seen"));
        for (var name : names) {
            Files.write(seen.resolve(name), bytes(release, "seen-" + name));
        }
    }

    /// Reads the run only once it is closed, because parsing it at each poll would keep the bot from its store.
    static void isDone(SqlAuditRecord journal, String cluster) {
        var name = new ClusterName(cluster);
        Await.until(
                "the run on " + cluster,
                () -> !journal.openRuns().contains(journal.runs(name).getFirst())
                        && newest(journal, cluster).state() == RunState.DONE);
    }

    static RunProgress newest(SqlAuditRecord journal, String cluster) {
        return RunProgress.of(
                journal.entries(journal.runs(new ClusterName(cluster)).getFirst()));
    }

    /// Recovers on the clusters as the old bot left them, a minute after it was killed.
    static Engine served(Path folder, SqlAuditRecord journal) throws IOException {
        return served("released-store", folder, journal);
    }

    /// `release` is the folder among the resources.
    static Engine served(String release, Path folder, SqlAuditRecord journal) throws IOException {
        return served(
                release,
                folder,
                journal,
                WatchSettings.of(Map.of(), false, WatchSettings.DEFAULT_INTERVAL),
                new SettableClock(SOON_AFTER));
    }

    static Engine served(String release, Path folder, SqlAuditRecord journal, WatchSettings watch, Clock clock)
            throws IOException {
        return served(release, folder, journal.store(), watch, clock);
    }

    static Engine served(String release, Path folder, Store store, WatchSettings watch, Clock clock)
            throws IOException {
        var two = new Rule(2, Set.of("etcd-oncall"), Duration.ofMinutes(15), true, false, false, false);
        var engine =
                configured(release, folder, store, clock).rule(two).watch(watch).build();
        // Slack has the old card and takes nothing new.
        engine.connect(List.of(new ScriptedChat("console", "unix"), new AwayChat("slack", true)));
        engine.recover();
        return engine;
    }

    /// Returns a bot with the old bot's clusters and people.
    static TestBot.Builder configured(String release, Path folder, Store store, Clock clock) throws IOException {
        var watched = new ArrayList<TestCluster>();
        for (var name : CLUSTERS) {
            watched.add(keptCluster(release, folder, name, clock).watched(rooms(name)));
        }
        return TestBot.builder(clock, store).clusters(watched).people(people());
    }

    /// Gives both approvals. Those from before a start do not count.
    static void approve(Engine engine, RunProgress waiting) {
        var place = new Place("console:" + waiting.request().plan().ask().cluster(), "later");
        for (var person : List.of("bob", "carol")) {
            engine.handle(IncomingMessage.addressed(
                    Account.ofId("unix", person),
                    place,
                    "approve " + waiting.digest().brief() + " on "
                            + waiting.request().plan().ask().cluster() + " because it is right"));
        }
    }

    static KeptCluster keptCluster(String release, Path folder, String name, Clock clock) throws IOException {
        var world = Files.write(folder.resolve(name + ".txt"), bytes(release, name + ".txt"));
        return KeptCluster.ofThree(world, name, clock);
    }

    static String slackChannel(String cluster) {
        return "C0" + cluster.toUpperCase(Locale.ROOT).replace("-", "");
    }

    static List<String> rooms(String cluster) {
        return List.of("console:" + cluster, "slack:" + slackChannel(cluster));
    }

    static MemoryPeople people() {
        var accounts = new HashMap<Account, Person>();
        for (var name : List.of("alice", "bob", "carol")) {
            var person = new Person(name, Set.of("etcd-oncall"));
            accounts.put(Account.ofId("unix", name), person);
            accounts.put(Account.ofId("slack", "U0" + name.toUpperCase(Locale.ROOT)), person);
        }
        return new MemoryPeople(accounts);
    }
}
