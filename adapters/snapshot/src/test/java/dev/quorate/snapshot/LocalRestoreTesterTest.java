package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.contract.EtcdBinary;
import dev.quorate.contract.OneEtcd;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.database.FileByteSource;
import dev.quorate.core.database.SnapshotInspector;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.RestoreTester;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.text.Sha256;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Drills with a real etcd.
@Tag("slow")
@Tag("programs")
final class LocalRestoreTesterTest {
    @TempDir
    static Path shared;

    @TempDir
    Path home;

    /// Has a login, a lease, a compaction and a NOSPACE alarm.
    private static Snapshot saved;

    private static DataHash.Hashed sourceHash;

    @BeforeAll
    static void save() throws Exception {
        try (var etcd = new OneEtcd(shared.resolve("etcd"))) {
            etcd.ctl("put", "first", "x".repeat(3000));
            etcd.ctl("put", "second", "y".repeat(3000));
            etcd.ctl("compact", "2", "--physical");
            etcd.ctl("user", "add", "root:secret");
            etcd.ctl(
                    "put",
                    "leased",
                    "z",
                    "--lease=" + etcd.ctl("lease", "grant", "600").split(" ", -1)[1]);
            var hash = new ObjectMapper()
                    .readTree(etcd.ctl("endpoint", "hashkv", "-w", "json"))
                    .at("/0/HashKV");
            sourceHash = new DataHash.Hashed(4, 2, hash.path("hash").asLong());
            etcd.ctl("snapshot", "save", shared.resolve("plain.db").toString());
            raise(etcd, "NOSPACE");
            etcd.ctl("auth", "enable");
            etcd.ctl(
                    "--user=root:secret",
                    "snapshot",
                    "save",
                    shared.resolve("locked.db").toString());
            etcd.ctl("--user=root:secret", "auth", "disable");
            raise(etcd, "CORRUPT");
            etcd.ctl("snapshot", "save", shared.resolve("corrupt.db").toString());
            saved = Fixtures.snapshot(shared.resolve("locked.db"), 4);
        }
    }

    private static void raise(OneEtcd etcd, String alarm) throws Exception {
        try (var http = java.net.http.HttpClient.newHttpClient()) {
            http.send(
                    HttpRequest.newBuilder(URI.create(etcd.url() + "/v3/maintenance/alarm"))
                            .timeout(Await.DEADLINE)
                            .POST(HttpRequest.BodyPublishers.ofString(
                                    "{\"action\":\"ACTIVATE\",\"memberID\":\"1\",\"alarm\":\"" + alarm + "\"}"))
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
        }
        assertThat(etcd.ctl("alarm", "list")).contains(alarm);
    }

    private static LocalRestoreTester drill(Path home, List<Path> programs) {
        return new LocalRestoreTester(
                home.resolve("drills"), new EtcdPrograms(programs), new SettableClock(Fixtures.NOON), Path.of("/"));
    }

    private LocalRestoreTester drill() {
        return drill(home, OneEtcd.programs());
    }

    @Test
    void a_snapshot_with_a_login_a_lease_and_an_alarm_gives_the_hash_of_its_member_and_leaves_nothing()
            throws Exception {
        assertThat(drill().findDamage(saved, Cancellation.NEVER)).isEmpty();

        var restored = (RestoreTester.Restored) drill().restore(saved, 4, Cancellation.NEVER);

        assertThat(restored.hash()).contains(sourceHash);
        assertThat(restored.revision()).isEqualTo(4);
        assertThat(restored.keys()).hasValue(3);
        assertThat(home.resolve("drills")).isEmptyDirectory();
        assertThat(workingIn(home)).isEmpty();
        assertThat(drill().findDamage(saved, Cancellation.NEVER))
                .as("the snapshot itself is not touched")
                .isEmpty();
    }

    @Test
    void a_corrupt_alarm_hides_the_keys_and_not_the_hash() throws Exception {
        var alarmed = Fixtures.snapshot(shared.resolve("corrupt.db"), 4)
                .withAlarms(List.of(new Alarm(new MemberId(1), Alarm.Kind.CORRUPT)));

        var restored = (RestoreTester.Restored) drill().restore(alarmed, 4, Cancellation.NEVER);

        assertThat(restored.hash()).contains(sourceHash);
    }

    @Test
    void a_lease_that_expires_in_the_drill_moves_the_revision_and_not_the_hash() throws Exception {
        try (var source = new OneEtcd(home.resolve("etcd"));
                var scratch = new ScratchFolder(home)) {
            source.ctl(
                    "put",
                    "brief",
                    "z",
                    "--lease=" + source.ctl("lease", "grant", "600").split(" ", -1)[1]);
            var hash = new ObjectMapper()
                    .readTree(source.ctl("endpoint", "hashkv", "-w", "json"))
                    .at("/0/HashKV");
            source.ctl("snapshot", "save", home.resolve("brief.db").toString());
            // The lease's TTL is field 2, and 600 is 0xd8 0x04. One second is 0x81 0x00.
            var brief = altered(home.resolve("brief.db"), "\u0010\u00d8\u0004", "\u0010\u0081\u0000");
            var etcd = new ScratchEtcd(scratch, kit(), Cancellation.NEVER);
            assertThat(etcd.restore(Path.of(brief.path())).awaitSuccess(Cancellation.NEVER))
                    .isTrue();
            var member = etcd.start(0);
            Await.until("the lease expires", () -> etcd.awaitRevision(member).orElseThrow() != 2);

            assertThat(etcd.readHash(2, 2).map(DataHash.Hashed::hash))
                    .contains(hash.path("hash").asLong());
            assertThat(sockets(member.process().toHandle()))
                    .as("its sockets on any network")
                    .isEmpty();
        }
    }

    private static EtcdPrograms.Toolset kit() throws Exception {
        try (var file = new FileByteSource(Path.of(saved.path()))) {
            return new EtcdPrograms(OneEtcd.programs())
                    .findToolset(SnapshotInspector.readVersion(file).orElseThrow())
                    .orElseThrow();
        }
    }

    /// Returns the lines of the kernel's TCP tables that belong to these processes.
    private static List<String> sockets(ProcessHandle leash) throws IOException {
        var inodes = new HashSet<String>();
        for (var process : leash.descendants().toList()) {
            try (var open = Files.list(Path.of("/proc/" + process.pid() + "/fd"))) {
                open.map(LocalRestoreTesterTest::target)
                        .filter(target -> target.startsWith("socket:["))
                        .forEach(target -> inodes.add(target.substring(8, target.length() - 1)));
            }
        }
        assertThat(inodes).isNotEmpty();
        var lines = new ArrayList<String>();
        for (var table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            lines.addAll(Files.exists(table) ? Files.readAllLines(table) : List.of());
        }
        return lines.stream()
                .filter(line -> inodes.contains(line.strip().split(" +", -1)[9]))
                .toList();
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException _) {
            return "";
        }
    }

