package dev.quorate.core.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.plan.Planner;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.plan.Refusal;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The advisor rewrites what a refusal says to do, and must keep what it says not to do.
class WarningsTest {
    private static final Planner REFUSES_RECOVERIES = (command, _) -> command.startsWith("recover")
            ? Optional.of(new Refusal("No.", "It has a quorum.", "Ask `health`."))
            : Optional.empty();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Keep etcd stopped there, and ask `diagnose`.                     | Keep etcd stopped there.
        Keep etcd stopped there, delete nothing, and ask `diagnose`.     | Keep etcd stopped there, delete nothing.
        Keep etcd stopped there, and ask `recover cluster from 10.0.1.2`. | Keep etcd stopped there.
        Ask `recover cluster from 10.0.1.2`. Do not reboot that host.    | Do not reboot that host.
        """)
    void a_warning_stands_beside_the_next_step(String instead, String warning) {
        var advisor = new Advisor(REFUSES_RECOVERIES, Plans.scene().state());
        var advice = advisor.advice();

        var completed = advisor.completed(new Refusal("I did not plan.", "It is unsafe.", instead), advice);

        assertThat(advice.first()).isPresent();
        assertThat(completed.instead()).contains(warning).doesNotContain("recover cluster");
    }
}
