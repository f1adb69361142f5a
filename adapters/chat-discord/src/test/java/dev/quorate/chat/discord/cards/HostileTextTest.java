package dev.quorate.chat.discord.cards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.RenderingContract;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.layout.HostJournal;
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
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.dv8tion.jda.api.utils.messages.MessageCreateData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that hostile text has no effect in Discord.
@Tag("slow")
@Tag("simulations")
final class HostileTextTest extends RenderingContract<MessageCreateData> {
    private static final DiscordRenderer RENDERING = new DiscordRenderer(Optional.empty());
    private static final int ROUNDS = Sample.size(25, 500);
    private static final String BOB = "80351110224678912";

    @Override
    protected String textOf(MessageCreateData message) {
        return message.toData().toString();
    }

    @Override
    protected ChatRenderer<MessageCreateData> rendering() {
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
    protected void isSafe(MessageCreateData message) {
        assertThat(Oracle.alive(RenderedJson.of(message))).isEmpty();
        Measure.isWithinLimits(message);
    }

    @Test
    void no_line_of_a_host_leaves_its_frame() {
        var hostile = hostile();
        for (var round = 0; round < ROUNDS; round++) {
            var lines = Stream.generate(hostile).limit(20).toList();
            isFramed(RENDERING.renderLiveLog(Scenes.about(8), lines, 20 + round));
            isFramed(RENDERING.renderExcerpt(Scenes.about(8), lines, lines.size()));
            isFramed(RENDERING
                    .renderLateLogs(
                            List.of(new HostJournal(Scenes.about(8), lines), new HostJournal(Scenes.about(9), lines)))
                    .message());
        }
    }

    @Test
    void no_line_works_or_breaks_a_limit_in_a_form_or_beside_a_mention() {
        var hostile = hostile();
        for (var round = 0; round < 4 * ROUNDS; round++) {
            var card = card(hostile, RunState.WAITING);
            for (var modal : List.of(
                    DiscordModals.approvalForm(card), DiscordModals.denialForm(card), DiscordModals.abortForm(card))) {
                Measure.isWithinLimits(modal);
                assertThat(Oracle.alive(RenderedJson.of(modal))).isEmpty();
            }
            for (var call : List.of(
                    RENDERING.renderMention(card, List.of(BOB)), RENDERING.renderReminder(card, List.of(BOB)))) {
                Measure.isWithinLimits(call);
                assertThat(Oracle.alive(RenderedJson.of(call), Set.of(BOB))).isEmpty();
            }
        }
    }

    /// Checks that all host output is in one code block, with the gutter before each line.
    private static void isFramed(MessageCreateData message) {
        var said = RenderedJson.of(message)
                .path("components")
                .findValues("content")
                .getLast()
                .asText();
        var pieces = Reading.of(said);
        assertThat(pieces).hasSize(1).first().extracting(Reading.Piece::kind).isEqualTo("fence");
        assertThat(pieces.getFirst().text().split("\n", -1))
                .allMatch(line ->
                        line.startsWith("| ") || line.matches("== step \\d: etcd2.service on 10.0.1.2, \\d+ lines"));
    }

    @Test
    void the_shell_lines_of_a_refusal_stand_in_code_blocks_between_its_words() {
        var work = Remedy.of(
                List.of(new Cure.ByHand("Stop it:", "down &&", "ls $DATA"), new Cure.ByHand("Start it:", "up")));
        var message = rendering()
                .renderNotice(new Notice.Refused(new Refusal(RefusalCode.UNSPECIFIED, "No.", "Why.", work)))
                .message();

        assertThat(message.getContent()).endsWith("Stop it:\n```\ndown &&\nls $DATA\n```\nStart it:\n```\nup\n```");
    }
}
