package dev.quorate.deploy.discord;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.forgery.OpenPlan;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests a run while Discord fails: each input counts once, and each bot message appears once and in order.
@Tag("long")
@Tag("chats")
final class FaultsTest {
    private static final Pattern STEP = Pattern.compile("\\(step ([0-9]+) of \\d+\\)\\..* members (are )?up");
    private static final Pattern KEY = Pattern.compile("([\\x{e0020}-\\x{e007e}]+)");

    private DiscordFixture trial;
    private FakeDiscord discord;

    @BeforeEach
    void open() throws InterruptedException {
        trial = DiscordFixture.opened();
        discord = trial.discord();
    }

    @AfterEach
    void close() {
        trial.close();
    }

    @Test
    void deliveries_that_come_twice_broken_connections_refusals_and_lost_answers_leave_one_run_told_once() {
        discord.faults().doubled(true);
        var plan = trial.asked(DiscordPeople.ALICE, "busy", DiscordFixture.OPS);
        trial.scene().cluster("busy").hold();
        discord.cutSockets();
        discord.person(DiscordPeople.BOB.id()).mentions(DiscordFixture.OPS, "approve " + plan.digest());
        trial.scene().awaits(plan, RunState.RUNNING);
        discord.reconnect();
        discord.faults().slowDown(4, 0.3);
        discord.faults().serverErrors(3, 502);
        discord.faults().loseAnswers(3);
        trial.scene().cluster("busy").release();
        trial.scene().awaits(plan, RunState.DONE);
        Await.until("the second resume", () -> discord.resumes() == 2);
        discord.cutSockets();
        discord.faults().loseAnswers(2);

        assertTold(plan);
        Await.until("the third resume", () -> discord.resumes() == 3);
        assertThat(discord.identifies()).isEqualTo(1);
        assertThat(trial.scene().events(plan))
                .filteredOn(event -> event instanceof RunEvent.Voted || event instanceof RunEvent.Permitted)
                .hasSize(2);
    }

    @Test
    void a_run_that_nobody_in_discord_could_follow_is_told_there_afterwards() {
        var plan = trial.asked(DiscordPeople.BOB, "delta", DiscordFixture.SHARED);
        discord.faults().outage(true);
        discord.cutSockets();
        trial.scene().says("carol", "approve " + plan.digest() + " on delta");
        trial.scene().awaits(plan, RunState.DONE);
        assertThat(changesOfQuorum(plan)).isEmpty();
        discord.faults().outage(false);

        assertTold(plan);
        assertThat(discord.identifies()).isEqualTo(1);
    }

    private void assertTold(OpenPlan plan) {
        Await.until(
                "everything told",
                () -> trial.scene().store().outbox().pending("discord", 0, 1).isEmpty());
        assertThat(changesOfQuorum(plan)).containsExactly("3", "10");
        assertThat(keys(plan)).isNotEmpty().doesNotHaveDuplicates();
        assertThat(FakeDiscord.readsWithoutEmbeds(
                        discord.message(plan.channel(), plan.card()).orElseThrow()))
                .startsWith("**Done");
        assertThat(discord.violations()).isEmpty();
    }

    private List<String> changesOfQuorum(OpenPlan plan) {
        return contents(plan).stream()
                .flatMap(content -> STEP.matcher(content).results().map(found -> found.group(1)))
                .toList();
    }

    private List<String> keys(OpenPlan plan) {
        return contents(plan).stream()
                .map(KEY::matcher)
                .filter(Matcher::find)
                .map(found -> found.group(1))
                .toList();
    }

    /// Returns the messages of the channel and of the thread, oldest first.
    private List<String> contents(OpenPlan plan) {
        var below = discord.thread(plan.root()).map(_ -> plan.root());
        return Stream.concat(Stream.of(plan.channel()), below.stream())
                .flatMap(channel -> discord.messages(channel).stream())
                .map(FakeDiscord::readsWithoutEmbeds)
                .toList();
    }

    @Test
    void the_story_passes_with_dropped_sockets_twenty_seconds_of_429_and_ten_minutes_of_outage()
            throws InterruptedException {
        var plan = trial.asked(DiscordPeople.ALICE, "busy", DiscordFixture.OPS);
        trial.scene().cluster("busy").holdAfterFirstChange();
        discord.cutSockets();
        discord.faults().only("POST channels/{channel}/messages");
        discord.faults().slowDown(1, 20);
        discord.person(DiscordPeople.BOB.id()).mentions(DiscordFixture.OPS, "approve " + plan.digest());
        Await.until(
                "the line of the start",
                () -> discord.transcript(DiscordFixture.OPS).contains("approved by bob"));
        discord.faults().outage(true);
        discord.cutSockets();
        trial.scene().cluster("busy").release();
        new WallClock().pause(Duration.ofMinutes(10));
        discord.faults().outage(false);
        assertTold(plan);
    }
}
