package dev.quorate.host.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.host.RealMember;
import dev.quorate.host.wal.RealLogTest;
import dev.quorate.host.wal.WalStreamReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Whether a new member would get all data of a real etcd, as read from its files.
@Tag("long")
@Tag("adapters")
final class ReproducibleDataTest {
    private static final byte[] VALUE = {7};
    private static final String[] PATIENT = {"--strict-reconfig-check=false", "--election-timeout=3000"};

    @TempDir
    private Path temporary;

    private Path data;

    @BeforeEach
    void a_place_for_data() throws IOException {
        data = temporary.toRealPath().resolve("etcd2");
    }

    @Test
    void a_log_with_all_entries_builds_the_database_again() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            member.put("key", VALUE);
            member.kill();
            member.start();
            member.put("key", VALUE);
            member.kill();
            assertThat(isReproducible()).isTrue();
        }
    }

    @Test
    void a_database_that_is_ahead_of_its_log_is_not_built_again() throws Exception {
        try (var member = new RealMember(data, 100_000)) {
            member.stop();
            var log = data.resolve("member/wal/0000000000000000-0000000000000000.wal");
            var earlier = Files.copy(log, temporary.resolve("earlier.wal"));
            member.start();
            member.put("key", VALUE);
            member.stop();
            Files.move(earlier, log, StandardCopyOption.REPLACE_EXISTING);
            assertThat(isReproducible()).isFalse();
        }
    }

    @Test
    void after_a_lone_start_only_a_snapshot_gives_all_data_to_a_new_member() throws Exception {
        try (var member = new RealMember(data, 100_000, PATIENT)) {
            member.addAbsentVoter();
            member.stop();
            member.start("--force-new-cluster");
            member.stop();
            assertThat(isReproducible()).isFalse();

            member.start("--snapshot-count=1");
            member.stop();
            assertThat(isReproducible()).isTrue();
        }
    }

    /// Otherwise a plan would rely on the log, rewrite it, and then fail its own check.
    @Test
    void a_log_that_has_to_be_rewritten_is_not_relied_on() throws Exception {
        try (var member = new RealMember(data, 100_000, PATIENT)) {
            member.leaveWithoutQuorum("last", VALUE);
            member.kill();
            assertThat(isReproducible()).isFalse();
        }
    }

    private boolean isReproducible() throws Exception {
        var command = ScriptCommand.of(HostScript.LOG_END, data.toString(), "1", "stopped");
        return RealLogTest.run(command, new WalStreamReader())
                .database()
                .orElseThrow()
                .reproducible();
    }
}
