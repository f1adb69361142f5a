package dev.quorate.host;

import static dev.quorate.core.testing.Await.DEADLINE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.EtcdBinary;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.plan.PodTarget;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ContainerShell;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.port.VolumeScripts;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.testing.Await;
import dev.quorate.core.text.Sha256;
import dev.quorate.host.LocalContainerShell.Tools;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.script.ScriptRequests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The scripts of a recovery and of a restore in a container, on the data of a real etcd.
@Tag("slow")
@Tag("programs")
final class VolumeRebuildTest {
    private static final Address POD = new Address("etcd-0.etcd");
    private static final Url PEER = new Url("http", "127.0.0.1", 2380);
    private static final String CONTENT = "snapshot".repeat(50_000);
    private static final byte[] VALUE = {1, 2, 3};

    private VolumeScripts scripts = new ContainerVolumeScripts(new Redactor(), "");
    private Tools tools = Tools.BUSYBOX;

    @TempDir
    private Path volume;

    private Path data;
    private String path;

    @BeforeEach
    void mountWithAnFsGroup() throws IOException {
        Files.setAttribute(volume, "unix:mode", 02775);
        data = volume.toRealPath().resolve("data");
        path = data.toString();
    }

    @ParameterizedTest
    @CsvSource({"GNU,true,cksum", "BUSYBOX,false,sha256", "BUSYBOX,true,sha256"})
    void a_survivor_keeps_its_last_write_and_its_copy_can_be_put_back(Tools image, boolean isWalApart, String sums)
            throws Exception {
        tools = image;
        try (var member = startMember(isWalApart)) {
            member.leaveWithoutQuorum("last", VALUE);
            member.kill();
            Files.writeString(data.resolve("member_id"), "8e9e05c52164694d");
            var before = scripts.readWal(shell(), POD, path, DEADLINE);

            doTwice(new Action.CopyData(POD, path, "quorate-copy"));
            assertThat(look().entries()).contains("member.quorate-copy." + sums);
            doTwice(new Action.CommitLog(POD, path));
            member.start("--force-new-cluster");
            assertThat(member.get("last")).isEqualTo(VALUE);
            member.stop();

            doTwice(new Action.SetAside(POD, path, "quorate-undone"));
            assertThat(look().entries()).doesNotContain("member", "member_id");
            doTwice(new Action.PutBack(POD, path, "quorate-copy"));
            assertThat(look().entries()).contains("member_id").noneMatch(name -> name.endsWith(".quorate-copy"));
            assertThat(scripts.readWal(shell(), POD, path, DEADLINE)).isEqualTo(before);
        }
    }

    @ParameterizedTest
    @CsvSource({"GNU,true", "BUSYBOX,false", "BUSYBOX,true"})
    void restored_data_replaces_nothing_and_leaves_no_temporary_files(Tools image, boolean isWalApart)
            throws Exception {
        tools = image;
        var restore = restore("sent.db", "anew");
        try (var member = startMember(isWalApart)) {
            member.put("key", VALUE);
            runTool(List.of("--endpoints=" + member.clientUrl(), "snapshot", "save", path + "/sent.db"));
            runTool(restore.arguments(restore.stagingDirectory()));
            member.stop();
            assertRefused(restore, "move it aside first");

            doTwice(new Action.SetAside(POD, path, "old"));
            doTwice(restore);
            assertThat(look().wal()).isEqualTo(RestoredIdCalculator.computeIds(restore));
            assertThat(look().entries()).isSubsetOf("member", "member.old", "wal", "wal.old");
            member.start();
            assertThat(member.get("key")).isEqualTo(VALUE);
        }
    }

    @Test
    void an_interrupted_restore_is_finished_and_a_database_that_was_set_aside_stays() throws Exception {
        try (var member = startMember(true)) {
            member.stop();
        }
        doTwice(new Action.SetAside(POD, path, "old"));
        var restore = restore(Action.RestoreData.databaseAside("old"), "anew");
        var other = restore(restore.snapshotName(), "other");
        assertRefused(other, "has left no restored data");
        runTool(restore.arguments(other.stagingDirectory()));
        assertRefused(other, "another id than planned");

        Files.move(Path.of(other.stagingDirectory(), "member"), data.resolve("member"));
        assertThat(look().wal()).isEmpty();
        doTwice(restore);
        doTwice(discard(other));
        assertThat(look().wal()).isEqualTo(RestoredIdCalculator.computeIds(restore));
        assertThat(data.resolve(restore.snapshotName())).exists();
    }

