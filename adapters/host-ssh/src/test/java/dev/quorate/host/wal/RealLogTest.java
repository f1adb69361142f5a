package dev.quorate.host.wal;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.database.ByteSource;
import dev.quorate.core.database.EtcdDatabase;
import dev.quorate.core.testing.Await;
import dev.quorate.host.RealMember;
import dev.quorate.host.ScriptResult;
import dev.quorate.host.WalWriter;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptRequests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs the script and the reader on a real etcd's log, and compares with that etcd's last reported status.
@Tag("slow")
@Tag("programs")
public final class RealLogTest {
    private static final int MOST_ENTRIES = 100;

    @TempDir
    private Path temporary;

    private Path data;

    public record Ended(
            int status,
            Optional<WalEnd.Result> reading,
            Optional<DatabaseEnd> database,
            String err,
            Optional<WalCommitBuilder> tail) {}

    @BeforeEach
    void a_place_for_data() throws IOException {
        data = temporary.toRealPath().resolve("etcd2");
    }

    @Test
    void the_log_of_a_killed_member_ends_where_the_member_said_it_was() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            putSome(member);
            assertEndsAt(kill(member), read(1));
        }
    }

    /// Writes more changes than fit on one page, so that the tree has branches.
    @Test
    void the_database_of_a_stopped_member_goes_as_far_as_etcds_own_tool_says() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            for (var number : IntStream.range(0, 300).toArray()) {
                member.put("key " + number, new byte[number % 50 == 0 ? 20_000 : 100]);
            }
            var revision = member.status().revision();
            var index = member.status().raftIndex();
            member.stop();
            var end = read(1).database().orElseThrow();
            assertThat(end.revision()).isEqualTo(revision).isEqualTo(member.revisionByTool());
            assertThat(end.index()).isEqualTo(index);
            var newest = end.newest().orElseThrow();
            var key = HexFormat.of().formatHex("key 299".getBytes(UTF_8));
            assertThat(newest).isEqualTo(new StoredChange(key, revision, revision, newest.recent()));
            assertThat(newest.recent())
                    .containsEntry(revision, Set.of(key))
                    .containsEntry(revision - 1, Set.of(HexFormat.of().formatHex("key 298".getBytes(UTF_8))));
        }
    }

    @Test
    void a_damaged_database_that_lacks_its_first_change_is_no_other_history() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            for (var number = 0; number < 20; number++) {
                member.put("key " + number, new byte[100]);
            }
            member.stop();
        }
        var file = data.resolve("member/snap/db");
        var first = "\0".repeat(7) + "\2_" + "\0".repeat(8);
        Files.writeString(file, Files.readString(file, ISO_8859_1).replace(first, "\0".repeat(17)), ISO_8859_1);

        var known = Map.of(HexFormat.of().formatHex("key 0".getBytes(UTF_8)), 2L);
        assertThat(read(1).database().orElseThrow().contradicts(known, List.of()))
                .isFalse();
    }

    @Test
    void the_first_changes_of_a_database_tell_its_history_until_a_compaction_takes_them() throws Exception {
        var first = HexFormat.of().formatHex("key 0".getBytes(UTF_8));
        try (var member = new RealMember(data, 100_000)) {
            for (var number = 0; number < 300; number++) {
                member.put("key " + number, new byte[100]);
            }
            member.stop();
            var whole = read(1).database().orElseThrow();
            assertThat(whole.oldest()).startsWith(new StoredChange(first, 2, 2, new TreeMap<>()));
            assertThat(whole.contradicts(Map.of(first, 2L), List.of())).isFalse();
            assertThat(whole.contradicts(Map.of(first, 3L), List.of())).isTrue();

            member.start();
            member.put("key 0", new byte[1]);
            member.compact(member.status().revision());
            member.stop();
            var compacted = read(1).database().orElseThrow();
            assertThat(compacted.compacted()).isTrue();

            assertThat(compacted.contradicts(Map.of(first, 2L), List.of(whole))).isFalse();
        }
    }

    @Test
    void the_alarm_of_a_full_database_is_read_from_it() throws Exception {
        try (var member = new RealMember(data, 100_000, "--quota-backend-bytes=100000")) {
            assertThatThrownBy(() -> member.put("key", new byte[200_000])).isInstanceOf(IOException.class);
            member.stop();
            assertThat(read(1).database().orElseThrow().alarms())
                    .singleElement()
                    .matches(alarm -> alarm.kind() == Alarm.Kind.NOSPACE
                            && !alarm.member().isNobody());
        }
    }

    @Test
    void an_empty_cluster_has_revision_1_whatever_its_index_is() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            member.stop();
            var end = read(1).database().orElseThrow();
            assertThat(end.revision()).isEqualTo(1);
            assertThat(end.newest()).isEmpty();
        }
    }

    /// The database's first two pages are written alternately, so one is enough.
    @Test
    void a_damaged_database_is_told_to_be_one_and_never_more() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            putSome(member);
            member.stop();
        }
        var whole = Files.readAllBytes(data.resolve("member/snap/db"));
        var random = new Random(1);
        for (var round = 0; round < 2000; round++) {
            var damaged = whole.clone();
            for (var bytes = 0; bytes < 200; bytes++) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
            }
            assertThat(EtcdDatabase.readLatestState(new InMemory(ByteBuffer.wrap(damaged))))
                    .isNotNull();
        }
        Arrays.fill(whole, 0, 100, (byte) 0);
        assertThat(EtcdDatabase.readLatestState(new InMemory(ByteBuffer.wrap(whole))))
                .isInstanceOf(EtcdDatabase.Found.class);
        Arrays.fill(whole, 4096, 4196, (byte) 0);
        assertThat(EtcdDatabase.readLatestState(new InMemory(ByteBuffer.wrap(whole))))
                .isEqualTo(new EtcdDatabase.Damaged("neither of its two meta pages matches its checksum"));
    }

    private record InMemory(ByteBuffer file) implements ByteSource {
        @Override
        public long size() {
            return file.limit();
        }

        @Override
        public ByteBuffer read(long offset, int length) {
            return file.slice((int) offset, length);
        }
    }

    /// etcd continues from that revision, although before 3.6 no entry of its database is that new.
    @Test
    void a_deletion_that_was_compacted_away_still_counts() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            member.put("kept", new byte[1]);
            member.put("gone", new byte[1]);
            member.delete("gone");
            member.stop();
            assertThat(read(1).database().orElseThrow().newest().orElseThrow().deletion())
                    .isTrue();
            member.start();
            member.compact(4);
            member.stop();
            var end = read(1).database().orElseThrow();
            assertThat(end.revision()).isEqualTo(4);
            assertThat(end.newest().orElseThrow().revision()).isBetween(2L, 4L);
        }
    }

    @Test
    void a_killed_member_leaves_a_database_that_can_be_read() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            putSome(member);
            var revision = member.status().revision();
            member.kill();
            assertThat(read(1).database().orElseThrow().revision()).isBetween(1L, revision);
        }
    }

    @Test
    void snapshots_and_restarts_do_not_hide_the_end() throws Exception {
        try (var member = new RealMember(data, 3)) {
            putSome(member);
            var first = kill(member);
            member.start();
            assertEndsAt(kill(member), read(1));
            member.start();
            putSome(member);
            var last = kill(member);
            assertThat(last.raftTerm()).isGreaterThan(first.raftTerm());
            assertThat(last.raftIndex()).isGreaterThan(first.raftIndex());
            assertEndsAt(last, read(1));
        }
    }

    @Tag("long")
    @Tag("adapters")
    @Test
    void right_after_the_beginning_of_a_new_file_the_one_before_says_it() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            for (var entries = 0; files().size() < 2; entries++) {
                assertThat(entries).isLessThan(MOST_ENTRIES);
                member.put("key", new byte[1024 * 1024]);
            }
            var last = kill(member);
            assertThat(read(1).reading()).contains(new WalEnd.NoEntry());
            assertEndsAt(last, read(2));
            member.start();
            assertEndsAt(kill(member), read(1));
        }
    }

    @Test
    void the_log_of_a_running_member_is_not_read() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            assertThat(member.status().raftIndex()).isPositive();
            var ended = read(1);
            assertThat(ended.status()).isEqualTo(3);
            assertThat(ended.err()).containsPattern("process \\d+ has open files in " + data + "; stop it first");
        }
    }

    /// The data of an unresponsive member must be known before anybody gives that member up.
    @Test
    void where_it_is_asked_for_the_data_of_a_running_member_is_read_too() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            putSome(member);
            assertEndsAt(member.status(), read(1, "any"));
            assertThat(read(1, "any").database()).isPresent();
        }
    }

    /// The log may be in use under another path, for example in a container.
    @Test
    void a_lock_on_the_log_is_enough_to_leave_it_alone() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            assertThat(member.status().raftIndex()).isPositive();
            Files.createDirectories(temporary.resolve("elsewhere/member/wal"));
            for (var file : files()) {
                Files.createLink(temporary.resolve("elsewhere/member/wal").resolve(file.getFileName()), file);
            }
            data = temporary.toRealPath().resolve("elsewhere");
            var ended = read(1);
            assertThat(ended.status()).isEqualTo(3);
            assertThat(ended.err()).contains("a process holds a lock on " + data);
        }
    }

    @Test
    void one_who_only_reads_the_log_does_not_hold_it() throws Exception {
        Files.createDirectories(data.resolve("member/wal"));
        var file = data.resolve("member/wal/0000000000000000-0000000000000000.wal");
        Files.write(file, new WalWriter().entry(2, 6, 100).bytes());
        Files.write(data.resolve("member/wal/0.tmp"), new byte[64]);
        try (var reader = Files.newInputStream(file)) {
            assertThat(reader.read()).isPositive();
            assertThat(read(1).reading()).contains(new WalEnd.Found(new LogEnd(2, 6, 0, 0, false)));
        }
    }

    @Test
    void where_no_log_is_the_script_says_so() throws Exception {
        var ended = read(1);
        assertThat(ended.status()).isEqualTo(3);
        assertThat(ended.err()).isEqualTo(data + " has no write-ahead log in member/wal\n");
    }

    @Test
    void a_backup_without_its_log_has_an_exit_code_of_its_own() throws Exception {
        var backup = Files.createDirectories(data.resolve("member.old/snap")).getParent();

        var ended = run(ScriptCommand.of(HostScript.LOG_END, backup.toString(), "1", "any"), new WalStreamReader());

        assertThat(ended.status()).isEqualTo(4);
    }

    /// The member is left like a follower that has an entry but does not know yet that it is committed.
    @ParameterizedTest(name = "committed first: {0}")
    @ValueSource(booleans = {false, true})
    void a_lone_start_keeps_the_last_write_only_if_the_log_was_committed_first(boolean committed) throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            putSome(member);
            member.put("last", new byte[] {7});
            member.kill();
            Files.delete(data.resolve("member/snap/db"));
            var wal = files().getFirst();
            for (var tail = tail(); tail.log().commit() == tail.log().index(); tail = tail()) {
                Files.write(
                        wal,
                        Arrays.copyOf(
                                Files.readAllBytes(wal), (int) tail.position().offset() - 1));
            }
            if (committed) {
                assertThat(commit(tail()).err()).isEmpty();
            }
            member.start("--force-new-cluster");
            assertThat(member.get("key 19")).hasSize(1900);
            assertThat(member.get("last")).hasSize(committed ? 1 : 0);
        }
    }

    @Test
    void a_member_whose_own_removal_was_never_committed_goes_on_alone_with_all_writes() throws Exception {
        try (var member = new RealMember(data, 100_000, "--strict-reconfig-check=false", "--election-timeout=3000")) {
            var large = new byte[200_000];
            Arrays.fill(large, (byte) 7);
            member.leaveWithoutQuorum("last", large);
            member.kill();
            assertThat(commit(tail()).err()).isEmpty();
            member.start("--force-new-cluster");
            member.put("next", new byte[] {8});
            assertThat(member.get("last")).isEqualTo(large);
        }
    }

    @ParameterizedTest(name = "{0} bytes of half a record")
    @ValueSource(ints = {0, 3, 60})
    void committing_keeps_every_whole_record_and_refuses_a_log_that_has_changed(int torn) throws Exception {
        var log = new WalWriter().state(2, 4).entry(2, 5, 9).entry(3, 6, 9);
        var whole = log.size();
        var bytes = log.entry(3, 7, 300).bytes();
        var file = Files.createDirectories(data.resolve("member/wal")).resolve("0000000000000000-0000000000000000.wal");
        Files.write(file, Arrays.copyOf(bytes, whole + torn));
        var tail = tail();
        assertThat(commit(tail).status()).isZero();
        assertThat(read(1).reading()).contains(new WalEnd.Found(new LogEnd(3, 6, 6, 3, false)));
        assertThat(Files.readAllBytes(file)).startsWith(Arrays.copyOf(bytes, whole));
        assertThat(commit(tail).err()).contains("has changed since it was read");
    }

    @Test
    void the_log_of_a_running_member_is_not_committed() throws Exception {
        try (var _ = new RealMember(data, 100_000)) {
            assertThat(commit(read(1, "any").tail().orElseThrow()).err()).contains("a process writes");
        }
    }

    private WalCommitBuilder tail() throws Exception {
        return read(1).tail().orElseThrow();
    }

    private ScriptResult commit(WalCommitBuilder tail) throws Exception {
        return ScriptResult.of(tail.buildCommitCommand(data.toString()), Await.DEADLINE);
    }

    private static void putSome(RealMember member) throws Exception {
        for (var number : IntStream.range(0, 20).toArray()) {
            member.put("key " + number, new byte[number * 100]);
        }
    }

    /// Kills the member and returns its last status.
    private static RealMember.Status kill(RealMember member) throws Exception {
        var status = member.status();
        member.kill();
        return status;
    }

    private static void assertEndsAt(RealMember.Status said, Ended ended) {
        assertThat(ended.status()).as(ended.err()).isZero();
        assertThat(ended.reading()).hasValueSatisfying(result -> {
            var end = ((WalEnd.Found) result).end();
            assertThat(end.term()).isEqualTo(said.raftTerm());
            assertThat(end.seenTerm()).isEqualTo(said.raftTerm());
            assertThat(end.index()).isEqualTo(said.raftIndex());
            assertThat(end.commit()).isBetween(1L, said.raftIndex());
            assertThat(end.torn()).isFalse();
        });
    }

    private List<Path> files() throws IOException {
        try (var files = Files.list(data.resolve("member/wal"))) {
            return files.filter(file -> file.toString().endsWith(".wal")).toList();
        }
    }

    private Ended read(int count) throws IOException, InterruptedException {
        return read(count, "stopped");
    }

    private Ended read(int count, String use) throws IOException, InterruptedException {
        return run(
                ScriptCommand.of(HostScript.LOG_END, data.toString(), Integer.toString(count), use),
                new WalStreamReader());
    }

    public static Ended run(ScriptCommand command, WalStreamReader stream) throws IOException, InterruptedException {
        var line = command.toShellLine("root", Await.DEADLINE);
        var process = new ProcessBuilder("sh", "-c", line).start();
        var asking = Thread.ofVirtual().start(() -> ask(process, stream.requests()));
        stream.readFrom(process.getInputStream());
        asking.join();
        var err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(stream.hasStarted()).isTrue();
        return new Ended(process.waitFor(), stream.result(), stream.database(), err, stream.commitBuilder());
    }

    private static void ask(Process process, ScriptRequests questions) {
        try (var stdin = process.getOutputStream()) {
            questions.writeTo(stdin);
        } catch (IOException e) {
            // A script that ends without reading all input reports the reason itself.
        }
    }

    /// The file is longer than what etcd holds against its quota, because it grows in steps.
    @Test
    void the_size_and_the_version_of_a_stopped_member_are_those_that_it_reported() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            member.put("key", new byte[600_000]);
            member.stop();
            member.start();
            var status = member.status();
            member.stop();

            var end = read(1).database().orElseThrow();
            assertThat(end.bytes()).isBetween(status.dbBytes(), status.dbBytes() + 32_768);
            assertThat(end.clusterVersion().orElseThrow().sameMinor(status.version()))
                    .isTrue();
        }
    }
}
