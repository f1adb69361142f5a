package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunState;
import dev.quorate.core.watch.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// An edit wakes nobody. These are the turns of an incident at which that is wrong, and those at which a call is.
final class CallsTest {

    private final WatchingBot bot;

    CallsTest() throws InterruptedException {
        bot = new WatchingBot(true, "prod");
    }

    @AfterEach
    void close() {
        bot.close();
    }

    private List<String> calls() {
        return bot.calls();
    }

    private void losesItsQuorumForAMinute() throws InterruptedException {
        bot.cluster().kill(3);
        bot.seconds(60);
        bot.cluster().revive(3);
    }

    @Test
    void a_quorum_that_is_lost_again_much_later_calls_people_again() throws InterruptedException {
        bot.cluster().kill(2);
        losesItsQuorumForAMinute();
        bot.seconds(60);
        bot.restarts();
        bot.passes(Duration.ofMinutes(16));
        bot.cluster().kill(3);
        bot.seconds(20);
        assertThat(calls()).hasSize(2).allMatch(text -> text.startsWith("prod is without quorum"));
        bot.passes(Duration.ofMinutes(6));
        assertThat(calls()).hasSize(2);
    }

    @Test
    void a_quorum_that_comes_and_goes_calls_people_each_time() throws InterruptedException {
        bot.cluster().kill(2);
        for (var time = 1; time <= 3; time++) {
            losesItsQuorumForAMinute();
            bot.seconds(10);
            assertThat(calls()).hasSize(time);
        }
    }

    @Test
    void a_member_that_dies_again_under_an_open_message_is_called_once_it_stays_away() throws InterruptedException {
        bot.cluster().addExternally(Url.parse("http://10.0.1.9:2380").orElseThrow());
        bot.cluster().kill(2);
        bot.seconds(180);
        bot.cluster().revive(2);
        bot.seconds(60);
        bot.cluster().kill(2);
        bot.seconds(280);
        assertThat(calls()).hasSize(1);
        bot.seconds(40);
        assertThat(calls()).hasSize(2);
    }

    @Test
    void a_lost_quorum_has_its_own_time_and_is_still_named_when_all_is_over() throws InterruptedException {
        bot.cluster().kill(2);
        bot.passes(Duration.ofMinutes(2));
        losesItsQuorumForAMinute();
        assertThat(calls().getLast()).contains("I detected this at 02:14:50");
        bot.seconds(60);
        bot.cluster().revive(2);
        bot.seconds(30);
        assertThat(bot.messages().getLast().text()).startsWith("Resolved.").contains("The cluster lost its quorum");
    }

    @Test
    void a_member_that_dies_after_the_bot_was_shut_out_is_news() throws InterruptedException {
        bot.site().etcd().denies = true;
        bot.seconds(60);
        assertThat(bot.watch().past(new ClusterName("prod")).events())
                .isNotEmpty()
                .allMatch(event -> event.text().endsWith("denied me access."));
        bot.site().etcd().denies = false;
        bot.seconds(60);
        assertThat(bot.message().text()).startsWith("Resolved.").doesNotContain("lost its quorum");
        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(calls()).hasSize(2).last().asString().startsWith("prod is degraded");
    }

    @Test
    void a_bot_that_is_too_slow_says_so_and_still_calls_for_an_outage() throws InterruptedException {
        bot.site().etcd().tooSlowFor.addAll(List.of("10.0.1.1", "10.0.1.2", "10.0.1.3"));
        bot.seconds(60);
        bot.passes(Duration.ofHours(1));
        assertThat(bot.told()).hasSize(1);
        assertThat(bot.message().text())
                .startsWith("My health checks are running late")
                .doesNotContain("prod");
        assertThat(calls()).isEmpty();
        bot.cluster().kill(2);
        bot.cluster().kill(3);
        bot.seconds(20);
        assertThat(calls()).singleElement().asString().contains("on 10.0.1.2 is stopped", "on 10.0.1.3 is stopped");
    }

    @Test
    void the_death_of_a_member_that_the_bot_was_too_slow_for_is_news() throws InterruptedException {
        bot.site().etcd().tooSlowFor.add("10.0.1.2");
        bot.seconds(60);
        assertThat(bot.message().text())
                .startsWith("My health checks are running late")
                .doesNotContain("is down");
        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(calls()).singleElement().asString().contains("on 10.0.1.2 is stopped");
    }

