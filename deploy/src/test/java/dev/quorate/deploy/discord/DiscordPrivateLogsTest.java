package dev.quorate.deploy.discord;

import static dev.quorate.deploy.discord.DiscordFixture.OPS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class DiscordPrivateLogsTest {
    private static final String LINE = "discovery failed";

    @Test
    void logs_are_whispered_or_sent_directly_or_refused() throws InterruptedException {
        try (var stage = DiscordFixture.opened()) {
            var discord = stage.discord();
            var alice = discord.person(stage.alice().id());
            var bob = discord.person(stage.bob().id());
            discord.stage().closesDirectMessages(stage.carol().id());

            alice.commands(OPS, "quorate more logs", "member", "10.0.1.2", "cluster", "alpha");
            Await.until("a whisper", () -> discord.whispers(OPS).toString().contains(LINE));
            bob.mentions(OPS, "logs 10.0.1.2 on alpha");
            Await.until("a note", () -> discord.transcript(OPS).contains("I sent you a private answer"));
            discord.person(stage.carol().id()).mentions(OPS, "logs 10.0.1.2 on alpha");
            Await.until("a refusal", () -> discord.transcript(OPS).contains("Allow direct messages"));

            assertThat(discord.whispers(OPS))
                    .filteredOn(whisper -> whisper.toString().contains(LINE))
                    .extracting(whisper -> whisper.path("seen_by").asText())
                    .containsExactly(alice.id());
            assertThat(discord.transcript(bob.directChannel())).contains(LINE);
            assertThat(discord.messages(OPS).toString()).doesNotContain(LINE);
            assertThat(discord.violations()).isEmpty();
        }
    }
}
