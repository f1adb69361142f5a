package dev.quorate.chat.discord.cards;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.KeptCards;
import dev.quorate.core.layout.Scenes;
import dev.quorate.core.layout.ScenesOfRun;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Sample;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;
import net.dv8tion.jda.api.utils.messages.MessageEditData;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// The card in each of its states, letter by letter in golden files.
@Tag("chats")
final class DiscordCardTest {
    @TestFactory
    Stream<DynamicTest> each_state_is_written_as_its_golden_file_says() {
        return cards().entrySet().stream()
                .map(card -> DynamicTest.dynamicTest(card.getKey(), () -> {
                    var message = DiscordCard.of(card.getValue(), Optional.empty());
                    Measure.isWithinLimits(message);
                    RenderedJson.matches("card-" + card.getKey(), List.of(message));
                }));
    }

    @Test
    void every_state_has_a_golden_file() {
        assertThat(cards().values().stream().map(Card::state).distinct()).hasSize(RunState.values().length);
    }

    @TestFactory
    Stream<DynamicTest> the_state_comes_first() {
        var words = Map.of(
                "waiting", "Replace member 10.0.1.2 in prod-eu",
                "running", "Running step 4 of 14: replace",
                "taking-back", "Undoing step 5 of 14: replace",
                "stopped", "Stopped before step 4 of 14: replace",
                "needs-person", "Needs a person at step 8 of 14: replace",
                "done", "Done: replace",
                "denied", "Denied by carol: replace");
        return words.entrySet().stream()
                .map(card -> DynamicTest.dynamicTest(
                        card.getKey(),
                        () -> assertThat(read(message(card.getKey()))).startsWith(card.getValue())));
    }

    /// Some people have embeds switched off, and Discord hides them in some rooms. It shows the buttons all the same.
    @Test
    void who_sees_no_embeds_reads_the_steps_the_risk_the_arithmetic_and_the_short_id() {
        for (var card : cards().values()) {
            var json = RenderedJson.of(DiscordCard.of(card, Optional.empty()));
            assertThat(json.path("embeds")).isEmpty();
            assertThat(read(DiscordCard.of(card, Optional.empty())).contains("After: "))
                    .as("a forecast")
                    .isEqualTo(card.state() == RunState.WAITING);
        }
        assertThat(read(message("waiting")))
                .contains(
                        "Step 3 (remove member 10.0.1.2) cannot be undone.",
                        "2 of 3 members up, can lose 0",
                        "14 Verify that 10.0.1.2 will rejoin after a restart",
                        Scenes.digestOf(Scenes.replace()).brief())
                .doesNotContain(Scenes.digestOf(Scenes.replace()).hex());
    }

    @Test
    void buttons_are_those_of_the_state_and_what_only_looks_is_below() {
        assertThat(rows("waiting")).containsExactly("approve deny", "explain plan recheck");
        assertThat(rows("running")).containsExactly("stop");
        assertThat(rows("taking-back")).containsExactly("stop");
        assertThat(rows("stopped")).containsExactly("resume abort");
        assertThat(rows("needs-person")).containsExactly("retry abort");
        for (var state : List.of("paused", "done", "failed", "denied", "expired", "void")) {
            assertThat(rows(state)).as(state).isEmpty();
        }
    }

    @Test
    void an_edit_of_a_decided_card_takes_its_buttons_away() {
        for (var state : List.of("done", "failed", "denied", "expired", "void")) {
            var edit = RenderedJson.of(MessageEditData.fromCreateData(message(state)));
            assertThat(edit.path("components")).as(state).hasSize(1);
            assertThat(rows(edit)).as(state).isEmpty();
        }
    }

    @Test
    void every_button_carries_the_whole_digest_and_says_in_words_what_it_does() {
        assertThat(buttons(card("waiting")))
                .allMatch(button -> ButtonTag.parse(button.path("custom_id").asText())
                        .orElseThrow()
                        .digest()
                        .equals(Scenes.digestOf(Scenes.replace()).hex()))
                .extracting(button -> button.path("label").asText())
                .containsExactly("Approve", "Deny", "Explain", "Show commands", "Re-check cluster");
    }

    @Test
    void a_rule_that_wants_a_reason_asks_for_it_only_where_none_was_given() {
        assertThat(rows(Scenes.waiting(Scenes.replace(""), Scenes.WITH_REASON)).getFirst())
                .startsWith("approve-in-words ");
        assertThat(rows(Scenes.waiting(Scenes.replace(), Scenes.WITH_REASON)).getFirst())
                .startsWith("approve ");
    }

