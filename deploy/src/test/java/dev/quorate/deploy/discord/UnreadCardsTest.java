package dev.quorate.deploy.discord;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.forgery.OpenPlan;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A plan that nobody can read in Discord is approved by nobody there.
@Tag("slow")
final class UnreadCardsTest {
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
    void whoever_sees_no_embeds_reads_the_steps_the_risk_and_the_arithmetic() {
        var plan = trial.asked(DiscordPeople.ALICE, "alpha", DiscordFixture.OPS);
        var card = discord.message(plan.channel(), plan.card()).orElseThrow();
        assertThat(FakeDiscord.readsWithoutEmbeds(card))
                .startsWith("**Replace member 10.0.1.2")
                .contains(
                        "Step 3 (remove member 10.0.1.2) cannot be undone.",
                        "2 of 3 members up",
                        "1 Snapshot from",
                        plan.brief());
        assertThat(discord.violations()).isEmpty();
    }

    @Test
    void a_card_that_was_deleted_is_posted_again_and_votes_count_from_then_on() {
        var plan = trial.asked(DiscordPeople.ALICE, "alpha", DiscordFixture.OPS);
        discord.stage().deleteMessage(plan.channel(), plan.card());
        approves(plan);
        Await.until("a refusal", () -> has(plan, RunEvent.VoteRefused.class));
        assertThat(trial.scene().events(plan).getLast().toString()).contains("the message was deleted");
        assertThat(trial.scene().acts()).isEmpty();

        Await.until(
                "a new card",
                () -> trial.scene()
                        .metadata("discord", "whole/" + plan.run())
                        .filter("card"::equals)
                        .isPresent());
        assertThat(discord.messages(plan.channel()).stream().map(FakeDiscord::readsWithoutEmbeds))
                .anyMatch(text -> text.startsWith("**Replace member") && text.contains(plan.brief()));
        approves(plan);
        trial.scene().awaits(plan, RunState.DONE);
        assertThat(discord.violations()).isEmpty();
    }

    private void approves(OpenPlan plan) {
        discord.person(DiscordPeople.CAROL.id()).mentions(plan.channel(), "approve " + plan.digest());
    }

    private boolean has(OpenPlan plan, Class<? extends RunEvent> event) {
        return trial.scene().events(plan).stream().anyMatch(event::isInstance);
    }
}
