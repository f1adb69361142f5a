package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.TestBot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The answers to phrases that a language model wrote without seeing the code. The golden file is for judging them:
/// not every answer in it is right.
@Tag("slow")
final class OnCallPhrasesTest {
    private static final String REPLACE = "replace member 10.0.1.2 because its disk was wiped";

    private final List<String> transcript = new ArrayList<>();
    private final List<Integer> lengths = new ArrayList<>();

    @Test
    void answers_are_short_and_start_nothing() throws IOException, InterruptedException {
        try (var bot = new TestBot(3)) {
            bot.configuration.withoutRateLimit();
            bot.dieAndReturn();
            bot.interceptor.showLogs();
            bot.leads(1);
            askAll(bot, "healthy");
            bot.cluster.wipeMemberData(2);
            askAll(bot, "incident");
            assertThat(bot.journal.runs()).isEmpty();
            var plan = bot.plan(REPLACE);
            askAll(bot, "plan");
            assertThat(bot.record()).hasSize(1);
            bot.says("bob", "approve " + plan);
            bot.awaits(RunState.DONE);
            askAll(bot, "after");
            assertThat(bot.journal.runs()).hasSize(1);
        }
        var median = lengths.stream().sorted().toList().get(lengths.size() / 2);
        assertThat(median).isLessThanOrEqualTo(65);
        Golden.matches(
                "answers-on-call",
                "Median: " + median + " words\n\n"
                        + String.join("\n\n", transcript)
                                .replaceAll("\\b[0-9a-f]{8}\\b", "PLAN")
                                .replaceAll("\\d\\d:?\\d\\d:?\\d\\d(?=[ Z])", "TIME"));
    }

    private void askAll(TestBot bot, String situation) throws IOException, InterruptedException {
        for (var line : Files.readAllLines(Path.of("src/test/resources/on-call-phrases.tsv"))) {
            var parts = line.split("\t", 2);
            if (parts[0].equals(situation)) {
                var answer = bot.answer("bob", parts[1]);
                lengths.add(answer.strip().split("\\s+", -1).length);
                transcript.add("## " + situation + ": " + parts[1] + "\n" + answer);
            }
        }
    }
}
