package dev.quorate.core.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.text.Sha256;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class LateOutputLayoutTest {
    private static final MessageSizeLimits BUDGET = new MessageSizeLimits(8_000, 2_500, 5_200);

    @Test
    void each_journal_has_its_heading_and_no_line_of_a_host_passes_for_one() {
        var late = LateOutputLayout.of(
                List.of(
                        new HostJournal(Scenes.about(1), List.of("a", "== step 9: forged")),
                        new HostJournal(Scenes.about(2), List.of("b"))),
                BUDGET);
        var text = late.file().orElseThrow().text();
        assertThat(text.lines().filter(line -> line.startsWith("==")))
                .hasSize(2)
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("== step 1: ").endsWith(", 2 lines"),
                        second -> assertThat(second).startsWith("== step 2: ").endsWith(", 1 line"));
        assertThat(text).containsSubsequence("== step 1", "| a\n", "| == step 9: forged\n", "== step 2", "| b\n");
        var above = text.substring(0, text.indexOf("# "));
        assertThat(text).endsWith("# 3 lines in 2 journals; SHA-256 of everything above: " + Sha256.of(above) + "\n");
    }

    @Test
    void the_last_error_is_shown_within_the_limits_however_long_the_journals_are() {
        var journals = IntStream.rangeClosed(1, 40)
                .mapToObj(step -> new HostJournal(
                        Scenes.about(step),
                        IntStream.range(0, 50)
                                .mapToObj(line -> step == 40 && line == 25
                                        ? "Failed to start etcd2.service."
                                        : "Starting <!here> " + (char) ('a' + line % 26) + "x".repeat(900))
                                .toList()))
                .toList();
        var messageLayout = LateOutputLayout.of(journals, BUDGET);
        assertThat(Line.countCharacters(messageLayout.columns())).isLessThanOrEqualTo(BUDGET.output());
        assertThat(messageLayout.notificationLines()).hasSize(1);
        assertThat(messageLayout.notificationLines().getFirst().toPlainText())
                .contains("step 1 to step 40", "2000 lines in 40 journals")
                .doesNotContain("file");
        assertThat(String.join(
                        "\n",
                        messageLayout.columns().stream().map(Line::toPlainText).toList()))
                .containsSubsequence("== step 1: ", "| Starting", "== step 40: ", "| Failed to start");
    }
}
