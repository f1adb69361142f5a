package dev.quorate.deploy.incidents;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A hundred clusters lose a member in one moment. Prints how many milliseconds the acknowledgements took, and under
/// which load. Minutes long, for the chats take their messages slowly: `deploy/test benchmarks ManyIncidentsTest`.
@Tag("long")
@Tag("benchmarks")
final class ManyIncidentsTest {
    private static final int INCIDENTS = Integer.getInteger("quorate.incidents", 100);

    @TempDir
    Path folder;

    @Test
    void a_hundred_incidents_at_once_in_two_chats_are_told_apart_and_decided_beside_a_flood() throws Exception {
        var seen = OperationsProcess.of(INCIDENTS, folder);
        assertThat(seen.ended()).isTrue();
        assertThat(seen.wrong()).isEmpty();
        assertThat(seen.figure("runs done")).isEqualTo(seen.figure("incidents"));
        assertThat(seen.figure("megabytes of heap after a collection, at most")).isLessThan(512);
    }
}
