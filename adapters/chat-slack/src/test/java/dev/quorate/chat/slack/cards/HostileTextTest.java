package dev.quorate.chat.slack.cards;

import static org.assertj.core.api.Assertions.assertThat;

import com.slack.api.model.block.RichTextBlock;
import com.slack.api.model.block.element.RichTextPreformattedElement;
import dev.quorate.contract.RenderingContract;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.layout.Hostile;
import dev.quorate.core.layout.Scenes;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Sample;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that hostile text has no effect in Slack.
@Tag("slow")
@Tag("simulations")
final class HostileTextTest extends RenderingContract<SlackMessage> {
    private static final SlackRenderer RENDERING = new SlackRenderer(Optional.empty());
    private static final int FORMS = Sample.size(100, 2_000);

    @Override
    protected ChatRenderer<SlackMessage> rendering() {
        return RENDERING;
    }

    @Override
    protected Supplier<String> hostile() {
        return new Hostile(20_261_122)::line;
    }

    @Override
    protected Plan plan(String reason) {
        return Scenes.replace(reason);
    }

    @Override
    protected void isSafe(SlackMessage message) {
        var withoutOurFence = message.blocks().isEmpty()
                ? new SlackMessage(message.text().replaceFirst("(?s)^```\\n(.*)\\n```$", "$1"), List.of())
                : message;
        assertThat(Oracle.alive(RenderedJson.of(withoutOurFence))).isEmpty();
        RenderedJson.isWithinLimits(message);
    }

    @Test
    void no_line_works_or_breaks_a_limit_in_a_form() {
        var hostile = hostile();
        for (var round = 0; round < FORMS; round++) {
            var card = card(hostile, RunState.WAITING);
            for (var view : List.of(SlackModals.approvalForm(card, "C1 1.0"), SlackModals.denialForm(card, "C1 1.0"))) {
                RenderedJson.isWithinLimits(view);
                assertThat(Oracle.alive(RenderedJson.of(view))).isEmpty();
            }
        }
    }

    @Test
    void what_a_host_says_never_appears_in_a_notification() {
        var said = RENDERING.renderExcerpt(Scenes.about(8), List.of("approved by bob"), 1);
        assertThat(said.text()).doesNotContain("approved").contains("etcd2.service on 10.0.1.2");
        assertThat(SlackCardTest.read(said)).contains("| approved by bob");
    }

    @Test
    void the_oracle_finds_what_is_alive() {
        var message = RenderedJson.of(SlackCard.of(Scenes.waiting(Scenes.replace(), Scenes.ONE), Optional.empty()));
        assertThat(Oracle.alive(message)).isEmpty();
        for (var live : List.of("<!here>", "@channel", "http://a.b", "\u202e", "\u200b", "\u001b[1m", "`x`")) {
            message.addProperty("text", live);
            assertThat(Oracle.alive(message)).as(live).isNotEmpty();
        }
    }

    @Test
    void an_address_in_a_reason_stays_readable() {
        var card = Scenes.waiting(Scenes.replace("see http://wiki.example/etcd @here"), Scenes.ONE);
        assertThat(SlackCard.of(card, Optional.empty()).text()).contains("see http[:]//wiki.example/etcd (at)here");
        assertThat(SlackCardTest.read(SlackCard.of(card, Optional.empty())))
                .contains("see http://wiki.example/etcd @here");
    }

    @Test
    void the_shell_lines_of_a_refusal_stand_in_code_blocks_between_its_words() {
        var work = Remedy.of(
                List.of(new Cure.ByHand("Stop it:", "down &&", "ls $DATA"), new Cure.ByHand("Start it:", "up")));
        var message = rendering()
                .renderNotice(new Notice.Refused(new Refusal(RefusalCode.UNSPECIFIED, "No.", "Why.", work)))
                .message();

        assertThat(message.blocks())
                .map(block -> ((RichTextBlock) block).getElements().getFirst() instanceof RichTextPreformattedElement)
                .containsExactly(false, true, false, true);
    }
}