    @ParameterizedTest
    @EnumSource
    void a_snapshot_arrives_whole_or_not_at_all_and_its_undo_leaves_an_empty_directory(Tools image) throws Exception {
        tools = image;
        var restore = restore("sent.db", "anew");
        doTwice(discard(restore));
        assertRefused(send(CONTENT.substring(1)), "damaged in transfer");
        assertThat(data).isEmptyDirectory();
        doTwice(send(CONTENT));
        assertThat(data.resolve("sent.db")).hasContent(CONTENT);

        Files.createDirectories(Path.of(restore.stagingDirectory(), "member"));
        Files.createFile(data.resolve(".sent.db.part.left"));
        doTwice(discard(restore));
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void a_transfer_whose_connection_hangs_is_ended_by_the_next() throws Exception {
        var input = new ScriptRequests();
        input.send("half");
        var command = ScriptCommand.of(HostScript.RECEIVE_SNAPSHOT, path, "sent.db", Sha256.of(CONTENT));
        var runner = new ContainerScriptRunner(shell());
        var hanging = CompletableFuture.runAsync(
                () -> runner.run(command.withInput(input), Deadline.after(DEADLINE.multipliedBy(3))),
                Thread.ofPlatform().daemon()::start);
        Await.until(
                "a part has arrived",
                () -> look().entries().stream()
                        .anyMatch(name -> data.resolve(name).toFile().length() > 0));

        doTwice(send(CONTENT));
        assertThat(hanging).succeedsWithin(DEADLINE);
        assertThat(look().entries()).containsExactly("sent.db");
    }

    @Test
    void a_command_waits_for_an_earlier_one_without_flock() throws Exception {
        doTwice(send(CONTENT));
        var shell = shell();
        var discard = discard(restore("sent.db", "anew"));
        var input = new ScriptRequests();
        ContainerShell impatient = (command, in, out, _) -> shell.run(command, in, out, Duration.ofSeconds(1));
        var earlier = List.of("sh", "-c", "exec 9< $0; echo; read -r _", path);
        shell.run(
                earlier,
                input::writeTo,
                stdout -> {
                    assertThat(stdout.read()).isNotNegative();
                    assertThat(scripts.change(impatient, discard, DEADLINE)).isNotInstanceOf(CallOutcome.Done.class);
                    input.end();
                },
                DEADLINE);
        assertThat(data.resolve("sent.db")).exists();
        doTwice(discard);
    }

    @ParameterizedTest
    @CsvSource({"member,anew", "../sent.db,anew", "sent.db,anew/../member"})
    void no_name_of_data_is_discarded(String snapshot, String token) throws Exception {
        assertRefused(discard(restore(snapshot, token)), "nothing was sent");
    }

    private RealMember startMember(boolean isWalApart) throws Exception {
        var wal = isWalApart ? path + "/wal" : "";
        scripts = scripts.withWalDirectory(wal);
        return new RealMember(
                data, 1000, "--wal-dir=" + wal, "--strict-reconfig-check=false", "--election-timeout=3000");
    }

    private static void runTool(List<String> arguments) throws Exception {
        var tool = new ProcessBuilder(EtcdBinary.etcdctl().toString()).redirectErrorStream(true);
        tool.command().addAll(arguments);
        var process = tool.start();
        var said = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(said).isZero();
    }

    private Action.RestoreData restore(String snapshot, String token) {
        return new Action.RestoreData(POD, path, snapshot, "etcdctl", "", "node1", "node1=" + PEER, token, PEER, 0);
    }

    private static PodAction discard(Action.RestoreData restore) {
        return new PodAction.DiscardSnapshot(new PodTarget(POD, "default", "etcd-0", "etcd", "helper"), restore);
    }

    private Action.SendSnapshot send(String content) throws IOException {
        var file = Files.writeString(volume.resolve("saved.db"), content);
        return new Action.SendSnapshot(POD, file.toString(), Sha256.of(CONTENT), path, "sent.db");
    }

    private LocalContainerShell shell() throws IOException, InterruptedException {
        return LocalContainerShell.owning(volume, tools);
    }

    private HostView.DataDirectory look() throws IOException, InterruptedException {
        return ((VolumeScripts.Seen) scripts.look(shell(), path, DEADLINE)).data();
    }

    private void doTwice(Action.OnHost action) throws Exception {
        assertThat(scripts.change(shell(), action, DEADLINE)).isInstanceOf(CallOutcome.Done.class);
        assertThat(scripts.change(shell(), action, DEADLINE)).isInstanceOf(CallOutcome.Done.class);
    }

    private void assertRefused(Action.OnHost action, String why) throws Exception {
        assertThat(scripts.change(shell(), action, DEADLINE).toString())
                .startsWith("Refused")
                .contains(why);
    }
}
