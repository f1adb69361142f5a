package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.deploy.setup.SetupWizard;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class InitNextStepsTest {

    private static String describe(Optional<Path> snapshotFolder) {
        var result = new SetupWizard.Result(
                List.of("alice"),
                Optional.empty(),
                snapshotFolder,
                9390,
                false,
                false,
                Optional.empty(),
                Optional.empty());
        return String.join(
                "\n", new InitNextSteps(Path.of("quorate.yaml")).describeNewConfiguration(result, Optional.empty()));
    }

    @Test
    void it_says_what_the_change_log_stores_and_how_to_turn_it_off() {
        assertThat(describe(Optional.of(Path.of("/srv/state"))))
                .containsSubsequence(
                        "including secrets, under /srv/state",
                        "encrypts neither",
                        "7 days",
                        "2.0 GiB",
                        "`change-log: false` in quorate.yaml");
    }

    @Test
    void a_cluster_without_snapshots_hears_of_no_change_log() {
        assertThat(describe(Optional.empty())).doesNotContain("change log");
    }
}
