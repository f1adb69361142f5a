package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Plays the `console` blocks of a page against `quorate rehearse`. What the page shows after a prompt must be printed,
/// in that order; `...` stands for any text.
final class TutorialTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```console\n(.*?)```");
    private static final Pattern EXCHANGE =
            Pattern.compile("(?ms)^(alice|bob)> ([^\n]*)\n(.*?)(?=^(?:alice|bob)> |\\z)");
    private static final Pattern PLAN = Pattern.compile("approve ([0-9a-f]{8})");
    private static final String EXAMPLE = "7f3a91c2";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"README.md, 1", "docs/start/tutorial.md, 6"})
    void the_bot_says_what_the_page_shows(String page, int commands) throws IOException, InterruptedException {
        var exchanges = BLOCK.matcher(Files.readString(Path.of("..", page)))
                .results()
                .flatMap(block -> EXCHANGE.matcher(block.group(1)).results())
                .toList();
        var bot = Thread.ofVirtual().start(() -> quorate("rehearse", "--socket=" + socket()));
        try {
            awaitBot();
            var plan = EXAMPLE;
            for (var exchange : exchanges) {
                var said = say(exchange.group(1), exchange.group(2).replace(EXAMPLE, plan));
                plan = PLAN.matcher(said)
                        .results()
                        .map(found -> found.group(1))
                        .findFirst()
                        .orElse(plan);
                assertThat(said.replaceAll("\\s+", " "))
                        .as(exchange.group(2))
                        .containsSubsequence(pieces(exchange.group(3).replace(EXAMPLE, plan)));
            }
            assertThat(exchanges).hasSize(commands);
        } finally {
            bot.interrupt();
            assertThat(bot.join(Duration.ofSeconds(30))).isTrue();
        }
    }

    private static List<String> pieces(String shown) {
        return Stream.of(shown.split("\\.\\.\\.|\n", -1))
                .map(piece -> piece.strip().replaceAll("\\s+", " "))
                .filter(piece -> !piece.isEmpty())
                .toList();
    }

    private void awaitBot() throws IOException, InterruptedException {
        try (var changes = folder.getFileSystem().newWatchService()) {
            folder.register(changes, StandardWatchEventKinds.ENTRY_CREATE);
            while (!Files.exists(socket())) {
                var change = changes.take();
                change.pollEvents();
                change.reset();
            }
        }
    }

    /// Whoever asks for a plan does not wait for its vote.
    private String say(String person, String words) {
        var arguments =
                new ArrayList<>(List.of("chat", "--socket=" + socket(), "--as=" + person, "--timeout=60", "-c", words));
        if (words.contains(" because ")) {
            arguments.add("--no-wait");
        }
        return quorate(arguments.toArray(String[]::new));
    }

    private Path socket() {
        return folder.resolve("chat.sock");
    }

    private static String quorate(String... arguments) {
        var printed = new ByteArrayOutputStream();
        var stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        var _ = new Cli(stream, stream).run(arguments);
        return printed.toString(StandardCharsets.UTF_8);
    }
}
