package dev.quorate.deploy.incidents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A hundred clusters lose a member in one moment. Minutes long, for the chats take their messages slowly:
/// `mvn -Plong -pl deploy -am verify -Dtest=ManyIncidentsTest -Dtest.mustExist=false`.
@Tag("long")
@Tag("benchmarks")
final class ManyIncidentsTest {
    private static final int INCIDENTS = Integer.getInteger("quorate.incidents", 100);

    /// The longest allowed time for an acknowledgement, in milliseconds.
    private static final long LONGEST = 500;

    /// Two responses of a few milliseconds count as equally fast, whatever their ratio.
    private static final long SAME = 50;

    @TempDir
    Path folder;

    @Test
    void a_hundred_incidents_at_once_in_two_chats_are_told_apart_and_decided_without_delay_beside_a_flood()
            throws Exception {
        var seen = OperationsProcess.of(INCIDENTS, folder);
        assertThat(seen.ended()).isTrue();
        assertThat(seen.wrong()).isEmpty();
        assertThat(seen.figure("runs done")).isEqualTo(seen.figure("incidents"));
        assertThat(seen.figure("runs under way after the last vote")).isEqualTo(seen.figure("incidents"));
        assertThat(seen.figure("calm, p99")).isLessThan(LONGEST);
        assertThat(seen.figure("busy, p99")).isLessThan(LONGEST);
        assertThat(seen.figure("flooded, p99")).isLessThan(LONGEST);
        assertThat(seen.figure("flooded, median")).isLessThanOrEqualTo(Math.max(SAME, 2 * seen.figure("busy, median")));
        assertThat(seen.figure("commands of the flood a second")).isGreaterThan(900);
        assertThat(seen.figure("megabytes of heap after a collection, at most")).isLessThan(512);
    }
}
