package dev.quorate.deploy.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Vote;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class PastedLinksTest {
    private static final String LINK = "https://t.example/OPS/123/overview?a=1&B=2";
    private static final String SHORTENED =
            "<https://t.example/OPS/123/overview?a=1&amp;B=2|t.example/OPS/…/overview?a=1&amp;B=2>";

    @Test
    void a_link_that_slack_has_shortened_reaches_the_card_and_the_record_whole() throws InterruptedException {
        try (var stage = SlackFixture.opened()) {
            var slack = stage.slack();
            slack.person(SlackPeople.ALICE.id())
                    .mentionsInMarkup(SlackFixture.OPS, "replace member 10.0.1.2 on alpha because " + SHORTENED);
            var plan = stage.awaitShown("alpha", SlackFixture.OPS);
            stage.awaitWhole(plan);
            assertThat(stage.scene().run("alpha").orElseThrow().plan().ask().reason())
                    .contains(LINK);
            assertThat(slack.reads(slack.message(plan.channel(), plan.card()).orElseThrow()))
                    .contains(LINK);

            slack.person(SlackPeople.CAROL.id())
                    .mentionsInMarkup(plan.channel(), "deny " + plan.brief() + " because " + SHORTENED);
            Await.until(
                    "the denial with the link",
                    () -> stage.scene().events(plan).stream()
                            .anyMatch(event -> event instanceof RunEvent.Voted(Vote.No no, _)
                                    && no.reason().equals(LINK)));
            assertThat(slack.violations()).isEmpty();
        }
    }
}
