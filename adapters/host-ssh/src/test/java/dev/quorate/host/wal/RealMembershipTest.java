package dev.quorate.host.wal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.EtcdBinary;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.testing.Await;
import dev.quorate.host.RealMember;
import dev.quorate.host.ScriptResult;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptCommand;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads who votes from the files of a real etcd, with a Raft snapshot and without one.
@Tag("long")
@Tag("adapters")
final class RealMembershipTest {
    private static final byte[] VALUE = {7};

    @TempDir
    private Path temporary;

    private RealLogTest.Ended read(String name) throws Exception {
        return RealLogTest.run(
                ScriptCommand.of(HostScript.LOG_END, temporary.resolve(name).toString(), "0", "stopped"),
                new WalStreamReader());
    }

    private List<Boolean> learnerFlags(String name) throws Exception {
        return read(name).database().orElseThrow().members().stream()
                .map(StoredMembers.One::learner)
                .toList();
    }

    private static void write(RealMember first, RealMember second) throws Exception {
        for (var number = 1; number <= 10; number++) {
            first.put("key " + number, VALUE);
        }
        Await.until(
                "the second member has all writes",
                () -> second.status().revision() == first.status().revision());
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 100_000})
    void a_promoted_learner_votes(int snapshotCount) throws Exception {
        try (var first = new RealMember(temporary.resolve("first"), snapshotCount);
                var second = new RealMember(temporary.resolve("second"), first)) {
            first.promote(second);
            write(first, second);
            second.stop();

            assertThat(learnerFlags("second")).containsExactly(false, false);
            var withoutLog = RealLogTest.run(
                    ScriptCommand.of(
                            HostScript.DATABASE_END,
                            temporary.resolve("second/member/snap/db").toString()),
                    new WalStreamReader());
            assertThat(withoutLog.database().orElseThrow().members()).hasSize(2).noneMatch(StoredMembers.One::learner);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 100_000})
    void a_killed_learner_goes_on_alone_with_its_whole_log(int snapshotCount) throws Exception {
        try (var first = new RealMember(temporary.resolve("first"), snapshotCount);
                var second = new RealMember(temporary.resolve("second"), first)) {
            write(first, second);
            second.kill();
            first.kill();
            assertThat(learnerFlags("second")).containsExactlyInAnyOrder(false, true);

            var commit = read("second")
                    .tail()
                    .orElseThrow()
                    .buildCommitCommand(temporary.resolve("second").toString());
            assertThat(ScriptResult.of(commit, Await.DEADLINE).err()).isEmpty();
            assertThat(learnerFlags("second")).containsExactly(false, false);
            second.start("--force-new-cluster");

            assertThat(second.get("key 10")).isEqualTo(VALUE);
            second.put("next", VALUE);
            second.stop();
            assertThat(learnerFlags("second")).containsExactly(false);
        }
    }

    @Test
    void a_restored_database_does_not_bring_its_old_members_along() throws Exception {
        try (var old = new RealMember(temporary.resolve("old"), 100_000)) {
            old.put("key", VALUE);
            old.stop();
        }
        var restore = new ProcessBuilder(
                        EtcdBinary.etcdctl().toString(),
                        "snapshot",
                        "restore",
                        "old/member/snap/db",
                        "--skip-hash-check",
                        "--data-dir=new")
                .directory(temporary.toFile());
        assertThat(restore.start().waitFor()).isZero();
        try (var restored = new RealMember(temporary.resolve("new"), 100_000)) {
            restored.stop();
        }

        assertThat(read("new").database().orElseThrow().members())
                .map(StoredMembers.One::peerUrl)
                .containsExactly("http://localhost:2380");
    }
}
