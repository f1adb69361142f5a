package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.contract.OneEtcd;
import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.changelog.ChangeQuery;
import dev.quorate.core.changelog.ChangeSummary;
import dev.quorate.core.changelog.Interval;
import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.snapshot.ChangeLogSettings;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.testing.Await;
import dev.quorate.etcd.connection.EtcdAccess;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the change log can restore from a real etcd, and what it refuses.
@Tag("slow")
@Tag("programs")
final class PointInTimeRestoreTest {
    @TempDir
    Path home;

    private OneEtcd etcd;
    private ModelClient client;
    private LoggingBot bot;

    @BeforeEach
    void start() throws Exception {
        // A small limit makes etcd send a large deletion in fragments.
        etcd = new OneEtcd(home.resolve("etcd"), "--max-request-bytes=65536");
        client = new ModelClient(etcd.url());
        client.put("/old/key", "from before the log");
        bot = new LoggingBot(home, List.of(etcd.url()));
    }

    @AfterEach
    void stop() {
        bot.close();
        client.close();
        etcd.close();
    }

    private void startBot() {
        bot.start();
        var _ = bot.awaitLogged(client.revision());
    }

    private long write(String prefix, int count) {
        IntStream.range(0, count).forEach(at -> client.put(prefix + at, "secret-" + at));
        return bot.awaitLogged(client.revision()).last().revision();
    }

    private void assertRestores(Object word, long revision) throws IOException {
        assertThat(bot.restoreKeys(bot.obtainReady(word), revision)).isEqualTo(client.keysAt(revision));
    }

    /// Reading the log seals its open file.
    private ChangeSummary summarize() throws IOException {
        return bot.scheduler()
                .summarizeChanges(
                        LoggingBot.PROD,
                        new ChangeQuery(KeyPattern.ALL, Set.of(ChangeKind.DELETED), Map.of()),
                        bot.clock.now().minusSeconds(3600),
                        bot.clock.now());
    }

    private Path lastFileWithChanges() throws IOException {
        var files = bot.log().list().descendingKeySet().stream().filter(ChangeLogFile::hasChanges);
        return bot.log().pathOf(files.findFirst().orElseThrow());
    }

    private static void cutInHalf(Path path) throws IOException {
        try (var file = new RandomAccessFile(path.toFile(), "rw")) {
            file.setLength(file.length() / 2);
        }
    }

    @Test
    void a_deletion_is_found_and_undone_by_its_time() throws Exception {
        startBot();
        for (var batch = 0; batch < 40; batch++) {
            var prefix = "/shop/orders/" + "k".repeat(400) + batch + "-";
            client.write(
                    IntStream.range(0, 100).boxed().collect(Collectors.toMap(at -> prefix + at, _ -> "secret")), 0, "");
        }
        var before = write("/shop/carts/", 3);
        var moment = bot.clock.now();
        Await.until("the next millisecond", () -> bot.clock.now().isAfter(moment.plusMillis(1)));
        client.write(Map.of(), 0, "/shop/orders/");
        var end = write("/shop/carts/", 5);

        var summary = summarize();
        assertThat(summary.prefixes())
                .containsExactly(
                        new ChangeSummary.Prefix("/shop/orders/", 4000, 4000, 0),
                        new ChangeSummary.Prefix("/shop/carts/", 8, 0, 0));
        assertThat(summary.entries().ranked())
                .singleElement()
                .satisfies(found -> assertThat(found.span().before()).isEqualTo(before));
        assertRestores(moment, before);
        assertRestores(before + 1, before + 1);
        assertRestores("latest", end);
        assertThat(bot.snapshots()).filteredOn(Snapshot::isReplayed).hasSizeLessThanOrEqualTo(2);
        assertThat(bot.obtainRefusal(end + 1)).contains("can restore any moment from", " to " + end + ").");
        assertThat(bot.obtainRefusal(moment.plusSeconds(3600))).contains("is in the future");

        bot.close();
        startBot();
        assertThat(bot.state().deletions())
                .extracting(ChangeLogState.Deletion::before)
                .containsExactly(before);
        assertThat(bot.room).isEmpty();
    }

    @Test
    void a_lease_from_before_the_snapshot_hides_no_deletion_in_the_log_or_in_the_history() throws Exception {
        var lease = client.grant(4321);
        client.write(Map.of("/locks/1", "", "/locks/2", ""), lease, "");
        startBot();
        var compacted = write("/shop/", 3);
        client.compact(compacted);
        client.write(Map.of(), 0, "/shop/");
        client.revoke(lease);
        var last = write("/other/", 150);

        var history = bot.scheduler()
                .summarizeHistory(
                        LoggingBot.PROD,
                        new ChangeQuery(KeyPattern.ALL, Set.of(ChangeKind.DELETED), Map.of()),
                        Interval.ALWAYS);

        assertThat(List.of(history.after(), history.last())).containsExactly(compacted, last);
        assertThat(List.of(summarize(), history.summary()))
                .allSatisfy(summary -> assertThat(summary.entries().ranked())
                        .extracting(
                                one -> one.keys().word() + " from " + one.span().before())
                        .containsExactly("/shop/ from " + compacted));

        client.compact(last);
        assertThatThrownBy(() -> bot.scheduler()
                        .summarizeHistory(
                                LoggingBot.PROD,
                                new ChangeQuery(KeyPattern.ALL, Set.of(ChangeKind.DELETED), Map.of()),
                                Interval.ALWAYS))
                .hasMessageContaining("compaction");
    }

