package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.contract.OneEtcd;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.database.DatabaseEditor;
import dev.quorate.core.database.FileByteSource;
import dev.quorate.core.database.SnapshotInspector;
import dev.quorate.core.keyvalue.ProtobufBuilder;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeReplayer;
import dev.quorate.core.port.KeyChange;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A long log, for the trees of several levels that short ones do not make. bolt itself checks the result.
@Tag("slow")
@Tag("programs")
final class LocalChangeReplayerTest {
    private static final int KEYS = 30_000;

    @TempDir
    Path home;

    /// Writes each key twice, from revision 3 on. The keys with a lease are 1 and 2, and only the first TTL is known.
    private static final class Supply implements ChangeReplayer.ChangeSupply {
        private long skipped = -1;
        private long end = 2 * KEYS;

        @Override
        public long bytes() {
            return 100L * KEYS;
        }

        @Override
        public long last() {
            return end + 2;
        }

        @Override
        public void forEach(ChangeReplayer.ChangeVisitor visitor) throws IOException {
            for (var count = 0L; count < end; count++) {
                if (count != skipped) {
                    visitor.visit(toChange(count));
                }
            }
        }

        private static KeyChange toChange(long count) {
            var key = count % KEYS;
            var stored = new ProtobufBuilder()
                    .addBytes(1, ("/key/" + key).getBytes(StandardCharsets.UTF_8))
                    .addNumber(2, key + 3)
                    .addNumber(3, count + 3)
                    .addNumber(4, count / KEYS + 1)
                    .addBytes(
                            5,
                            ("value " + count + " ".repeat(key % 1000 == 0 ? 70_000 : 100))
                                    .getBytes(StandardCharsets.UTF_8));
            if (key == 1 || key == 2) {
                stored.addNumber(6, key);
            }
            return new KeyChange(3 + count, false, true, stored.toByteBuffer());
        }

        @Override
        public Map<Long, Long> readLeaseTtls(Set<Long> leases) {
            return Map.of(1L, 7777L);
        }
    }

    private Snapshot saveBase() throws IOException {
        try (var etcd = new OneEtcd(home.resolve("etcd"))) {
            etcd.ctl("put", "first", "1");
            etcd.ctl("snapshot", "save", home.resolve("base.db").toString());
            return Fixtures.snapshot(home.resolve("base.db"), 2);
        }
    }

    private int replay(Snapshot base, Supply changes, Path to) throws IOException {
        var machine = new LocalRestoreTester(
                home.resolve("drills"), new EtcdPrograms(List.of()), new SettableClock(Fixtures.NOON), Path.of("/"));
        return new LocalChangeReplayer(machine)
                .replay(base, changes, (_, _, content) -> Files.copy(content, to), Cancellation.NEVER);
    }

    @Test
    void a_long_log_gives_a_sound_database_without_its_history() throws IOException, InterruptedException {
        var replayed = home.resolve("replayed.db");

        assertThat(replay(saveBase(), new Supply(), replayed))
                .as("unknown leases")
                .isOne();

        var tools = new EtcdPrograms(OneEtcd.programs());
        try (var file = new FileByteSource(replayed)) {
            var restorer = tools.findToolset(SnapshotInspector.readVersion(file).orElseThrow())
                    .orElseThrow()
                    .restorer();
            var _ = Fixtures.run(restorer.toString(), "snapshot", "status", replayed.toString());
        }
        try (var etcd = OneEtcd.restoredFrom(replayed, home.resolve("restored"))) {
            assertThat(etcd.ctl("get", "", "--from-key", "--limit=1", "-w", "fields"))
                    .contains("\"Count\" : " + (KEYS + 1), "\"Revision\" : " + (2 * KEYS + 2));
            assertThat(etcd.ctl("get", "/key/7000", "-w", "fields"))
                    .contains(
                            "\"CreateRevision\" : 7003", "\"ModRevision\" : 37003", "\"Version\" : 2", "value 37000 ");
            assertThat(etcd.tried("get", "/key/7000", "--rev=7003")).isEmpty();
            assertThat(etcd.ctl("lease", "timetolive", "1", "--keys")).contains("TTL(7777s)", "/key/1");
            assertThat(etcd.ctl("lease", "timetolive", "2")).contains("TTL(60s)");
        }
        assertThat(home.resolve("drills")).isEmptyDirectory();
    }

    @Test
    void the_size_of_the_result_does_not_depend_on_the_length_of_the_log() throws IOException {
        var base = saveBase();
        var changes = new Supply();
        changes.end = KEYS;
        var _ = replay(base, changes, home.resolve("once.db"));
        changes.end = 20 * KEYS;

        var _ = replay(base, changes, home.resolve("often.db"));

        assertThat(Files.size(home.resolve("often.db"))).isLessThan(Files.size(home.resolve("once.db")) * 11 / 10);
    }

    @Test
    void an_empty_log_gives_the_data_of_the_snapshot() throws IOException {
        var changes = new Supply();
        changes.end = 0;

        var _ = replay(saveBase(), changes, home.resolve("replayed.db"));

        try (var etcd = OneEtcd.restoredFrom(home.resolve("replayed.db"), home.resolve("restored"))) {
            assertThat(etcd.ctl("get", "", "--from-key", "-w", "fields"))
                    .contains("\"Count\" : 1\n", "\"Revision\" : 2\n", "\"first\"");
        }
    }

    /// A restored cluster has 3.0 for its first seconds. The others stand for an upgrade here, and one on the hosts.
    @ParameterizedTest
    @ValueSource(strings = {"3.0", "3.3", "3.9"})
    void a_snapshot_of_a_version_that_this_machine_lacks_is_a_base_too_and_keeps_its_version(String version)
            throws IOException {
        var file = Path.of(saveBase().path());
        var text = Files.readString(file, StandardCharsets.ISO_8859_1);
        assertThat(text).contains("clusterVersion3.");
        var database = text.substring(0, text.length() - 32)
                .replaceAll("clusterVersion3\\.\\d", "clusterVersion" + version)
                .getBytes(StandardCharsets.ISO_8859_1);
        Files.write(file, database);
        Files.write(file, Sha256.newDigest().digest(database), StandardOpenOption.APPEND);
        var changes = new Supply();
        changes.end = 5;

        var _ = replay(Fixtures.snapshot(file, 2), changes, home.resolve("replayed.db"));

        assertThat(DatabaseEditor.readEnding(home.resolve("replayed.db")).revision())
                .isEqualTo(7);
        try (var base = new FileByteSource(file);
                var replayed = new FileByteSource(home.resolve("replayed.db"))) {
            assertThat(SnapshotInspector.readVersion(replayed)).isEqualTo(SnapshotInspector.readVersion(base));
        }
    }

    @Test
    void a_missing_revision_is_never_replayed_across() {
        var changes = new Supply();
        changes.skipped = 10;

        assertThatThrownBy(() -> replay(saveBase(), changes, home.resolve("replayed.db")))
                .hasMessage("revision 14 does not follow revision 12");
        assertThat(home.resolve("replayed.db")).doesNotExist();
    }
}
