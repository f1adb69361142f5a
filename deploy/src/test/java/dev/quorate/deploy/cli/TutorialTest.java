package dev.quorate.deploy.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import dev.quorate.deploy.page.Visitor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Plays the `console` blocks of a page against `quorate rehearse`. What the page shows after a prompt must be printed,
/// in that order; `...` stands for any text.
@Tag("slow")
final class TutorialTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```console\n(.*?)```");
    private static final Pattern EXCHANGE =
            Pattern.compile("(?ms)^(alice|bob)> ([^\n]*)\n(.*?)(?=^(?:alice|bob)> |\\z)");
    private static final Pattern OPENING =
            Pattern.compile("(?s)```console\\n\\$ quorate rehearse[^\\n]*\\n(.*?)(?=\\n(?:alice|bob)> |```)");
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
        var printed = new ByteArrayOutputStream();
        var bot = Thread.ofVirtual().start(() -> run(printed, "rehearse", "--socket=" + socket()));
        try {
            Await.until(
                    "the link", () -> printed.toString(StandardCharsets.UTF_8).contains("ticket="));
            OPENING.matcher(Files.readString(Path.of("..", page)))
                    .results()
                    .forEach(shown -> assertThat(
                                    printed.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " "))
                            .containsSubsequence(pieces(shown.group(1))));
            assertThat(say("alice", "preview replace member 10.0.1.2")).contains("etcd.service", "etcd 3.6.");
            var plan = EXAMPLE;
            for (var exchange : exchanges) {
                var said = say(exchange.group(1), exchange.group(2).replace(EXAMPLE, plan));
                plan = PLAN.matcher(said)
                        .results()
                        .map(found -> found.group(1))
                        .findFirst()
                        .orElse(plan);
                assertThat(said.lines().filter(line -> line.matches(".*(The vote |bob approved|running: approved).*")))
                        .as("a vote is one line")
                        .hasSize(exchange.group(2).startsWith("approve ") ? 1 : 0);
                assertThat(said.replaceAll("\\s+", " "))
                        .as(exchange.group(2))
                        .containsSubsequence(pieces(exchange.group(3).replace(EXAMPLE, plan)));
            }
            assertThat(exchanges).hasSize(commands);
            var link = printed.toString(StandardCharsets.UTF_8).replaceFirst("(?s).*(http://\\S+ticket=\\w+).*", "$1");
            var browser = new Visitor(link);
            browser.signIn(link);
            assertThat(browser.get("/clusters/rehearsal").body()).contains("Signed in as alice", "10.0.1.2");
        } finally {
            bot.interrupt();
            assertThat(bot.join(Await.DEADLINE)).isTrue();
        }
    }

    @Test
    void the_tour_begins_with_the_watch_and_ends_with_it() throws IOException {
        var printed = new ByteArrayOutputStream();
        var code = run(printed, "rehearse");
        var text = printed.toString(StandardCharsets.UTF_8);
        assertThat(text)
                .containsSubsequence(
                        "rehearsal is degraded",
                        "its data is gone",
                        "replace member 10.0.1.2",
                        "Calling alice, bob, carol.",
                        "/clusters/rehearsal",
                        "http://127.0.0.1:",
                        "/login?ticket=",
                        "alice> replace",
                        "/runs/",
                        "bob> approve",
                        "done: replace",
                        "Resolved. rehearsal is healthy",
                        "quorate record export",
                        "next: ");
        assertThat(text).contains("/var/lib/etcd ").doesNotContain("etcd2");
        assertThat(code).isZero();
        var kept = Path.of(text.replaceFirst("(?s).* --config (\\S+)/quorate.yaml.*", "$1"));
        try (var files = Files.walk(kept)) {
            for (var file : files.toList().reversed()) {
                Files.delete(file);
            }
        }
    }

    @Test
    void the_rehearsed_undo_brings_the_right_value_back() {
        var printed = new ByteArrayOutputStream();
        var code = run(printed, "rehearse", "--undo");

        assertThat(printed.toString(StandardCharsets.UTF_8))
                .containsSubsequence(
                        "with db-test:5432",
                        "alice> changes /app/config/db",
                        "revert keys /app/config/db from ",
                        "alice> revert keys /app/config/db from ",
                        "1 key gets its earlier value",
                        "bob> approve",
                        "I reverted 1 key",
                        "revert keys * from plan ",
                        "A client now reads db-prod:5432");
        assertThat(code).isZero();
    }

    private static List<String> pieces(String shown) {
        return Stream.of(shown.split("\\.\\.\\.|\n", -1))
                .map(piece -> piece.strip().replaceAll("\\s+", " "))
                .filter(piece -> !piece.isEmpty())
                .toList();
    }

    /// Whoever asks for a plan does not wait for its vote.
    private String say(String person, String words) {
        var arguments = new ArrayList<>(List.of(
                "chat",
                "--socket=" + socket(),
                "--as=" + person,
                "--timeout=" + Await.DEADLINE.toSeconds(),
                "-c",
                words));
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
        run(printed, arguments);
        return printed.toString(StandardCharsets.UTF_8);
    }

    private static int run(ByteArrayOutputStream printed, String... arguments) {
        var stream = new PrintStream(printed, true, StandardCharsets.UTF_8);
        return new Cli(stream, stream).run(arguments);
    }
}
