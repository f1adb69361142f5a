package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a second place does, wherever it is.
abstract class PlaceContract {
    @TempDir
    Path home;

    abstract FileStorage shelf() throws IOException;

    EncryptedStorage place() throws IOException {
        return new EncryptedStorage(shelf(), keys());
    }

    AgeKeys keys() throws IOException {
        return AgeKeys.of(Files.readString(key("age.key")), List.of());
    }

    private Path key(String name) throws IOException {
        var file = home.resolve(name);
        if (Files.notExists(file)) {
            Fixtures.run(Fixtures.tool("age-keygen"), "-o", file.toString());
        }
        return file;
    }

    /// Around the ends of age's chunks, and three parts of an upload.
    @ParameterizedTest
    @ValueSource(ints = {1056, 65_536, 131_073, 17 << 20})
    void what_is_put_comes_back_and_the_age_program_opens_it(int bytes) throws Exception {
        var snapshot = Fixtures.random(home.resolve("one.db"), bytes);

        assertThat(place().put(snapshot, Cancellation.NEVER)).isTrue();

        assertThat(place().list(Cancellation.NEVER))
                .containsExactly(Snapshot.of(snapshot.at(), "one.db", bytes, snapshot.sha256(), 7));
        try (var back = place().open("one.db", Cancellation.NEVER)) {
            Files.copy(back, home.resolve("back.db"));
        }
        try (var session = shelf().openSession(Cancellation.NEVER);
                var stored = session.read("one.db.age")) {
            Files.copy(stored, home.resolve("one.db.age"));
        }
        Fixtures.run(
                Fixtures.tool("age"),
                "-d",
                "-i",
                key("age.key").toString(),
                "-o",
                home + "/by-age.db",
                home + "/one.db.age");
        assertThat(Files.mismatch(home.resolve("back.db"), home.resolve("one.db")))
                .isEqualTo(-1);
        assertThat(Files.mismatch(home.resolve("by-age.db"), home.resolve("one.db")))
                .isEqualTo(-1);
    }

    @Test
    void a_public_key_is_enough_to_write_and_only_its_secret_opens() throws Exception {
        var recipient = Fixtures.run(
                        Fixtures.tool("age-keygen"), "-y", key("offline.key").toString())
                .strip();
        var blind = new EncryptedStorage(shelf(), AgeKeys.of("", List.of(recipient)));
        assertThat(blind.put(Fixtures.random(home.resolve("one.db"), 100), Cancellation.NEVER))
                .isTrue();

        assertThat(blind.canDecrypt()).isFalse();
        assertThat(blind.testAccess()).isEmpty();
        assertThatThrownBy(() -> place().open("one.db", Cancellation.NEVER))
                .hasMessageContaining("no key in `key-file` can decrypt");
        var rotated = AgeKeys.of(Files.readString(key("age.key")) + Files.readString(key("offline.key")), List.of());
        try (var back = new EncryptedStorage(shelf(), rotated).open("one.db", Cancellation.NEVER)) {
            assertThat(back.readAllBytes()).isEqualTo(Files.readAllBytes(home.resolve("one.db")));
        }
    }

    @Test
    void a_file_that_has_rotted_or_a_transfer_that_gives_way_leaves_nothing() throws Exception {
        var large = Fixtures.random(home.resolve("large.db"), 10 << 20);
        var looks = new AtomicInteger();
        assertThatThrownBy(() -> place().put(large, () -> {
                    if (looks.incrementAndGet() > 150) {
                        throw new Cancellation.Preempted("a run");
                    }
                }))
                .isInstanceOf(Cancellation.Preempted.class);
        assertThat(names()).isEmpty();

        Files.write(Path.of(large.path()), new byte[] {1}, StandardOpenOption.WRITE);
        assertThat(place().put(large, Cancellation.NEVER)).isFalse();
        assertThat(names()).isEmpty();
    }

    @Test
    void deleting_and_trying_leave_nothing() throws Exception {
        assertThat(place().testAccess()).isEmpty();
        assertThat(place().put(Fixtures.random(home.resolve("one.db"), 100), Cancellation.NEVER))
                .isTrue();
        assertThat(place().testAccess()).isEmpty();
        assertThat(names()).containsExactlyInAnyOrder("one.db.age", "one.db.properties");

        place().delete("one.db", Cancellation.NEVER);
        place().delete("one.db", Cancellation.NEVER);

        assertThat(names()).isEmpty();
    }

    List<String> names() throws IOException {
        try (var session = shelf().openSession(Cancellation.NEVER)) {
            return session.listNames();
        }
    }
}
