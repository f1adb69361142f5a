package dev.quorate.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.WarningLog;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.host.reading.HostLogParser;
import dev.quorate.host.reading.ScriptOutput;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptOutcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the sampling of warnings.sh on logs that begin with their newest line.
@Tag("programs")
final class WarningsScriptTest {
    private final Instant now = Instant.now();

    @TempDir
    private Path temporary;

    @Test
    void a_flood_of_one_kind_is_counted_and_hides_no_other() throws IOException {
        var lines = new ArrayList<String>();
        IntStream.range(0, 20_000)
                .forEach(n -> lines.add(journal(
                        n / 10,
                        warning(
                                "apply request took too long",
                                "\"took\":\"1" + n % 99 + "ms\",\"request\":\"key:" + spell(n) + "\""))));
        lines.add(journal(3000, warning("apply request took too long", "\"took\":\"11.2s\"")));
        lines.add(journal(3000, warning("slow fdatasync", "\"took\":\"11.1s\"")));
        lines.add(journal(3001, "{\"level\":\"info\",\"msg\":\"compacted\"}"));
        lines.add(journal(3100, "{\"level\":\"info\",\"msg\":\"ready to serve client requests\"}"));

        var log = sample("journal", "3", lines);

        assertThat(log.samples()).hasSize(32);
        assertThat(log.samples().stream().mapToLong(WarningLog.Sample::count).sum())
                .isEqualTo(20_002);
        assertThat(log.samples())
                .extracting(sample -> sample.line().message())
                .contains("slow fdatasync (11.1s)", "apply request took too long (11.2s)");
        assertThat(log.others()).extracting(LogLine::message).containsExactly("ready to serve client requests");
    }

    @Test
    void each_caller_and_each_error_keeps_a_line() throws IOException {
        var lines = List.of(
                rejected("10.0.0.1:1", "EOF"),
                rejected("10.0.0.1:2", "EOF"),
                rejected("10.0.0.2:3", "EOF"),
                rejected("10.0.0.1:4", "bad"));

        assertThat(sample("journal", "3", lines).samples())
                .extracting(
                        sample -> sample.line().parsed().field("remote-addr").orElseThrow(), WarningLog.Sample::count)
                .containsExactlyInAnyOrder(tuple("10.0.0.1:1", 2L), tuple("10.0.0.2:3", 1L), tuple("10.0.0.1:4", 1L));
    }

    @Test
    void the_journals_own_level_stands_in_where_etcd_prints_none() throws IOException {
        var lines = List.of(
                journal(1, "sync duration of 11.2s, expected less than 1s"),
                journal(2, warning("counted elsewhere", "\"a\":1")));

        assertThat(sample("journal", "3 leveled", lines).samples())
                .extracting(sample -> sample.line().message())
                .containsExactly("sync duration of 11.2s, expected less than 1s");
    }

    @Test
    void a_pods_file_is_read_only_for_the_last_hour_and_is_redacted() throws IOException {
        var line = " stderr F " + warning("cannot dial https://root:hunter2secret@10.0.0.1", "\"a\":1");

        var log = sample("container", "3", List.of(now.minusSeconds(60) + line, now.minusSeconds(4000) + line));

        assertThat(log.samples()).singleElement().satisfies(sample -> {
            assertThat(sample.count()).isOne();
            assertThat(sample.line().text()).contains("cannot dial").doesNotContain("hunter2secret");
        });
    }

    @Test
    void thousands_of_kinds_fit_into_one_answer() throws IOException {
        var lines = IntStream.range(0, 5000)
                .mapToObj(n -> journal(1, warning(spell(n), "\"a\":\"" + "x ".repeat(2000) + "\"")))
                .toList();

        assertThat(run("journal", "3", lines)).hasSizeBetween(100_000, ScriptOutcome.MAX_STDOUT / 2);
    }

    private WarningLog sample(String key, String arguments, List<String> lines) throws IOException {
        return new HostLogParser(ScriptOutput.parse(run(key, arguments, lines)), new Redactor())
                .parseWarnings()
                .orElseThrow();
    }

    private String run(String key, String arguments, List<String> lines) throws IOException {
        var script = HostScript.WARNINGS.text();
        var command = "say " + key + " \"$(sample " + arguments + ")\" ended yes";
        var shell = new ProcessBuilder(
                        "sh", "-c", script.substring(0, script.indexOf("case $unit:")) + command, "warnings", "", "")
                .redirectInput(Files.write(temporary.resolve("log"), lines).toFile())
                .start();
        return new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    /// Letters that no number can be made of.
    private static String spell(int number) {
        return Integer.toString(number)
                .chars()
                .collect(
                        StringBuilder::new,
                        (text, digit) -> text.append((char) (digit + 'k' - '0')),
                        StringBuilder::append)
                .toString();
    }

    private String rejected(String caller, String error) {
        return journal(
                1, warning("rejected connection", "\"remote-addr\":\"" + caller + "\",\"error\":\"" + error + "\""));
    }

    private static String warning(String message, String fields) {
        return "{\"level\":\"warn\",\"msg\":\"" + message + "\"," + fields + "}";
    }

    private String journal(int secondsAgo, String text) {
        return (now.getEpochSecond() - secondsAgo) + ".000000 node1 etcd[7]: " + text;
    }
}
