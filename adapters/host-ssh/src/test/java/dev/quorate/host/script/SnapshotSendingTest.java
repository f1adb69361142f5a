package dev.quorate.host.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.SmallDisk;
import dev.quorate.core.plan.Action;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.host.ScriptResult;
import dev.quorate.host.ScriptedHost;
import dev.quorate.host.SshHosts;
import dev.quorate.host.SshHostsFixture;
import dev.quorate.host.TestClock;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Sends a snapshot over a real sshd to the real script. It arrives completely or not at all.
@Tag("slow")
@Tag("programs")
final class SnapshotSendingTest {
    private static final int MIB = 1 << 20;
    private static final int LARGE = 64 * MIB;
    /// More than fits into the SSH window of 2 MiB, so the sender is still at work when the host has read 1 MiB.
    private static final int SEVERAL_WINDOWS = 8 * MIB;

    @TempDir
    private Path directory;

    private Path data;
    private Path snapshot;
    private ScriptedHost host;
    private SshHosts hosts;

    @BeforeEach
    void a_host_that_runs_what_it_is_told() throws IOException {
        data = directory.toRealPath().resolve("etcd2");
        snapshot = directory.resolve("prod.db");
        host = new ScriptedHost(directory);
        host.behaveFromTheStart(shell -> forReal(shell, shell.in()::transferTo));
        hosts = SshHostsFixture.create(
                SshHostsFixture.settings("root", host.privateKey(), host.knownHosts(), host.port()), new TestClock());
    }

    @AfterEach
    void hang_up() throws IOException {
        hosts.close();
        host.close();
    }

