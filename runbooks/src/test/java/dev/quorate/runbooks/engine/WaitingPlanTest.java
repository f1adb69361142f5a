package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.runbooks.stage.TestBot;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What the first line says while the data of 10.0.1.2 is gone, and its replacement waits for approval.
final class WaitingPlanTest {
    @AutoClose
    private final TestBot bot = new TestBot(3);

    private String plan = "";

    @BeforeEach
    void askForReplacement() throws InterruptedException {
        bot.configuration.withoutRateLimit();
        bot.dieAndReturn();
        bot.interceptor.showLogs();
        bot.answer("bob", "health");
        bot.cluster.wipeMemberData(2);
        plan = bot.plan("replace member 10.0.1.2 because its disk was wiped");
    }

    private void assertFirstLines(String expected, String questions) throws InterruptedException {
        var wrong = new ArrayList<String>();
        for (var question : questions.lines().toList()) {
            var answer = bot.answer("bob", question);
            if (!answer.lines().findFirst().orElseThrow().matches(expected)) {
                wrong.add(question + " -> " + answer);
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void a_question_about_lost_data_is_answered_by_a_check_of_the_cluster() throws InterruptedException {
        assertFirstLines("I (see no sign of|have not checked for) lost data.*", """
            did we lose any data?
            have we lost anything?
            did we lose data on the first node?
            did we lose any data? if so, which keys?
            was any data lost when that disk died?
            has there been any data loss
            is our data safe?
            are all the keys still there
            is the data intact
            can you check if we lost any data?
            could we have lost writes?
            before I approve, did we lose data?
            did it lose any keys?
            data lost?
            any data loss so far?
            did the crash cost us any data?
            were any writes dropped?
            is any data gone
            """);
    }

    @Test
    void other_questions_about_the_past_and_the_present_are_about_the_cluster() throws InterruptedException {
        assertFirstLines("prod-eu is degraded.*", """
            why do we keep having leader elections
            were there any elections last night?
            are elections happening right now?
            are customers affected?
            are we losing writes?
            did users notice anything?
            was there any downtime?
            has patroni failed over?
            is kubernetes still working?
            can the apps write right now?
            is the leader flapping?
            how long has etcd been degraded?
            """);
    }

    @Test
    void a_question_about_the_plan_or_the_future_is_about_the_plan() throws InterruptedException {
        assertFirstLines("Plan " + plan + ".*", """
            will this lose data?
            would we lose any keys?
            could data be lost?
            if I say yes, is any data lost?
            is it going to delete our data
            does the plan lose data
            we lost a disk, will we lose data too?
            do we lose anything?
            is a backup included?
            is a snapshot taken first?
            are customers going to notice?
            is downtime expected?
            any downtime?
            will there be an election?
            does it trigger an election
            is rollback possible?
            has anyone approved yet?
            has it started?
            has anyone else signed off?
            who proposed this?
            is it safe?
            how long does it take
            """);
        assertThat(bot.answer("bob", "data loss?")).contains("Data: ", "So far: ");
    }

    @Test
    void informal_words_for_the_waiting_plan_lead_to_it_and_to_no_half_of_it() throws InterruptedException {
        for (var words : List.of(
                "pls kick 10.0.1.2 out and add it back clean",
                "drop node2 and then add it again",
                "remove 10.0.1.2 and re-add it",
                "can you evict node2 and have it rejoin fresh",
                "take node2 out of the cluster and put it back in")) {
            var answer = bot.answer("bob", words);
            assertThat(answer).as(words).startsWith("Plan " + plan).doesNotContain("`remove member");
        }
    }

    @Test
    void a_warning_against_a_reboot_is_last_unless_somebody_speaks_of_a_stop() throws InterruptedException {
        for (var words : List.of(
                "wtf happened to node3",
                "logs 10.0.1.3",
                "diagnose node3",
                "why did node3 restart",
                "will this touch node3?",
                "node3 belongs to Maria's team, right?")) {
            var answer = bot.answer("bob", words);
            assertThat(answer)
                    .as(words)
                    .doesNotStartWith("Do not reboot")
                    .containsOnlyOnce("Do not reboot")
                    .endsWith("10.0.1.2 does not answer.");
        }
        assertFirstLines("(No, do|Do) not reboot.*", """
            bounce etcd on node3
            can I reboot node3?
            I get etcdserver: request timed out, should I restart node3?
            """);
    }

    @Test
    void every_short_form_can_be_previewed() throws InterruptedException {
        for (var words : List.of("snapshot", "backup", "defrag", "restart node1", "take a snapshot on prod-eu")) {
            assertThat(bot.answer("bob", "preview " + words))
                    .as(words)
                    .doesNotContain("can be previewed", "I have not started anything", "not sure");
        }
        assertThat(bot.journal.runs()).hasSize(1);
    }
}