    @Test
    void a_value_that_was_wrong_before_the_checksum_was_made_shows_in_the_hash() throws Exception {
        var wrong = altered(shared.resolve("plain.db"), "yyyy", "yyyY");
        assertThat(drill().findDamage(wrong, Cancellation.NEVER)).isEmpty();

        var restored = (RestoreTester.Restored) drill().restore(wrong, 4, Cancellation.NEVER);

        assertThat(restored.hash().orElseThrow().hash()).isNotEqualTo(sourceHash.hash());
    }

    @Test
    void data_that_etcd_cannot_start_from_is_rejected() throws Exception {
        // The key's length, in a record of protobuf.
        var wrong = altered(shared.resolve("plain.db"), "\n\u0005first", "\n\u00fffirst");

        assertThat(drill().restore(wrong, 4, Cancellation.NEVER)).isInstanceOf(RestoreTester.Rejected.class);
        assertThat(home.resolve("drills")).isEmptyDirectory();
    }

    @Test
    void reading_finds_a_flipped_bit_and_keys_out_of_order() throws Exception {
        var disordered = altered(shared.resolve("plain.db"), "\0\0\0\0\0\0\0\u0003_", "\0\0\0\0\0\0\0\u0001_");
        var flipped = Snapshot.of(saved.at(), disordered.path(), disordered.bytes(), saved.sha256(), 4);

        assertThat(drill().findDamage(disordered, Cancellation.NEVER).orElseThrow())
                .contains("out of order");
        assertThat(drill().findDamage(flipped, Cancellation.NEVER)).contains("it does not match its checksum");
    }

    /// Returns a copy with a fitting checksum, as a member with a bad disk would send it.
    private Snapshot altered(Path original, String from, String to) throws IOException {
        var bytes = Files.readAllBytes(original);
        var text = new String(bytes, 0, bytes.length - 32, StandardCharsets.ISO_8859_1);
        assertThat(text.contains(from)).isTrue();
        var content = text.replace(from, to).getBytes(StandardCharsets.ISO_8859_1);
        var file = Files.write(home.resolve("altered.db"), content);
        return Fixtures.snapshot(Files.write(file, Sha256.newDigest().digest(content), StandardOpenOption.APPEND), 4);
    }

    @Test
    void an_etcd_of_another_minor_version_is_not_used() throws Exception {
        var programs = standIn("echo 'etcd Version: 3.99.0'");

        assertThat(drill(home, programs).restore(saved, 4, Cancellation.NEVER))
                .isInstanceOf(RestoreTester.NoEtcdBinary.class);
    }