    @Tag("long")
    @Tag("adapters")
    @Test
    void sixty_four_mebibytes_arrive_as_they_are_for_root_alone() throws Exception {
        var sha256 = random(LARGE);
        assertThat(send(sha256)).isInstanceOf(CallOutcome.Done.class);
        assertThat(sha256(data.resolve("restore.db"))).isEqualTo(sha256);
        assertThat(Files.getPosixFilePermissions(data.resolve("restore.db")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        assertThat(names()).containsExactly("restore.db");
    }

    /// sshj gives up if the window stays full for three seconds, and drops the last data if closed while it is full.
    @Tag("long")
    @Tag("adapters")
    @Test
    void a_host_that_reads_slowly_gets_all_of_it() throws Exception {
        host.behaveFromTheStart(shell -> forReal(shell, stdin -> {
            stdin.write(shell.in().readNBytes(MIB));
            pause(Duration.ofMillis(3500));
            stdin.write(shell.in().readNBytes(4 * MIB));
            pause(Duration.ofMillis(200));
            shell.in().transferTo(stdin);
        }));
        var sha256 = random(7 * MIB + 12_345);
        assertThat(send(sha256)).isInstanceOf(CallOutcome.Done.class);
        assertThat(sha256(data.resolve("restore.db"))).isEqualTo(sha256);
    }

    @Test
    void a_snapshot_goes_out_in_small_pieces_and_is_never_held_whole() throws IOException {
        try (var file = new RandomAccessFile(snapshot.toFile(), "rw")) {
            file.setLength(LARGE);
        }
        var pieces = new Pieces();
        new ScriptCommand.FileInput(snapshot).writeTo(pieces);
        assertThat(pieces.sum).isEqualTo(LARGE);
        assertThat(pieces.largest).isLessThanOrEqualTo(64 * 1024);
    }

    @Test
    void twice_is_as_good_as_once() throws Exception {
        var sha256 = random(MIB);
        assertThat(send(sha256)).isInstanceOf(CallOutcome.Done.class);
        assertThat(send(sha256)).isEqualTo(new CallOutcome.Done(List.of(data + "/restore.db is there already")));
    }

    @Test
    void a_file_of_that_name_is_not_replaced() throws Exception {
        Files.createDirectory(data);
        Files.writeString(data.resolve("restore.db"), "somebody's");
        assertRefused(send(random(MIB)), "already exists with different content");
        assertThat(data.resolve("restore.db")).hasContent("somebody's");
    }

    @Test
    void what_does_not_fit_its_checksum_does_not_arrive() throws Exception {
        var sha256 = random(3 * MIB);
        flip(snapshot, 2 * MIB);
        assertRefused(send(sha256), "was damaged in transfer");
        assertThat(names()).isEmpty();
    }

    @Test
    void a_byte_that_is_turned_on_the_way_is_seen() throws Exception {
        host.behaveFromTheStart(shell -> forReal(shell, stdin -> {
            var bytes = shell.in().readNBytes(MIB);
            bytes[MIB / 2] ^= 1;
            stdin.write(bytes);
            shell.in().transferTo(stdin);
        }));
        assertRefused(send(random(3 * MIB)), "was damaged in transfer");
        assertThat(names()).isEmpty();
    }

    @Test
    void a_snapshot_that_shrinks_while_it_is_sent_does_not_arrive() throws Exception {
        var sha256 = random(SEVERAL_WINDOWS);
        host.behaveFromTheStart(shell -> forReal(shell, stdin -> {
            stdin.write(shell.in().readNBytes(MIB));
            try (var file = new RandomAccessFile(snapshot.toFile(), "rw")) {
                file.setLength(MIB);
            }
            shell.in().transferTo(stdin);
        }));
        assertRefused(send(sha256), "was damaged in transfer");
        assertThat(names()).isEmpty();
    }

    @Test
    void a_snapshot_that_is_gone_is_told_before_anything_is_sent() {
        assertRefused(send("0".repeat(64)), "prod.db no longer exists; nothing was sent");
        assertThat(host.lines()).isEmpty();
    }

    @Test
    void a_connection_that_breaks_in_the_middle_leaves_no_file_and_is_unknown() throws Exception {
        var ended = new CountDownLatch(1);
        host.behaveFromTheStart(shell -> {
            try {
                forReal(shell, stdin -> {
                    stdin.write(shell.in().readNBytes(MIB));
                    shell.breakConnection();
                });
            } finally {
                ended.countDown();
            }
        });
        assertThat(send(random(SEVERAL_WINDOWS))).isInstanceOf(CallOutcome.Unknown.class);
        Await.latch("the script ends", ended);
        assertThat(names()).isEmpty();
    }

    @Test
    void one_that_takes_too_long_is_unknown_and_leaves_no_file() throws Exception {
        var sha256 = random(SEVERAL_WINDOWS);
        var ended = new CountDownLatch(1);
        host.behaveFromTheStart(shell -> {
            try {
                forReal(shell, stdin -> {
                    stdin.write(shell.in().readNBytes(MIB));
                    stdin.flush();
                    awaitEnd(stdin);
                });
            } finally {
                ended.countDown();
            }
        });
        host.connect(hosts);
        assertThat(LongDeadlines.except(() -> send(sha256, ScriptedHost.TIME_TO_BEGIN)))
                .isInstanceOf(CallOutcome.Unknown.class);
        Await.latch("the script ends", ended);
        assertThat(names()).isEmpty();
    }

    @Test
    void a_full_disk_leaves_no_file() throws Exception {
        random(4 * MIB);
        try (var disk = new SmallDisk(data, 2)) {
            var ran = ScriptResult.of(disk, command(sha256(snapshot)));
            assertThat(ran.status()).isEqualTo(3);
            assertThat(ran.err()).contains("is the disk full?");
            assertThat(names()).isEmpty();
        }
    }

    /// A host may take long to notice a lost connection, and its script waits for the rest.
    @Test
    void one_that_waits_for_its_rest_neither_hinders_the_next_nor_mixes_with_it() throws Exception {
        var sha256 = random(MIB);
        var line = command(sha256).toShellLine("root", Await.DEADLINE);
        var waiting = new ProcessBuilder("sh", "-c", line).start();
        try (var stdin = waiting.getOutputStream()) {
            stdin.write("go\n".getBytes(StandardCharsets.US_ASCII));
            // This exceeds a pipe's buffer, so the script is reading once the write returns.
            stdin.write(new byte[MIB / 2]);
            assertThat(send(sha256)).isInstanceOf(CallOutcome.Done.class);
            assertThat(names()).hasSize(2).contains("restore.db");
        }
        assertThat(Await.exitCode("the waiting script ends", waiting)).isEqualTo(3);
        assertThat(names()).containsExactly("restore.db");
        assertThat(sha256(data.resolve("restore.db"))).isEqualTo(sha256);
    }

    @Test
    void what_a_lost_power_left_of_an_earlier_one_goes() throws Exception {
        Files.createDirectory(data);
        Files.writeString(data.resolve(".restore.db.part"), "half");
        var sha256 = random(MIB);
        assertThat(send(sha256)).isInstanceOf(CallOutcome.Done.class);
        assertThat(names()).containsExactly("restore.db");
        assertThat(sha256(data.resolve("restore.db"))).isEqualTo(sha256);
    }

    private static void forReal(ScriptedHost.Shell shell, ScriptedHost.Pump pump) throws IOException {
        shell.runForReal(System.getenv("PATH"), pump);
    }

    /// Writes until nobody reads, which means that the script's own deadline has ended it.
    private static void awaitEnd(OutputStream stdin) throws IOException {
        while (true) {
            stdin.write(0);
            stdin.flush();
            LockSupport.parkNanos(5_000_000);
        }
    }

    private static void pause(Duration time) {
        LockSupport.parkNanos(time.toNanos());
    }

    private static final class Pieces extends OutputStream {
        private long sum;
        private int largest;

        @Override
        public void write(int one) {
            write(new byte[1], 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) {
            sum += length;
            largest = Math.max(largest, length);
        }
    }

    private static void assertRefused(CallOutcome outcome, String why) {
        assertThat(outcome)
                .isInstanceOfSatisfying(
                        CallOutcome.Refused.class,
                        refused -> assertThat(refused.why()).contains(why));
    }

    private CallOutcome send(String sha256) {
        return send(sha256, Await.DEADLINE);
    }

    private CallOutcome send(String sha256, Duration deadline) {
        return hosts.execute(
                new Action.SendSnapshot(
                        ScriptedHost.ADDRESS, snapshot.toString(), sha256, data.toString(), "restore.db"),
                deadline);
    }

    private ScriptCommand command(String sha256) {
        return new ScriptCommand(
                HostScript.RECEIVE_SNAPSHOT,
                List.of(data.toString(), "restore.db", sha256),
                new ScriptCommand.FileInput(snapshot),
                Optional.empty(),
                "");
    }

    /// Writes a random snapshot of this many bytes and returns its checksum.
    private String random(int bytes) throws IOException {
        var random = new Random(bytes);
        var piece = new byte[MIB];
        try (var out = Files.newOutputStream(snapshot)) {
            for (var written = 0; written < bytes; written += MIB) {
                random.nextBytes(piece);
                out.write(piece, 0, Math.min(MIB, bytes - written));
            }
        }
        return sha256(snapshot);
    }

    private static void flip(Path file, long at) throws IOException {
        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(at);
            var old = open.read();
            open.seek(at);
            open.write(old ^ 1);
        }
    }

    private static String sha256(Path file) throws IOException {
        try (var in = new DigestInputStream(Files.newInputStream(file), MessageDigest.getInstance("SHA-256"))) {
            in.transferTo(OutputStream.nullOutputStream());
            return HexFormat.of().formatHex(in.getMessageDigest().digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<String> names() throws IOException {
        try (var files = Files.list(data)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }
}