    @Test
    void every_step_of_a_plan_that_fits_is_on_the_card() {
        for (var plan : List.of(Scenes.replace(), Scenes.disaster())) {
            var card = Scenes.waiting(plan, Scenes.TWO);
            var shown = read(DiscordCard.of(card, Optional.empty()));
            assertThat(DiscordCard.showsWholePlan(card)).isTrue();
            CardView.unabridged(card)
                    .detailLines()
                    .forEach(line -> assertThat(shown).contains(line.toPlainText()));
            assertThat(shown).contains(Scenes.digestOf(plan).brief());
        }
    }

    @Test
    void no_edit_takes_a_fact_away_or_breaks_a_limit() {
        for (var steps = 10; steps <= 50; steps += Sample.size(8, 1)) {
            var plan = Scenes.ofMany(steps);
            KeptCards.assertKeepsItsFacts(plan, DiscordCard.sizeLimits());
            KeptCards.listStates(plan).forEach(card -> Measure.isWithinLimits(DiscordCard.of(card, Optional.empty())));
        }
    }

    @Test
    void a_step_without_a_way_back_says_so() {
        assertThat(read(message("waiting"))).contains("3 Remove the member (no way back)");
    }

    @Test
    void a_plan_that_does_not_fit_says_how_much_is_missing_and_is_approved_after_reading_only() {
        var card = Scenes.waiting(Scenes.ofMany(60), Scenes.ONE);
        var message = DiscordCard.of(card, Optional.empty());
        Measure.isWithinLimits(message);
        assertThat(rows(card)).containsExactly("approve-after-reading deny", "explain plan recheck");
        assertThat(read(message))
                .containsPattern("\\d+ steps \\(1 without a way back\\) are not shown here")
                .doesNotContain("mention me and type");
    }

    @Test
    void no_number_of_steps_breaks_a_limit_or_hides_one_in_silence() {
        for (var steps = 1; steps <= 120; steps += Sample.size(7, 1)) {
            var card = Scenes.waiting(Scenes.ofMany(steps), Scenes.TWO);
            var message = DiscordCard.of(card, Optional.empty());
            Measure.isWithinLimits(message);
            var last = read(message).contains((steps + 1) + " Remove the member");
            assertThat(last).as("%s steps", steps).isEqualTo(DiscordCard.showsWholePlan(card));
            assertThat(rows(card).getFirst()).startsWith(last ? "approve-in-words " : "approve-after-reading ");
        }
    }

    @Test
    void a_preview_has_no_buttons_and_the_whole_plan_as_a_file() {
        var card = card("waiting");
        var preview = new Notice.PlanPreviewed(card, "bash <<END\nEND");
        var rendered = new DiscordRenderer(Optional.empty()).renderNotice(preview);
        Measure.isWithinLimits(rendered.message());
        RenderedJson.matches("preview", List.of(rendered.message()));
        assertThat(rows(RenderedJson.of(rendered.message()))).isEmpty();
        assertThat(rendered.file().orElseThrow().text()).endsWith("\nbash <<END\nEND\n");
        assertThat(read(rendered.message())).doesNotContain("mention me and type");
    }

    @Test
    void every_card_wakes_people_and_mentions_nobody() {
        cards().forEach((name, card) -> {
            var message = DiscordCard.of(card, Optional.empty());
            assertThat(message.isSuppressedNotifications()).as(name).isFalse();
            assertThat(Oracle.alive(RenderedJson.of(message))).as(name).isEmpty();
        });
    }

    static Map<String, Card> cards() {
        return ScenesOfRun.cards();
    }

    private static MessageCreateData message(String name) {
        return DiscordCard.of(card(name), Optional.empty());
    }

    private static Card card(String name) {
        return Stream.ofNullable(cards().get(name)).findFirst().orElseThrow();
    }

    private static List<String> rows(String name) {
        return rows(card(name));
    }

    /// The actions of each row.
    private static List<String> rows(Card card) {
        return rows(RenderedJson.of(DiscordCard.of(card, Optional.empty())))
                .map(row -> RenderedJson.all(row.path("components")).stream()
                        .map(button -> ButtonTag.parse(button.path("custom_id").asText())
                                .orElseThrow()
                                .button()
                                .id())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    private static List<JsonNode> buttons(Card card) {
        return rows(RenderedJson.of(DiscordCard.of(card, Optional.empty())))
                .flatMap(row -> RenderedJson.all(row.path("components")).stream())
                .toList();
    }

    private static Stream<JsonNode> rows(JsonNode message) {
        return RenderedJson.all(message.path("components")).stream()
                .filter(part -> part.path("type").asInt() == 1);
    }

    /// Returns all text that a client without embeds shows, one part below the other.
    static String read(MessageCreateData message) {
        var json = RenderedJson.of(message);
        return Stream.concat(Stream.of(json.path("content")), json.path("components").findValues("content").stream())
                .map(text -> Reading.of(text.asText()).stream()
                        .map(Reading.Piece::text)
                        .collect(Collectors.joining()))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n"));
    }
}
