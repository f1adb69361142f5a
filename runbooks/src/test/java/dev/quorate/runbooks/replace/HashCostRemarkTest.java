package dev.quorate.runbooks.replace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A member applies no writes while it hashes its data. The plan tells approvers so in advance.
class HashCostRemarkTest {
    private static Plan replacing(long mebibytes) {
        var scene = SceneFactory.OLD.dead(3, 2).status(1, status -> inUse(status, mebibytes << 20));
        return new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene).plan();
    }

    private static EndpointView.Status inUse(EndpointView.Status now, long bytes) {
        return now.withDbBytes(bytes).withDbInUseBytes(bytes).withV2(V2Store.OFF);
    }

    /// By default systemd allows 90 s for a start, and then starts the unit again.
    @Test
    void a_start_that_gets_a_database_has_no_limit() {
        assertThat(dropIn(90)).endsWith("\nTimeoutStartSec=infinity\n");
        assertThat(dropIn(0)).doesNotContain("TimeoutStartSec");
    }

    private static String dropIn(long startSeconds) {
        var scene = SceneFactory.OLD
                .dead(3, 2)
                .host(2, host -> host.symptoms = Symptoms.NONE.withStartSeconds(startSeconds));
        return new RunbookCall(new ReplaceMember(), "replace member 10.0.1.2", scene)
                .plan().steps().stream()
                        .flatMap(step -> step.action() instanceof Action.WriteDropIn written
                                ? Stream.of(written.content())
                                : Stream.empty())
                        .findFirst()
                        .orElseThrow();
    }

    @Test
    void the_card_says_that_writes_wait_while_it_is_compared() {
        assertThat(replacing(300).remarkTexts())
                .contains("Writes pause while I compare the data, because each member in turn reads its whole"
                        + " database (300 MiB in use). The pause is longer on a slow disk.");
        assertThat(replacing(64).remarkTexts()).noneMatch(remark -> remark.contains("writes wait"));
    }
}
