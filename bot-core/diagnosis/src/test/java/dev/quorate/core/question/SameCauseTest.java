package dev.quorate.core.question;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SameCauseTest {
    @Test
    void diagnose_and_health_name_the_other_hosts_that_need_the_cure() {
        var seen = Scene.of(5)
                .silent(2)
                .silent(3)
                .host(2, SameCauseTest::stop)
                .host(3, SameCauseTest::stop)
                .state();

        assertThat(List.of(new DiagnoseQuestion(), new HealthQuestion()))
                .allSatisfy(question -> assertThat(question.answer(Optional.empty(), seen, Planner.NONE)
                                .text())
                        .contains(
                                "Fix 10.0.1.2 first. After that, fix 10.0.1.3 in the same way.",
                                "Ask me:\n  start member 10.0.1.2"));
    }

    @Test
    void each_member_has_a_paragraph_and_a_cause_is_explained_once() {
        var seen = Scene.of(5)
                .silent(2)
                .silent(3)
                .host(2, SameCauseTest::stop)
                .host(3, SameCauseTest::stop)
                .version(1, "3.6.2")
                .state();

        var text = new DiagnoseQuestion()
                .answer(Optional.empty(), seen, Planner.NONE)
                .text();

        assertThat(text)
                .containsOnlyOnce("does not need to be replaced")
                .containsSubsequence(
                        "\n\netcd2.service on 10.0.1.2 is stopped",
                        "\n\netcd2.service on 10.0.1.3 is stopped",
                        "What I said about 10.0.1.2 applies to this host too.",
                        "\n\nFor information:\n- etcd 3.6.2")
                .endsWith("start member 10.0.1.2");
    }

    @Test
    void a_cure_for_data_is_not_repeated_on_other_hosts() {
        var all = List.of(ahead(Scene.address(1)), ahead(Scene.address(2)));

        assertThat(FindingText.alsoNeededOn(all.getFirst(), all)).isEmpty();
    }

    private static void stop(SceneHost host) {
        host.activeState = "inactive";
        host.subState = "dead";
        host.mainPid = 0;
    }

    private static Finding ahead(Address host) {
        return new Code("ahead", Layer.DATA, Severity.CRITICAL)
                .on(host, host + " has more data.")
                .curedBy(new Cure.Command("Rebuild the cluster.", BotCommand.recover(host)));
    }
}