    @Test
    void a_new_bot_restores_from_the_encrypted_copies_alone() throws Exception {
        startBot();
        client.write(Map.of("/leased", "secret"), client.grant(4321), "");
        var end = write("/key/", 50);
        var _ = summarize();
        bot.awaitCopies();
        bot.close();
        etcd.close();
        try (var copies = Files.walk(bot.offSite)) {
            for (var copy : copies.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(copy, StandardCharsets.ISO_8859_1)).doesNotContain("secret");
            }
        }

        bot.store = home.resolve("new-store");
        bot.start();

        assertRestores(end - 10, end - 10);
        assertRestores("latest", end);
    }

    @Test
    void a_torn_file_is_fetched_again_and_without_a_copy_costs_only_its_end() throws Exception {
        startBot();
        var start = client.revision();
        var end = write("/key/", 40);
        var _ = summarize();
        bot.awaitCopies();
        bot.close();
        etcd.close();
        var torn = lastFileWithChanges();
        cutInHalf(torn);
        bot.start();
        assertRestores("latest", end);

        bot.close();
        cutInHalf(bot.offSite.resolve("prod/changes/" + torn.getFileName() + ".age"));
        bot.start();
        Await.until(
                "the replayed snapshot is deleted",
                () -> bot.snapshots().stream().noneMatch(Snapshot::isReplayed));
        var ready = bot.obtainReady("latest");

        var reached = bot.snapshots().getFirst().revision();
        assertThat(reached).isStrictlyBetween(start + 10, end);
        assertThat(bot.restoreKeys(ready, reached)).isEqualTo(client.keysAt(reached));
        assertThat(ready.remarks())
                .anyMatch(remark -> remark.isWarning() && remark.words().contains("is damaged"));
    }

    @Test
    void a_file_that_was_mended_before_the_request_still_shows_as_a_loss() throws Exception {
        startBot();
        var start = client.revision();
        var _ = write("/key/", 1);
        bot.close();
        etcd.close();
        var torn = lastFileWithChanges();
        cutInHalf(torn);
        Files.deleteIfExists(bot.offSite.resolve("prod/changes/" + torn.getFileName() + ".age"));
        assertThat(bot.log()
                        .verify(ChangeLogFile.parse(torn.getFileName().toString())
                                .orElseThrow()))
                .isFalse();

        bot.start();

        assertThat(bot.obtainReady("latest").remarks())
                .map(Remark::text)
                .anyMatch(remark -> remark.contains("interrupted after revision " + start))
                .noneMatch(remark -> remark.contains("has no change after"));
    }

    @Test
    void a_file_that_a_crash_has_left_open_is_cut_and_continued() throws Exception {
        startBot();
        var end = write("/key/", 40);
        bot.close();
        var sealed = lastFileWithChanges();
        var file = ChangeLogFile.parse(sealed.getFileName().toString()).orElseThrow();
        var marker = ChangeLogFile.marker(file.timeline(), file.first() - 1, file.from());
        cutInHalf(Files.move(sealed, sealed.resolveSibling(marker.name() + ".open")));
        Files.deleteIfExists(bot.offSite.resolve("prod/changes/" + file.name() + ".age"));

        startBot();

        assertThat(bot.state().interruptions()).isEmpty();
        assertRestores("latest", end);
    }

    @Test
    void a_cluster_that_was_wiped_and_has_overtaken_the_log_is_a_break_and_gets_no_early_snapshot() throws Exception {
        startBot();
        var end = write("/key/", 10);
        bot.close();
        etcd.wipe();
        try (var again = new ModelClient(etcd.url())) {
            again.put("/old/key", "from before the log");
            IntStream.range(0, 20).forEach(at -> again.put("/key/" + at, "other"));
        }

        bot.start();
        var found = Await.value(
                "the break", () -> bot.state().interruptions().stream().findFirst());

        assertThat(found.cause()).isEqualTo(ChangeLogState.Cause.BREAK);
        assertThat(found.before().revision()).isEqualTo(end);
        assertRestores("latest", end);
        assertThat(bot.obtainRefusal(end + 5)).contains("does not reach it");
        assertThat(bot.snapshots()).filteredOn(Snapshot::isScheduled).hasSize(1);
    }

    @Test
    void the_restore_test_proves_a_replay_across_a_compaction_and_finds_one_that_differs() throws Exception {
        startBot();
        var _ = write("/key/", 30);
        client.write(Map.of(), 0, "/key/2");
        var _ = write("/key/", 5);
        client.compact(client.revision() - 3);
        bot.close();
        takeSnapshotAtStart(() -> bot.state().lastProven().isPresent());
        assertThat(bot.state().interruptions()).isEmpty();

        var start = client.revision();
        var _ = write("/forged/", 3);
        var _ = summarize();
        var forged = lastFileWithChanges();
        var _ = write("/key/", 3);
        bot.close();
        changeValueKeepingChecksum(forged);
        takeSnapshotAtStart(() -> !bot.state().interruptions().isEmpty());

        assertThat(bot.state().interruptions().getFirst().cause()).isEqualTo(ChangeLogState.Cause.MISMATCH);
        assertThat(bot.obtainRefusal(start + 2)).contains("does not reach it");
        assertRestores(start - 1, start - 1);
    }

    @Test
    void a_snapshot_whose_last_change_differs_from_the_log_is_never_replayed_onto() throws Exception {
        startBot();
        var older = bot.snapshots().getFirst();
        var _ = write("/forged/", 1);
        bot.close();
        var forged = lastFileWithChanges();
        takeSnapshotAtStart(() -> bot.state().lastProven().isPresent());
        var end = write("/key/", 3);
        bot.close();
        changeValueKeepingChecksum(forged);
        Files.delete(Path.of(older.path()));
        Files.deleteIfExists(bot.offSite.resolve("prod/" + older.fileName() + ".age"));

        startBot();

        assertThat(bot.obtainRefusal(end)).contains("the log does not continue the snapshot");
    }

    private void takeSnapshotAtStart(Callable<Boolean> isTested) {
        var last = bot.snapshots().getFirst().at();
        bot.every = Duration.ofSeconds(2);
        bot.start();
        Await.until(
                "the next snapshot",
                () -> bot.snapshots().getFirst().at().isAfter(last)
                        && bot.snapshots().getFirst().isScheduled());
        bot.close();
        bot.every = Duration.ofHours(6);
        bot.start();
        Await.until("the replay test", isTested);
    }

    /// As if the bot had logged another value: changes the last byte of the first record.
    private static void changeValueKeepingChecksum(Path file) throws IOException {
        var bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        var length = bytes.getInt(4);
        bytes.put(12 + length - 1, (byte) '!');
        var sum = new CRC32C();
        sum.update(bytes.array(), 12, length);
        Files.write(file, bytes.putInt(8, (int) sum.getValue()).array());
    }

    @Test
    void the_log_stays_within_its_size_by_taking_snapshots_early() throws Exception {
        bot.settings = new ChangeLogSettings(ChangeLogSettings.MIN_BYTES);
        startBot();
        for (var at = 0; at < 60; at++) {
            client.put("/large", Integer.toString(at).repeat(25_000));
        }
        var _ = bot.awaitLogged(client.revision());

        assertThat(bot.log().list().values().stream().mapToLong(Long::longValue).sum())
                .isLessThanOrEqualTo(ChangeLogSettings.MIN_BYTES + 60_000);
        assertRestores("latest", client.revision());
    }

    @Test
    void a_lease_of_the_snapshot_gets_its_new_key_and_the_restored_cluster_still_demands_its_password()
            throws Exception {
        etcd.ctl("user", "add", "root:pw");
        etcd.ctl("user", "grant-role", "root", "root");
        var lease = etcd.ctl("lease", "grant", "3000").split(" ", -1)[1];
        etcd.ctl("auth", "enable");
        bot.login = Optional.of(new EtcdAccess.Login("root", () -> "pw"));
        startBot();
        etcd.ctl("--user=root:pw", "put", "/lock", "mine", "--lease=" + lease);
        var _ = bot.awaitLogged(client.revision() + 1);

        try (var restored = bot.startFrom(bot.obtainReady("latest"))) {
            assertThat(restored.tried("get", "/lock")).isEmpty();
            assertThat(restored.ctl("--user=root:pw", "lease", "timetolive", lease, "--keys"))
                    .contains("TTL(3000s)", "/lock");
        }
    }

    @Test
    void a_moment_is_restored_on_a_machine_without_etcd() throws IOException {
        bot.programs = List.of();
        startBot();
        var middle = write("/key/", 3);
        var end = write("/later/", 3);

        assertRestores(middle, middle);
        assertRestores("latest", end);
        assertThat(bot.obtainReady("latest").remarks()).isEmpty();
    }

    @Test
    void if_the_replay_fails_a_moment_is_refused_and_latest_warns_that_it_is_only_the_snapshot() throws IOException {
        Files.writeString(home.resolve("drills"), "in the way of the scratch folders");
        startBot();
        var end = write("/key/", 3);

        var snapshot = bot.snapshots().getFirst().fileName();

        assertThat(bot.obtainRefusal(end))
                .containsSubsequence(
                        "I cannot replay the change log",
                        "loses all writes after",
                        "`restore cluster from " + snapshot + "`");
        assertThat(bot.obtain(snapshot)).isInstanceOf(SnapshotProvider.Ready.class);
        assertThat(bot.obtainReady("latest").remarks().getFirst().text())
                .startsWith("WARNING: I cannot replay the change log");
    }
}