    @Test
    void an_etcd_that_is_killed_or_never_starts_says_nothing_about_the_snapshot() throws Exception {
        var version = "[ \"$1\" != --version ] || exec " + EtcdBinary.path() + " --version\n";
        var killed = standIn(version + "kill -9 $$");
        assertThatThrownBy(() -> drill(home, killed).restore(saved, 4, Cancellation.NEVER))
                .isInstanceOf(RestoreTester.OutOfMemory.class);
        var starved = standIn(version + "echo 'fatal error: runtime: out of memory' >&2; seq 30000 >&2; exit 2");
        assertThatThrownBy(() -> drill(home, starved).restore(saved, 4, Cancellation.NEVER))
                .isInstanceOf(RestoreTester.OutOfMemory.class);

        var broken = standIn(version + "echo 'panic: not on this kernel' >&2; exit 2");
        assertThatThrownBy(() -> drill(home, broken).restore(saved, 4, Cancellation.NEVER))
                .hasMessageContaining("not on this kernel");
    }

    @ParameterizedTest
    @CsvSource({
        "0::/pod/bot, pod, memory.max, anon, file",
        "4:memory:/docker/1, memory, memory.limit_in_bytes, total_rss, total_cache"
    })
    void a_drill_ends_near_the_memory_limit_but_not_for_a_full_page_cache(
            String own, String folder, String limit, String heap, String cache) throws Exception {
        Files.writeString(Files.createDirectories(home.resolve("proc/self")).resolve("cgroup"), own);
        var group = Files.createDirectories(home.resolve("sys/fs/cgroup/" + folder));
        Files.writeString(group.resolve(limit), "805306368\n");
        var stat = Files.writeString(group.resolve("memory.stat"), heap + " 200000000\n" + cache + " 605000000\n");
        var drill = new LocalRestoreTester(
                home.resolve("drills"), new EtcdPrograms(OneEtcd.programs()), new SettableClock(Fixtures.NOON), home);
        assertThat(drill.restore(saved, 4, Cancellation.NEVER)).isInstanceOf(RestoreTester.Restored.class);

        assertThatThrownBy(() -> drill.restore(saved, 4, () -> {
                    if (isListening(home)) {
                        Files.writeString(stat, heap + " 750000000\n");
                    }
                }))
                .isInstanceOf(RestoreTester.OutOfMemory.class)
                .hasMessageContaining("limit of 768 MiB");
        assertThat(workingIn(home)).isEmpty();
    }

    private List<Path> standIn(String script) throws IOException {
        var folder = Files.createTempDirectory(home, "programs");
        Files.setPosixFilePermissions(
                Files.writeString(folder.resolve("etcd"), "#!/bin/sh\n" + script),
                PosixFilePermissions.fromString("rwx------"));
        Files.createSymbolicLink(folder.resolve("etcdctl"), EtcdBinary.etcdctl());
        return List.of(folder);
    }

    @Test
    void a_drill_that_gives_way_leaves_nothing() {
        assertThatThrownBy(() -> drill().restore(saved, 4, () -> {
                    if (isListening(home)) {
                        throw new Cancellation.Preempted("a run");
                    }
                }))
                .isInstanceOf(Cancellation.Preempted.class);

        assertThat(home.resolve("drills")).isEmptyDirectory();
        assertThat(workingIn(home)).isEmpty();
    }

    @Test
    void a_bot_that_is_killed_in_a_drill_leaves_no_process_and_no_copy() throws Exception {
        var builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        Stuck.class.getName(),
                        home.toString(),
                        saved.path(),
                        EtcdBinary.path().resolveSibling("").toString(),
                        EtcdBinary.etcdctl().resolveSibling("").toString())
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("bot.log").toFile());
        // With this etcd would refuse to start, because a flag says the same.
        builder.environment().put("ETCD_NAME", "of-the-real-cluster");
        var bot = builder.start();
        try {
            Await.until("the drill's etcd listens", () -> isListening(home) || !bot.isAlive());
            assertThat(workingIn(home))
                    .as(Files.readString(home.resolve("bot.log")))
                    .isNotEmpty();
        } finally {
            bot.destroyForcibly();
        }

        Await.until(
                "nothing is left",
                () -> workingIn(home).isEmpty() && drills(home).isEmpty());
    }

    /// A bot whose drill stands still once its etcd listens.
    static final class Stuck {
        private Stuck() {}

        static void main(String[] words) throws IOException {
            var home = Path.of(words[0]);
            drill(home, List.of(Path.of(words[2]), Path.of(words[3])))
                    .restore(
                            Fixtures.snapshot(Path.of(words[1]), 4),
                            4,
                            () -> Await.until("a kill", () -> !isListening(home)));
        }
    }

    private static List<File> drills(Path home) {
        return List.of(
                Objects.requireNonNullElse(home.resolve("drills").toFile().listFiles(), new File[0]));
    }

    private static boolean isListening(Path home) {
        return drills(home).stream().anyMatch(folder -> new File(folder, "client:0").exists());
    }

    private static List<ProcessHandle> workingIn(Path home) {
        return ProcessHandle.allProcesses()
                .filter(process ->
                        target(Path.of("/proc/" + process.pid() + "/cwd")).startsWith(home.toString()))
                .toList();
    }
}
