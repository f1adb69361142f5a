package dev.quorate.chat.slack.cards;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.slack.api.model.view.View;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.layout.Scenes;
import dev.quorate.core.notice.PlanPlainText;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SlackModalsTest {
    @Test
    void a_denial_wants_a_reason() {
        var view = SlackModals.denialForm(Scenes.waiting(Scenes.replace(), Scenes.ONE), "C1 1.0");
        RenderedJson.isWithinLimits(view);
        RenderedJson.matches("modal-deny", RenderedJson.of(view));
        assertThat(inputs(view)).containsExactly("reason");
        assertThat(view.getPrivateMetadata()).isEqualTo("C1 1.0");
    }

    @Test
    void a_disaster_is_approved_with_a_reason_and_the_name_of_the_cluster() {
        var view = SlackModals.approvalForm(Scenes.waiting(Scenes.disaster(), Scenes.TWO), "C1 1.0");
        RenderedJson.isWithinLimits(view);
        RenderedJson.matches("modal-approve-disaster", RenderedJson.of(view));
        assertThat(inputs(view)).containsExactly("reason", "cluster");
    }

    @Test
    void a_plan_that_the_card_could_not_show_is_shown_whole_in_the_modal() {
        var card = Scenes.waiting(Scenes.ofMany(45), Scenes.ONE);
        var view = SlackModals.approvalForm(card, "C1 1.0");
        RenderedJson.isWithinLimits(view);
        assertThat(SlackCard.showsWholePlan(card)).isFalse();
        assertThat(PlanInModal.fitsModal(card)).isTrue();
        var shown = SlackCardTest.read(new SlackMessage("", view.getBlocks()));
        PlanPlainText.listCommands(card)
                .lines()
                .forEach(line -> assertThat(shown).contains(line));
        assertThat(inputs(view)).isEmpty();
    }

    @Test
    void a_plan_that_no_modal_holds_is_named_with_its_checksum() {
        var card = Scenes.waiting(Scenes.ofMany(400), Scenes.ONE);
        var view = SlackModals.approvalForm(card, "C1 1.0");
        RenderedJson.isWithinLimits(view);
        assertThat(PlanInModal.fitsModal(card)).isFalse();
        var textAttachment = FullPlanLayout.toAttachment(card);
        assertThat(SlackCardTest.read(new SlackMessage("", view.getBlocks())))
                .contains(
                        "Read it in the thread before you approve.",
                        textAttachment.fileName(),
                        textAttachment.sha256());
    }

    private static List<String> inputs(View view) {
        return RenderedJson.of(view).getAsJsonArray("blocks").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .filter(block -> block.get("type").getAsString().equals("input"))
                .map((JsonObject block) -> block.get("block_id").getAsString())
                .toList();
    }
}
