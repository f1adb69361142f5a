package dev.quorate.deploy.discord;

import static dev.quorate.deploy.discord.DiscordFixture.OPS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import dev.quorate.deploy.page.LinkCounter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class DiscordPageLinkTest {
    @Test
    void the_link_is_whispered_or_sent_directly_or_not_at_all() throws InterruptedException {
        try (var stage = DiscordFixture.opened()) {
            var discord = stage.discord();
            stage.scene().engine().connect(new LinkCounter());
            var alice = discord.person(stage.alice().id());
            var bob = discord.person(stage.bob().id());
            discord.stage().closesDirectMessages(stage.carol().id());

            Await.until("the global command", () -> !discord.commands("").isEmpty());
            alice.commands(OPS, "quorate page");
            Await.until("a whisper", () -> discord.whispers(OPS).toString().contains(LinkCounter.LINK));
            bob.mentions(OPS, "page");
            Await.until("a hint", () -> discord.transcript(OPS).contains("in a direct message"));
            discord.person(stage.carol().id()).mentions(OPS, "page");
            Await.until("a refusal", () -> discord.transcript(OPS).contains("Allow direct messages"));
            var plan = stage.asked(stage.alice(), "alpha", OPS);

            assertThat(discord.whispers(OPS))
                    .filteredOn(whisper -> whisper.toString().contains(LinkCounter.SECRET))
                    .extracting(whisper -> whisper.path("seen_by").asText())
                    .containsExactly(alice.id());
            assertThat(discord.messages(bob.directChannel())).singleElement().satisfies(message -> {
                assertThat(message.findValuesAsText("url")).contains(LinkCounter.LINK);
                assertThat(message.findValuesAsText("content").toString())
                        .as("Discord unfurls text, and no button")
                        .doesNotContain(LinkCounter.SECRET);
            });
            assertThat(discord.messages(OPS).toString() + stage.scene().told()).doesNotContain(LinkCounter.SECRET);
            assertThat(discord.message(OPS, plan.card()).orElseThrow().findValuesAsText("url"))
                    .contains("https://quorate.example.com/runs/" + plan.run());
            assertThat(discord.violations()).isEmpty();
        }
    }
}
