package dev.quorate.deploy.slack;

import static dev.quorate.deploy.slack.SlackFixture.OPS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import dev.quorate.deploy.page.LinkCounter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class SlackPageLinkTest {
    @Test
    void only_the_asker_sees_the_link_and_a_card_leads_to_its_run() throws InterruptedException {
        try (var stage = SlackFixture.opened()) {
            var slack = stage.slack();
            var page = new LinkCounter();
            stage.scene().engine().connect(page);
            var alice = slack.person(stage.alice().id());

            alice.mentions(OPS, "page");
            Await.until("a whisper", () -> slack.whispers(OPS).size() == 1);
            alice.commands(OPS, "page");
            Await.until("a second", () -> slack.whispers(OPS).size() == 2);
            alice.writesDirectly("page");
            alice.mentions(SlackFixture.UNBOUND, "page");
            var plan = stage.asked(stage.alice(), "alpha", OPS);
            alice.forges(OPS, plan.card(), "link", "");
            stage.settle();

            assertThat(slack.whispers(OPS)).hasSize(2).allSatisfy(whisper -> {
                assertThat(whisper.get("user").getAsString()).isEqualTo(alice.id());
                assertThat(whisper.get("blocks").toString()).contains(LinkCounter.SECRET);
                assertThat(whisper.get("text").getAsString())
                        .as("Slack unfurls text, and no button")
                        .doesNotContain(LinkCounter.SECRET);
            });
            assertThat(page.given).hasSize(2).containsOnly("slack:" + alice.id() + " in slack:" + OPS);
            assertThat(slack.rooms().stream().map(slack::messages).toList().toString()
                            + stage.scene().told())
                    .doesNotContain(LinkCounter.SECRET);
            assertThat(slack.message(OPS, plan.card()).orElseThrow().toString())
                    .contains("https://quorate.example.com/runs/" + plan.run());
            assertThat(slack.violations()).isEmpty();
        }
    }
}
