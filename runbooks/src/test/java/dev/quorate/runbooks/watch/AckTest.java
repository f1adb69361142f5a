package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.notice.Notice;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Who is on an incident, and what happens while nobody is.
@Tag("slow")
final class AckTest {
    private WatchingBot bot = new WatchingBot(true, "prod");

    AckTest() throws InterruptedException {}

    @AfterEach
    void close() {
        bot.close();
    }

    private void losesQuorum() throws InterruptedException {
        bot.cluster().kill(2);
        bot.cluster().kill(3);
        bot.seconds(20);
    }

    @Test
    void an_outage_that_nobody_takes_calls_again_after_five_minutes_and_then_less_often() throws InterruptedException {
        losesQuorum();
        bot.seconds(290);
        assertThat(bot.reminders()).isEmpty();
        bot.seconds(10);
        assertThat(bot.reminders()).singleElement().asString().startsWith("prod is without quorum");
        assertThat(bot.messages())
                .extracting(Notice.Incident::stage)
                .containsExactly(Notice.Incident.Stage.REPLACED, Notice.Incident.Stage.BEGUN);

        bot.seconds(590);
        assertThat(bot.reminders()).hasSize(1);
        bot.seconds(10);
        assertThat(bot.reminders()).hasSize(2);
        bot.passes(Duration.ofHours(3));
        assertThat(bot.reminders()).hasSize(5);
        assertThat(bot.pager.pages).hasSize(1);
    }

    @Test
    void a_restart_neither_forgets_a_reminder_nor_repeats_it() throws InterruptedException {
        losesQuorum();
        bot.seconds(200);
        bot.restarts();
        bot.seconds(100);
        assertThat(bot.reminders()).hasSize(1);
        bot.restarts();
        bot.seconds(300);
        assertThat(bot.reminders()).hasSize(1);
    }

    @Test
    void a_full_database_is_an_outage() throws InterruptedException {
        bot.cluster().raise(new Alarm(bot.cluster().memberOn(1), Alarm.Kind.NOSPACE));
        bot.passes(Duration.ofMinutes(16));
        assertThat(bot.reminders()).hasSize(2);
    }

    @Test
    void a_member_that_is_down_calls_again_once() throws InterruptedException {
        bot.cluster().kill(2);
        bot.passes(Duration.ofHours(2));
        assertThat(bot.reminders()).hasSize(1);
    }

    @Test
    void a_warning_does_not_call_again() throws InterruptedException {
        bot.site().etcd().slowDisks.add("10.0.1.2");
        bot.passes(Duration.ofHours(1));
        assertThat(bot.calls()).hasSize(1);
        assertThat(bot.reminders()).isEmpty();
    }

    @Test
    void a_quiet_holds_the_reminder_back() throws InterruptedException {
        losesQuorum();
        var _ = bot.reply("alice", "quiet 20m");
        bot.passes(Duration.ofMinutes(19));
        assertThat(bot.reminders()).isEmpty();
        bot.passes(Duration.ofMinutes(2));
        assertThat(bot.reminders()).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"ack", "ACK!", "ack prod", "ack on prod", "ack, on it", "acknowledged", "ack because I look"})
    void an_ack_names_the_owner_and_ends_the_reminders_also_after_a_restart(String words) throws InterruptedException {
        losesQuorum();
        assertThat(bot.reply("dave", words).text()).startsWith("dave is working on it: prod is without quorum");
        bot.restarts();
        bot.passes(Duration.ofMinutes(20));

        assertThat(bot.message().text())
                .contains("dave has been working on it since 02:13:00")
                .doesNotContain("`ack`");
        assertThat(bot.message().report().buttons()).noneMatch(button -> button.startsWith("ack"));
        assertThat(bot.reply("bob", "status").text()).contains("dave has been working on it");
        assertThat(bot.reply("bob", "brief").text()).contains("dave has been working on it");
    }

    @Test
    void an_ack_of_a_dead_member_does_not_take_the_lost_quorum_that_follows() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(20);
        var _ = bot.reply("alice", "ack");
        bot.passes(Duration.ofHours(1));
        bot.cluster().kill(3);
        bot.seconds(20);
        assertThat(bot.calls())
                .hasSize(2)
                .last()
                .asString()
                .contains("alice acknowledged an earlier call at", "Say `ack`");

        bot.seconds(300);
        assertThat(bot.reminders()).hasSize(1);
        assertThat(bot.reply("bob", "ack").text()).startsWith("bob takes over from alice");
        assertThat(bot.reply("bob", "ack").text()).isEqualTo("You have already acknowledged this incident.");
    }

    @Test
    void an_old_button_and_a_stranger_take_nothing() throws InterruptedException {
        bot.cluster().kill(1);
        bot.seconds(20);
        var button = bot.message().report().buttons().getLast();
        bot.cluster().revive(1);
        bot.seconds(30);
        assertThat(bot.reply("alice", "ack").text()).contains("No incident is open here.");

        losesQuorum();
        assertThat(bot.reply("alice", button).text()).contains("No incident is open for");
        assertThat(bot.reply("mallory", "ack").text()).contains("I do not know who");
        assertThat(bot.reply("alice", "ack on staging").text()).contains("There is no cluster `staging`");
        assertThat(bot.reply("alice", "got it").text()).contains("say `ack`");
        bot.seconds(300);
        assertThat(bot.reminders()).hasSize(1);
    }

    @Test
    void an_ack_among_people_takes_only_what_waits_for_one() throws InterruptedException {
        bot.overhears("bob", "ack");
        bot.overhears("bob", "back in five");
        assertThat(bot.chat.told()).isEmpty();

        losesQuorum();
        bot.overhears("alice", "ack");
        bot.overhears("bob", "ack");
        bot.seconds(10);
        assertThat(bot.message().text()).contains("alice has been working on it");
    }

    @Test
    void with_incidents_on_two_clusters_it_asks_which() throws InterruptedException {
        bot.close();
        bot = new WatchingBot(true, "a", "b");
        bot.sites.forEach(site -> site.cluster().kill(2));
        bot.seconds(20);
        assertThat(bot.reply("alice", "ack").text()).contains("several clusters", "for: a is degraded", "for: b is");

        assertThat(bot.reply(
                                "alice",
                                bot.messages().getFirst().report().buttons().getLast())
                        .text())
                .startsWith("alice is working on it: a is");
        assertThat(bot.reply("bob", "ack").text()).startsWith("bob is working on it: b is");
    }

    @Test
    void the_loss_of_the_bots_network_can_be_taken_too() throws InterruptedException {
        bot.close();
        bot = new WatchingBot(true, "a", "b");
        bot.sites.forEach(site -> site.etcd().cutOff = true);
        bot.seconds(340);
        assertThat(bot.reminders()).hasSize(1);
        assertThat(bot.reply("alice", "ack").text()).startsWith("alice is working on it: I cannot reach a, b.");
        bot.passes(Duration.ofMinutes(20));
        assertThat(bot.reminders()).hasSize(1);
        assertThat(bot.reply("bob", "history on a").text()).contains("I cannot reach a, b.", "acknowledged by alice");
    }
}
