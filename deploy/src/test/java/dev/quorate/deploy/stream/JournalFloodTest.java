package dev.quorate.deploy.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.testing.WallClock;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A host logs more than fits in memory while a step runs: SSH, redaction, record, spool and Slack in one process with
/// 256 MiB. `-Dstream.lines=` sets the number of lines, a million by default. The first connections break.
@Tag("long")
@Tag("benchmarks")
final class JournalFloodTest {
    private static final long LINES = Long.getLong("stream.lines", 1_000_000);
    private static final int BREAKS = 3;

    /// Slack gets a longer log without its middle.
    private static final long WHOLE = 1_200_000;

    @TempDir
    private Path folder;

    @Test
    void every_line_of_a_flood_is_in_the_file_in_slack_once_and_in_order() throws Exception {
        var flood = new Flood(LINES);
        try (var host = new FloodedHost(Files.createDirectory(folder.resolve("keys")), flood, BREAKS);
                var slack = FakeSlack.start(new WallClock())) {
            slack.channel(StreamingBot.CHANNEL);
            var said = bot(host, slack);
            System.out.println("flood of " + LINES + " lines: " + said + ", "
                    + LINES * 1_000 / Math.max(1, Long.parseLong(said.getOrDefault("took", "0"))) + " lines/s");
            assertThat(said).containsEntry("state", "DONE");
            assertThat(host.visits()).isGreaterThan(BREAKS);
            assertThat(slack.violations()).isEmpty();
            var file = file(slack);
            var end = end(file);
            assertThat(end).startsWith("# " + LINES + " lines of ").endsWith(sha256(file, end) + "\n");
            if (LINES < WHOLE) {
                assertThat(end).endsWith(flood.sha256() + "\n");
            } else {
                isItsBeginningAndItsEnd(new String(file, StandardCharsets.UTF_8));
            }
        }
    }

    /// Because of the spool's cap, the last lines are not stored anywhere.
    private static void isItsBeginningAndItsEnd(String text) {
        var at = 1L;
        var remarks = 0;
        for (var line : (Iterable<String>) text.lines()::iterator) {
            if (line.startsWith("# ")) {
                remarks++;
                at = remarks == 1 ? -1 : at;
            } else if (at > 0) {
                assertThat(line).isEqualTo(Flood.line(at++));
            } else {
                assertThat(line).startsWith("{\"level\":\"warn\"");
            }
        }
        assertThat(remarks).isGreaterThan(1);
        assertThat(at).isNotEqualTo(1);
    }

    private Map<String, String> bot(FloodedHost host, FakeSlack slack) throws Exception {
        var own = Files.createDirectory(folder.resolve("own"));
        var command = new ArrayList<>(List.of("taskset", "-c", "0"));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:+ExitOnOutOfMemoryError"));
        command.add("--enable-native-access=ALL-UNNAMED");
        command.addAll(
                List.of("-cp", System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))));
        command.add(StreamingBot.class.getName());
        command.addAll(List.of(own.toString(), folder.resolve("keys").toString()));
        command.addAll(List.of(Integer.toString(host.port()), slack.apiUrl(), Long.toString(LINES)));
        var process = new ProcessBuilder(command)
                .redirectError(Redirect.to(folder.resolve("stderr").toFile()))
                .start();
        try (var out = process.inputReader(StandardCharsets.UTF_8)) {
            var said = out.lines()
                    .map(line -> line.split(" ", 2))
                    .filter(words ->
                            List.of("state", "events", "took", "cpu", "heap").contains(words[0]))
                    .collect(Collectors.toMap(words -> words[0], words -> words[1]));
            assertThat(process.waitFor())
                    .as(Files.readString(folder.resolve("stderr")))
                    .isZero();
            return said;
        } finally {
            process.destroyForcibly();
        }
    }

    private static byte[] file(FakeSlack slack) {
        var files = slack.messages(StreamingBot.CHANNEL).stream()
                .filter(message -> message.has("files"))
                .flatMap(message ->
                        StreamSupport.stream(message.getAsJsonArray("files").spliterator(), false))
                .map(file -> file.getAsJsonObject())
                .filter(file -> file.get("name").getAsString().endsWith("10.0.1.2.log"))
                .toList();
        var sizes = files.stream()
                .map(file -> slack.file(file.get("id").getAsString()))
                .toList();
        return sizes.stream()
                .max((one, other) -> Integer.compare(one.length, other.length))
                .orElseThrow();
    }

    private static String end(byte[] file) {
        var at = file.length - 2;
        while (file[at] != '\n') {
            at--;
        }
        return new String(file, at + 1, file.length - at - 1, StandardCharsets.UTF_8);
    }

    private static String sha256(byte[] file, String end) throws Exception {
        var digest = MessageDigest.getInstance("SHA-256");
        digest.update(file, 0, file.length - end.getBytes(StandardCharsets.UTF_8).length);
        return HexFormat.of().formatHex(digest.digest());
    }
}
