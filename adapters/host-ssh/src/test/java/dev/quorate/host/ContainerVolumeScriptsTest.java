package dev.quorate.host;

import static dev.quorate.core.testing.Await.DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.LogEntry;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.VolumeScripts;
import dev.quorate.core.port.WalResult;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.host.LocalContainerShell.Tools;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
@Tag("programs")
final class ContainerVolumeScriptsTest {
    private static final Address POD = new Address("etcd-0.etcd");

    private final VolumeScripts scripts = new ContainerVolumeScripts(new Redactor(), "");

    @TempDir
    private Path volume;

    private Path data;
    private String path;

    @BeforeEach
    void nameData() throws IOException {
        data = volume.toRealPath().resolve("data");
        path = data.toString();
    }

    @ParameterizedTest
    @EnumSource
    void a_real_member_is_read_and_set_aside_only_when_it_has_stopped(Tools tools) throws Exception {
        try (var member = new RealMember(data, 5)) {
            for (var number = 0; number < 12; number++) {
                member.put("key " + number, new byte[40_000]);
            }
            var status = member.status();
            var shell = LocalContainerShell.owning(volume, tools);
            assertThat(readWal(shell).toString()).startsWith("NotRead").contains("stop it first");
            assertThat(setAside(shell).toString()).startsWith("Refused").contains("stop it first");
            assertThat(scripts.readWalInUse(shell, POD, path, DEADLINE)).isInstanceOf(WalResult.Read.class);
            member.stop();

            var read = (WalResult.Read) readWal(shell);
            assertThat(read.end().index()).isEqualTo(status.raftIndex());
            assertThat(read.database().orElseThrow().revision()).isEqualTo(status.revision());
            assertThat(read).isEqualTo(readWal(LocalContainerShell.owning(volume, Tools.GNU)));
            assertThat(scripts.hasWalEntry(shell, path, new LogEntry(99, status.raftIndex() - 1, 0), DEADLINE))
                    .isEqualTo(Shared.NO);
            var seen = look(shell);
            assertThat(seen.data().entries()).containsExactly("member");
            assertThat(seen.data().wal()).isPresent();
            assertThat(seen.data().times()).isPresent();
            assertThat(seen.memberBytes()).isGreaterThan(480_000);

            assertThat(setAside(shell)).isInstanceOf(CallOutcome.Done.class);
            assertThat(look(shell).data().entries()).containsExactly("member.old");
            assertThat(scripts.readSetAsideDatabase(shell, path + "/member.old", DEADLINE))
                    .hasValueSatisfying(end -> assertThat(end.revision()).isEqualTo(status.revision()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void the_unused_end_of_a_log_is_left_out_only_if_it_is_all_zeros(Tools tools) throws Exception {
        var log = writeMember();
        var shell = LocalContainerShell.owning(volume, tools);
        assertThat(countBytesOfLog(shell)).isLessThan(20_000);
        overwrite(log, 60_000_000);
        assertThat(countBytesOfLog(shell)).isGreaterThan(50_000);
    }

    @ParameterizedTest
    @EnumSource
    void a_damaged_log_is_told_from_one_that_this_user_cannot_read(Tools tools) throws Exception {
        var log = writeMember();
        var shell = LocalContainerShell.owning(volume, tools);
        overwrite(log, 100);
        assertThat(readWal(shell)).isInstanceOf(WalResult.Damaged.class);
        Files.setPosixFilePermissions(log, PosixFilePermissions.fromString("---------"));
        assertThat(readWal(shell)).isInstanceOf(WalResult.NotRead.class);
        assertThat(scripts.look(shell, path, DEADLINE)).isInstanceOf(VolumeScripts.NotSeen.class);
    }

    @ParameterizedTest
    @EnumSource
    void a_missing_and_an_empty_directory_have_no_member(Tools tools) throws Exception {
        var shell = LocalContainerShell.owning(volume, tools);
        assertThat(look(shell).data().exists()).isFalse();
        assertThat(look(shell).freeBytes()).isPositive();
        Files.createDirectory(data);
        shell = LocalContainerShell.owning(volume, tools);
        assertThat(look(shell).data().exists()).isTrue();
        assertThat(look(shell).data().entries()).isEmpty();
        assertThat(readWal(shell).toString()).contains("has no write-ahead log");
        assertThat(setAside(shell)).isInstanceOf(CallOutcome.Done.class);
        var movable = new Probe.MovableData(POD, path);
        var little = new Probe.Space(POD, path, 1);
        var much = new Probe.Space(POD, path, 1L << 60);
        var user = new Probe.User(POD, "root");
        var results = scripts.probe(shell, List.of(movable, little, much, user), DEADLINE);
        assertThat(List.of(results.get(movable), results.get(little))).containsOnly(new Probe.Result.Met());
        assertThat(results.get(much)).isInstanceOf(Probe.Result.Unmet.class);
        assertThat(results.get(user)).isInstanceOf(Probe.Result.Untried.class);
    }

    @ParameterizedTest
    @EnumSource
    void a_directory_that_this_user_cannot_enter_does_not_pass_for_empty(Tools tools) throws Exception {
        Files.createDirectories(data.resolve("member"));
        var shell = LocalContainerShell.owning(volume, tools);
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("---------"));
        assertThat(scripts.look(shell, path, DEADLINE).toString()).contains("cannot read " + path);
        assertThat(setAside(shell)).isInstanceOf(CallOutcome.Refused.class);
        assertThat(scripts.probe(shell, List.of(new Probe.MovableData(POD, path)), DEADLINE)
                        .toString())
                .contains("cannot write in " + path);
    }

    @Test
    void a_lost_action_is_in_doubt_only_after_the_start_signal() throws Exception {
        Files.createDirectories(data.resolve("member"));
        var shell = LocalContainerShell.owning(volume, Tools.BUSYBOX);
        var lost = new ContainerShell.Lost("the connection broke", false);
        assertThat(setAside((command, _, _, deadline) -> {
                    shell.run(command, OutputStream::flush, _ -> {}, deadline);
                    return lost;
                }))
                .isInstanceOf(CallOutcome.Refused.class);
        assertThat(data.resolve("member")).exists();
        assertThat(setAside((command, stdin, stdout, deadline) -> {
                    shell.run(command, stdin, stdout, deadline);
                    return lost;
                }))
                .isInstanceOf(CallOutcome.Unknown.class);
        assertThat(data.resolve("member.old")).exists();
    }

    @Test
    void an_image_without_the_tools_is_named_as_the_cause() {
        ContainerShell bare = (_, _, _, _) -> new ContainerShell.Exited(0, "sh: dd: not found");
        assertThat(List.of(setAside(bare).toString(), readWal(bare).toString()))
                .allSatisfy(text -> assertThat(text).contains("helper container (sh: dd: not found)"));
    }

    @ParameterizedTest
    @EnumSource
    void a_wal_in_a_directory_of_its_own_is_read_and_moves_with_the_data(Tools tools) throws Exception {
        var wal = data.resolve("wal");
        long index;
        try (var member = new RealMember(data, 100_000, "--wal-dir=" + wal)) {
            member.put("key", new byte[2000]);
            index = member.status().raftIndex();
            member.stop();
        }
        var shell = LocalContainerShell.owning(volume, tools);
        var apart = scripts.withWalDirectory(wal.toString());

        assertThat(((VolumeScripts.Seen) apart.look(shell, path, DEADLINE))
                        .data()
                        .wal())
                .isPresent();
        assertThat(((WalResult.Read) apart.readWal(shell, POD, path, DEADLINE))
                        .end()
                        .index())
                .isEqualTo(index);

        // The log alone is still the member's data.
        Files.move(data.resolve("member"), volume.resolve("gone"));
        assertThat(((VolumeScripts.Seen) apart.look(shell, path, DEADLINE))
                        .data()
                        .hasMember())
                .isTrue();
        assertThat(apart.change(shell, new Action.SetAside(POD, path, "old"), DEADLINE))
                .isInstanceOf(CallOutcome.Done.class);
        assertThat(wal).doesNotExist();
        assertThat(data.resolve("wal.old")).isNotEmptyDirectory();
    }

    @Test
    void what_bitnamis_scripts_have_noted_about_the_old_member_is_set_aside_too() throws Exception {
        Files.createDirectories(data.resolve("member"));
        var notes = List.of(data.resolve("member_id"), volume.resolve("member_removal.log"));
        for (var note : notes) {
            Files.writeString(note, "8e9e05c52164694d");
        }

        assertThat(setAside(LocalContainerShell.owning(volume, Tools.BUSYBOX))).isInstanceOf(CallOutcome.Done.class);
        assertThat(notes).allSatisfy(note -> {
            assertThat(note).doesNotExist();
            assertThat(Path.of(note + ".old")).exists();
        });
    }

    @ParameterizedTest
    @EnumSource
    void etcd_exits_on_a_locked_volume_with_its_data_and_without(Tools tools) throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            member.put("key", new byte[7]);
            member.stop();
            var shell = LocalContainerShell.owning(volume, tools);

            assertThat(List.of(setLock(shell, true), setLock(shell, true)))
                    .hasOnlyElementsOfType(CallOutcome.Done.class);
            assertThat(member.failToStart()).contains("proxy");

            assertThat(setAside(shell)).isInstanceOf(CallOutcome.Done.class);
            assertThat(look(shell).data().isStartLocked()).isTrue();
            assertThat(look(shell).data().hasProxy()).isFalse();
            assertThat(member.failToStart()).contains("proxy");
            assertThat(data.resolve("member")).doesNotExist();

            assertThat(List.of(
                            scripts.change(shell, new Action.PutBack(POD, path, "old"), DEADLINE),
                            setLock(shell, false),
                            setLock(shell, false)))
                    .hasOnlyElementsOfType(CallOutcome.Done.class);
            assertThat(look(shell).data().entries()).containsExactly("member");
            member.start();
            assertThat(member.get("key")).hasSize(7);
        }
    }

    @Test
    void the_directory_of_a_real_proxy_is_neither_taken_for_the_lock_nor_deleted() throws Exception {
        Files.createDirectories(data.resolve("proxy"));
        var shell = LocalContainerShell.owning(volume, Tools.BUSYBOX);

        assertThat(look(shell).data().isStartLocked()).isFalse();
        assertThat(setLock(shell, true)).isInstanceOf(CallOutcome.Refused.class);
        assertThat(setLock(shell, false)).isInstanceOf(CallOutcome.Done.class);
        assertThat(data.resolve("proxy")).isDirectory();
    }

    private CallOutcome setLock(ContainerShell shell, boolean isLocked) {
        var pod = new PodTarget(POD, "store", "etcd-0", "etcd", "helper");
        return scripts.change(shell, new PodAction.LockVolume(pod, path, isLocked), DEADLINE);
    }

    @ParameterizedTest
    @EnumSource
    void a_hook_is_read_in_full_or_not_at_all(Tools tools) throws Exception {
        var hook = Files.writeString(volume.resolve("stop.sh"), "sleep 1\n".repeat(20));
        var large = Files.writeString(volume.resolve("large.sh"), "\n".repeat(70_000) + "leave\n");
        var shell = LocalContainerShell.owning(volume, tools);

        assertThat(scripts.readHook(shell, hook.toString(), DEADLINE)).contains("sleep 1\n".repeat(20));
        assertThat(scripts.readHook(shell, volume + "/absent.sh", DEADLINE)).contains("");
        assertThat(scripts.readHook(shell, large.toString(), DEADLINE)).isEmpty();
    }

    private Path writeMember() throws IOException, InterruptedException {
        try (var member = new RealMember(data, 100_000)) {
            member.put("key", new byte[2000]);
            member.stop();
        }
        return data.resolve("member/wal/0000000000000000-0000000000000000.wal");
    }

    private static void overwrite(Path file, long offset) throws IOException {
        try (var open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(offset);
            open.writeBytes("not what etcd wrote");
        }
    }

    /// Counts what log-end.sh sends if it is asked for no page of the database.
    private long countBytesOfLog(ContainerShell shell) {
        var count = new AtomicLong();
        var command = ScriptCommand.of(HostScript.LOG_END, path, "1", "any");
        new ContainerScriptRunner(shell)
                .run(
                        command,
                        stdout -> count.set(stdout.transferTo(OutputStream.nullOutputStream())),
                        Deadline.after(DEADLINE));
        return count.get();
    }

    private VolumeScripts.Seen look(ContainerShell shell) {
        return (VolumeScripts.Seen) scripts.look(shell, path, DEADLINE);
    }

    private WalResult readWal(ContainerShell shell) {
        return scripts.readWal(shell, POD, path, DEADLINE);
    }

    private CallOutcome setAside(ContainerShell shell) {
        return scripts.change(shell, new Action.SetAside(POD, path, "old"), DEADLINE);
    }
}
