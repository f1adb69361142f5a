package dev.quorate.host.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.SmallDisk;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.testing.Await;
import dev.quorate.core.text.Sha256;
import dev.quorate.host.HostActionRunner;
import dev.quorate.host.ScriptResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// An intruder has taken over etcd and waits in its data directory for root. Our scripts never write there with more
/// rights than the intruder has. Without root, the only user plays the intruder.
@Tag("slow")
@Tag("programs")
final class IntruderTest {
    private static final String INTRUDER = SmallDisk.isRoot() ? "nobody" : System.getProperty("user.name");

    @TempDir
    private Path temporary;

    private Path data;

    @BeforeEach
    void a_data_directory_of_another_user() throws Exception {
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
        data = temporary.toRealPath().resolve("etcd2");
        Files.createDirectories(data.resolve("member/wal"));
        for (var file = 0; file < 500; file++) {
            Files.writeString(data.resolve("member/wal/" + file + ".wal"), "log " + file);
        }
        give(data);
    }

    @Test
    void a_copy_is_whole_and_belongs_with_its_checksums_to_whom_the_directory_does() throws Exception {
        // Only the races need many files, and each costs a sync.
        for (var file = 10; file < 500; file++) {
            Files.delete(data.resolve("member/wal/" + file + ".wal"));
        }
        var ran = ScriptResult.of(HostScript.COPY_DATA, data.toString(), "x1");
        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(ran.out()).contains("member.x1: 10 files, ");
        assertThat(owner("member.x1/wal/7.wal")).isEqualTo(INTRUDER);
        assertThat(owner("member.x1.cksum")).isEqualTo(INTRUDER);
        assertThat(ScriptResult.of(HostScript.COPY_DATA, data.toString(), "x1").out())
                .contains("is there already");
    }

    @Test
    void a_snapshot_is_received_with_the_rights_of_the_directorys_owner() throws Exception {
        var text = "snapshot";
        var command = new ScriptCommand(
                HostScript.RECEIVE_SNAPSHOT,
                List.of(data.toString(), "restore.db", Sha256.of(text)),
                new ScriptCommand.TextInput(text),
                Optional.empty(),
                "");
        var ran = ScriptResult.of(command, Await.DEADLINE);
        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(data.resolve("restore.db")).hasContent(text);
        assertThat(owner("restore.db")).isEqualTo(INTRUDER);
    }

    @Test
    void etcds_tools_read_what_lies_there_with_the_rights_of_its_owner() throws Exception {
        var tool = script("id -un; exit 1");
        Files.writeString(data.resolve("restore.db"), "snapshot");
        assertThat(ScriptResult.of(HostScript.BACK_UP_DATA, data.toString(), "x1", tool)
                        .err())
                .contains("etcdctl backup failed: " + INTRUDER);
        give(Files.move(data.resolve("member"), data.resolve("member.old")));
        assertThat(ScriptResult.of(HostScript.RESTORE_DATA, HostActionRunner.restoreArguments(restored(tool)))
                        .err())
                .contains("could not restore: " + INTRUDER);
    }

    /// As on Debian, where /var/lib/etcd and the directory in it are both etcd's.
    @Test
    void who_could_swap_the_directory_itself_is_its_owner_whoever_that_is() throws Exception {
        var elsewhere = Files.createDirectories(temporary.resolve("elsewhere/member/wal"));
        Files.writeString(elsewhere.resolve("0.wal"), "log");
        var link = Files.createSymbolicLink(data.resolve("default"), temporary.resolve("elsewhere"));
        var ran = ScriptResult.of(HostScript.COPY_DATA, link.toString(), "x1");
        assertThat(ran.status()).as(ran.err()).isEqualTo(SmallDisk.isRoot() ? 3 : 0);
        assertThat(Files.exists(temporary.resolve("elsewhere/member.x1"))).isEqualTo(!SmallDisk.isRoot());
    }

    /// An earlier release restored the data for the directory's user, and etcd has since added files as root.
    @Test
    void data_that_is_partly_roots_is_copied_whole() throws Exception {
        give(data, SmallDisk.isRoot() ? "54321" : INTRUDER);
        Files.setPosixFilePermissions(
                Files.writeString(data.resolve("member/wal/0.tmp"), "root's"),
                PosixFilePermissions.fromString("rw-------"));

        var ran = ScriptResult.of(HostScript.COPY_DATA, data.toString(), "x1");

        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(data.resolve("member.x1/wal/0.tmp")).hasContent("root's");
    }

    /// The package created the directory for its own user, and the unit names no user.
    @Test
    void the_data_of_an_etcd_that_runs_as_root_is_copied_out_of_a_directory_of_nobodys() throws Exception {
        give(data, SmallDisk.isRoot() ? "54321" : INTRUDER);
        give(data.resolve("member"), System.getProperty("user.name"));
        Files.setPosixFilePermissions(data.resolve("member"), PosixFilePermissions.fromString("rwx------"));
        var ran = ScriptResult.of(HostScript.COPY_DATA, data.toString(), "x1");
        assertThat(ran.status()).as(ran.err()).isZero();
        assertThat(owner("member.x1")).isEqualTo(System.getProperty("user.name"));
    }

    @Test
    void a_directory_of_roots_in_which_others_may_write_is_left_alone() throws Exception {
        var open = Files.createDirectory(temporary.resolve("open"));
        Files.createDirectories(open.resolve("etcd2/member"));
        Files.writeString(open.resolve("etcd2/member/db"), "database");
        Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwxrwx"));
        var ran = ScriptResult.of(HostScript.COPY_DATA, open.resolve("etcd2").toString(), "x1");
        assertThat(ran.status()).isEqualTo(SmallDisk.isRoot() ? 3 : 0);
        assertThat(ran.err()).contains(SmallDisk.isRoot() ? "users other than root can write in open" : "");
    }

    private Action.RestoreData restored(String tool) {
        return new Action.RestoreData(
                new Address("127.0.0.1"),
                data.toString(),
                "restore.db",
                tool,
                INTRUDER,
                "node1",
                "node1=http://10.0.1.1:2380",
                "anew",
                new Url("http", "10.0.1.1", 2380),
                0);
    }

    private String script(String text) throws IOException {
        var file = Files.writeString(temporary.toRealPath().resolve("tool"), "#!/bin/sh\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        return file.toString();
    }

    private String owner(String name) throws IOException {
        return Files.getOwner(data.resolve(name)).getName();
    }

    private static void give(Path path) throws IOException, InterruptedException {
        give(path, INTRUDER);
    }

    private static void give(Path path, String user) throws IOException, InterruptedException {
        var giving = new ProcessBuilder("chown", "-R", user, path.toString()).start();
        assertThat(giving.waitFor()).isZero();
    }
}
