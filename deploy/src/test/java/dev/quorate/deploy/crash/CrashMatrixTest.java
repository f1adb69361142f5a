package dev.quorate.deploy.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// `kill -9` at every moment of every operation: no changing act is done twice, no event is lost, and every
/// run ends done or asks a person.
///
/// Playing every moment takes more than an hour. With `-Dcrash.seconds`, each operation plays moments in a random order
/// for that long. `-Dcrash.incidents=ADD_MEMBER,MOVE_LEADER` chooses operations.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("crashes")
@Tag("long")
final class CrashMatrixTest {
    private static final Duration UNLIMITED = Duration.ofDays(1);
    private static final Duration TIME = Duration.ofSeconds(Long.getLong("crash.seconds", UNLIMITED.toSeconds()));

    private Matrix matrix;

    @BeforeAll
    void shareTheClasses(@TempDir Path folder) throws IOException {
        matrix = new Matrix(folder);
    }

    static Stream<Operation> incidents() {
        var chosen = System.getProperty("crash.incidents", "");
        return chosen.isEmpty()
                ? Stream.of(Operation.values())
                : Stream.of(chosen.split(",", -1)).map(Operation::valueOf);
    }

    @ParameterizedTest
    @MethodSource("incidents")
    void a_bot_that_is_killed_or_parked_at_some_moment_is_followed_by_one_that_ends_the_run(
            Operation incident, @TempDir Path folder) throws Exception {
        areWell(incident, folder, FaultPlans::sample, UNLIMITED);
    }

    @ParameterizedTest
    @MethodSource("incidents")
    void a_bot_that_is_killed_or_parked_at_any_moment_is_followed_by_one_that_ends_the_run(
            Operation incident, @TempDir Path folder) throws Exception {
        areWell(incident, folder, FaultPlans::all, TIME);
    }

    @ParameterizedTest
    @MethodSource("incidents")
    void a_bot_that_is_killed_at_any_point_of_its_record_is_followed_by_one_that_ends_the_run(
            Operation incident, @TempDir Path folder) throws Exception {
        areWell(incident, folder, FaultPlans::points, TIME);
    }

    private void areWell(Operation incident, Path folder, Function<FaultPlans, List<FaultPlan>> chosen, Duration time)
            throws Exception {
        var report = matrix.of(incident, folder, chosen, time);
        System.out.print(StoryReport.HEAD + report.summary());
        assertThat(report.undisturbed().wrongs()).isEmpty();
        assertThat(report.undisturbed().end()).isEqualTo("done");
        if (report.undisturbed().lastHalts().stream().anyMatch("effect Start"::equals)) {
            assertThat(report.undisturbed().lastHalts())
                    .as("a run that starts etcd tries its hosts")
                    .contains("read probe");
        }
        assertThat(report.reds()).isEmpty();
    }

    @AfterAll
    void writeTheTables() throws IOException {
        matrix.close();
        Files.writeString(Path.of(System.getProperty("basedir", "."), "target", "crash-matrix.md"), matrix.tables());
    }
}
