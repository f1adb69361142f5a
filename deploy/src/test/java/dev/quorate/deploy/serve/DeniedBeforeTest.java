package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.json.StoredJson;
import dev.quorate.core.layout.CardView;
import dev.quorate.runbooks.stage.TestBot;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Asking again does not hide a denial from the next approver.
final class DeniedBeforeTest {
    private static final String ASK = "restart member 10.0.1.2";

    @TempDir
    Path folder;

    private static String denied(TestBot bot, String who, String why) throws InterruptedException {
        var plan = bot.plan("alice", ASK);
        bot.reply(who, "deny " + plan + " because " + why);
        bot.clock.advance(Duration.ofSeconds(2));
        return plan;
    }

    @Test
    void the_card_and_the_brief_begin_with_who_denied_and_why() throws InterruptedException {
        try (var bot = ConfiguredBot.start(folder, "{}")) {
            var plan = denied(bot, "bob", "peak `traffic`");

            var card = CardView.unabridged(bot.card("alice", "ask again " + plan));

            assertThat(card.facts().getFirst().toLine().toPlainText())
                    .contains("bob denied plan " + plan, "peak 'traffic'");
            assertThat(card.toPlainText()).containsOnlyOnce("peak");
            assertThat(bot.reply("carol", "brief").text()).contains("denied before: bob denied plan " + plan);
        }
    }

    @Test
    void the_same_ask_by_anybody_shows_every_denial_and_another_ask_none() throws InterruptedException {
        try (var bot = ConfiguredBot.start(folder, "{}")) {
            denied(bot, "bob", "peak traffic");
            denied(bot, "carol", "the backup is old");

            assertThat(bot.card("bob", ASK + " because now").request().plan().denials())
                    .satisfiesExactly(
                            newest -> assertThat(newest).contains("carol", "the backup is old"),
                            oldest -> assertThat(oldest).contains("bob", "peak traffic"));
            assertThat(bot.card("alice", "restart member 10.0.1.3")
                            .request()
                            .plan()
                            .denials())
                    .isEmpty();
        }
    }

    @Test
    void after_a_day_only_ask_again_shows_it() throws InterruptedException {
        try (var bot = ConfiguredBot.start(folder, "{}")) {
            var plan = denied(bot, "bob", "peak traffic");
            bot.clock.advance(Duration.ofHours(25));

            var fresh = bot.card("alice", ASK).request().plan();
            bot.reply("alice", "withdraw " + StoredJson.digestOfNew(fresh).brief());
            bot.clock.advance(Duration.ofSeconds(2));

            assertThat(fresh.denials()).isEmpty();
            assertThat(bot.card("alice", "ask again " + plan).request().plan().denials())
                    .hasSize(1);
        }
    }
}
