package dev.quorate.chat.discord.cards;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.layout.Scenes;
import dev.quorate.core.layout.ScenesOfRun;
import dev.quorate.core.notice.Card;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import net.dv8tion.jda.api.modals.Modal;
import org.junit.jupiter.api.Test;

final class DiscordModalsTest {
    private static final Card REPLACE = Scenes.waiting(Scenes.replace(), Scenes.ONE);
    private static final Card TOO_LONG = Scenes.waiting(Scenes.ofMany(60), Scenes.ONE);

    @Test
    void an_approval_names_cluster_plan_and_risk_and_takes_a_reason() {
        var modal = DiscordModals.approvalForm(REPLACE);
        golden("modal-approve", modal);
        assertThat(modal.getTitle()).isEqualTo("Approve plan " + brief(REPLACE) + "?");
        assertThat(text(modal))
                .contains(
                        "Cluster prod-eu",
                        brief(REPLACE),
                        "Step 3 (remove member 10.0.1.2) cannot be undone",
                        "can lose 0");
        assertThat(inputs(modal)).containsExactly("reason?");
    }

    @Test
    void a_disaster_is_approved_with_a_reason_and_the_name_of_the_cluster() {
        var modal = DiscordModals.approvalForm(Scenes.waiting(Scenes.disaster(), Scenes.TWO));
        golden("modal-approve-disaster", modal);
        assertThat(inputs(modal)).containsExactly("cluster", "reason");
    }

    @Test
    void a_reason_is_wanted_where_the_rule_wants_one_and_the_ask_gave_none() {
        assertThat(inputs(DiscordModals.approvalForm(Scenes.waiting(Scenes.replace(""), Scenes.WITH_REASON))))
                .containsExactly("reason");
        assertThat(inputs(DiscordModals.approvalForm(Scenes.waiting(Scenes.replace(), Scenes.WITH_REASON))))
                .containsExactly("reason?");
    }

    @Test
    void a_denial_wants_a_reason() {
        var modal = DiscordModals.denialForm(REPLACE);
        golden("modal-deny", modal);
        assertThat(inputs(modal)).containsExactly("reason");
    }

    @Test
    void giving_up_a_run_takes_a_word() {
        var modal = DiscordModals.abortForm(
                Objects.requireNonNull(ScenesOfRun.cards().get("needs-person")));
        golden("modal-abort", modal);
        assertThat(inputs(modal)).containsExactly("sure");
        assertThat(DiscordModals.confirmsAbort(" Abort")).isTrue();
        assertThat(DiscordModals.confirmsAbort("about")).isFalse();
    }

    @Test
    void a_plan_that_the_card_could_not_show_is_approved_with_what_is_at_its_end_alone() {
        var modal = DiscordModals.approvalForm(TOO_LONG);
        golden("modal-approve-after-reading", modal);
        assertThat(inputs(modal)).containsExactly("reading", "reason?");
        var digest = TOO_LONG.request().digest().hex();
        var proof = digest.substring(60);
        assertThat(FullPlanLayout.toAttachment(TOO_LONG).text()).endsWith(proof + "\n");
        for (var shown : List.of(DiscordCard.of(TOO_LONG, Optional.empty()), DiscordCard.renderPreview(TOO_LONG))) {
            assertThat(DiscordCardTest.read(shown)).doesNotContain(digest);
        }
        assertThat(text(modal))
                .doesNotContain(proof)
                .contains(FullPlanLayout.toAttachment(TOO_LONG).fileName());
        assertThat(DiscordModals.matchesDigestEnd(digest, " " + proof.toUpperCase(Locale.ROOT)))
                .isTrue();
        assertThat(DiscordModals.matchesDigestEnd(digest, digest.substring(0, 4)))
                .isFalse();
        assertThat(DiscordModals.matchesDigestEnd(digest, "")).isFalse();
    }

    @Test
    void each_carries_the_tag_of_the_button_that_opened_it() {
        assertThat(tag(DiscordModals.approvalForm(REPLACE))).isEqualTo(ButtonId.APPROVE);
        assertThat(tag(DiscordModals.approvalForm(Scenes.waiting(Scenes.disaster(), Scenes.TWO))))
                .isEqualTo(ButtonId.APPROVE_IN_WORDS);
        assertThat(tag(DiscordModals.approvalForm(TOO_LONG))).isEqualTo(ButtonId.APPROVE_AFTER_READING);
        assertThat(tag(DiscordModals.denialForm(REPLACE))).isEqualTo(ButtonId.DENY);
        assertThat(tag(DiscordModals.abortForm(REPLACE))).isEqualTo(ButtonId.ABORT);
    }

    private static void golden(String name, Modal modal) {
        Measure.isWithinLimits(modal);
        assertThat(Oracle.alive(RenderedJson.of(modal))).isEmpty();
        RenderedJson.matches(name, List.of(modal));
    }

    private static ButtonId tag(Modal modal) {
        return ButtonTag.parse(modal.getId()).orElseThrow().button();
    }

    private static String text(Modal modal) {
        return RenderedJson.of(modal).path("components").path(0).path("content").asText();
    }

    /// Returns the inputs' custom ids, with a question mark after optional ones.
    private static List<String> inputs(Modal modal) {
        return RenderedJson.all(RenderedJson.of(modal).path("components")).stream()
                .filter(part -> part.has("component"))
                .map(part -> part.path("component"))
                .map((JsonNode input) -> input.path("custom_id").asText()
                        + (input.path("required").asBoolean(true) ? "" : "?"))
                .toList();
    }

    private static String brief(Card card) {
        return card.digest().brief();
    }
}