    @Test
    void a_resumed_plan_is_not_shown_as_the_repair_of_another_member() throws InterruptedException {
        bot.site().hosts().before("StopMember", () -> bot.reply("alice", "stop"));
        bot.runsUntil("restart member 10.0.1.2", RunState.STOPPED);
        bot.cluster().kill(3);
        bot.seconds(20);
        var shown = new CompletableFuture<String>();
        bot.site().hosts().before("Start", () -> {
            bot.seconds(60);
            shown.complete(bot.message().text());
        });
        bot.reply("alice", "resume");

        assertThat(shown)
                .succeedsWithin(Duration.ofSeconds(20))
                .asString()
                .contains("on 10.0.1.3 is stopped", "I cannot plan a repair while plan")
                .doesNotContain("I reported");
    }

    @Test
    void a_plan_that_stands_still_does_not_excuse_a_member_that_it_has_left_healthy() throws InterruptedException {
        bot.site().hosts().before("Start", () -> bot.reply("alice", "stop"));
        bot.runsUntil("restart member 10.0.1.2", RunState.STOPPED);
        bot.seconds(60);
        assertThat(bot.told()).isEmpty();
        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(calls()).singleElement().asString().startsWith("prod is degraded");
    }

    @Test
    void the_alarm_corrupt_is_told_while_a_member_is_down() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(60);
        bot.cluster().raise(new Alarm(bot.cluster().memberOn(1), Alarm.Kind.CORRUPT));
        bot.seconds(20);
        assertThat(calls()).hasSize(2).last().asString().contains("writes are refused (alarm CORRUPT)");
    }

    @Test
    void a_learner_that_is_added_by_hand_has_two_minutes_to_start() throws InterruptedException {
        bot.cluster().addExternally(Url.parse("http://10.0.1.9:2380").orElseThrow());
        bot.seconds(110);
        assertThat(bot.told()).isEmpty();
        bot.seconds(30);
        assertThat(bot.message().text()).contains("10.0.1.9");
    }

    @Test
    void a_defragmentation_that_was_queued_behind_another_is_no_alarm() throws InterruptedException {
        var etcd = bot.site().etcd();
        etcd.defragmenting.add("10.0.1.2");
        bot.seconds(60);
        etcd.queued.add("10.0.1.2");
        etcd.defragmenting.clear();
        bot.seconds(300);
        assertThat(bot.told()).isEmpty();
        bot.cluster().kill(2);
        bot.seconds(40);
        assertThat(calls()).hasSize(1);
    }

    @Test
    void the_first_of_two_defragmentations_may_end_between_two_looks() throws InterruptedException {
        bot.site().etcd().defragmentations.incrementAndGet();
        bot.site().etcd().queued.add("10.0.1.2");
        bot.seconds(300);
        assertThat(bot.told()).isEmpty();
    }

    @Test
    void a_member_that_hangs_without_a_defragmentation_is_told_at_once() throws InterruptedException {
        bot.site().etcd().queued.add("10.0.1.2");
        bot.seconds(20);
        assertThat(calls()).hasSize(1);
    }

    @Test
    void a_member_that_is_back_is_not_told_because_the_next_one_has_just_gone() throws InterruptedException {
        var etcd = bot.site().etcd();
        etcd.queued.add("10.0.1.2");
        etcd.onCloserLook = () -> {
            etcd.queued.clear();
            etcd.defragmenting.add("10.0.1.3");
        };
        bot.seconds(120);
        assertThat(etcd.defragmenting).isNotEmpty();
        assertThat(bot.told()).isEmpty();
    }

    @Test
    void one_late_look_at_members_that_have_a_leader_is_no_lost_quorum() throws InterruptedException {
        bot.site().etcd().lateReads.set(3);
        bot.seconds(10);
        assertThat(bot.watch().clusters().getFirst().state()).isEqualTo(ClusterStatus.State.HEALTHY);
        bot.site().etcd().lateReads.set(1000);
        bot.seconds(10);
        assertThat(bot.watch().clusters().getFirst().state()).isEqualTo(ClusterStatus.State.DOWN);
    }

    @Test
    void while_it_is_quiet_another_members_death_does_not_reopen_an_old_message() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(30);
        bot.cluster().revive(2);
        bot.seconds(30);
        bot.reply("alice", "quiet 1h");
        bot.cluster().kill(3);
        bot.seconds(30);
        assertThat(bot.message().stage()).isEqualTo(Notice.Incident.Stage.OVER);
    }

    @Test
    void status_does_not_say_that_nothing_is_open_above_an_incident() throws InterruptedException {
        bot.cluster().kill(2);
        bot.seconds(20);
        assertThat(bot.reply("alice", "status").text()).startsWith("No plan is open in this room.\nprod, since");
    }
}
