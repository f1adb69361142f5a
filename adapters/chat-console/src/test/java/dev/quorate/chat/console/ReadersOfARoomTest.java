package dev.quorate.chat.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.data.WipedDataCause;
import dev.quorate.core.detect.warnings.RecentWarnings;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Alice asks, Bob is listed too, and Eve is not. Each of them also joins again afterwards.
final class ReadersOfARoomTest {
    private static final String PROOF = "proof of the cause";
    private static final String EXCERPT = "raw excerpt";
    private static final String FILE = "whole log";

    private static final Report DIAGNOSIS = FindingText.report(List.of(
                    WipedDataCause.DATA_WIPED
                            .on(new Address("10.0.1.2"), "Its data is gone.")
                            .shownBy(new Clue(Samples.AT, PROOF, true)),
                    RecentWarnings.CODE.inCluster("etcd has warned.").shownBy(new Clue(Samples.AT, EXCERPT, true))))
            .attaching(new Report.Attachment("log.txt", "Log", FILE));

    @TempDir
    Path directory;

    @Test
    void a_confidential_answer_reaches_only_the_connection_that_asked() throws Exception {
        var read = readAnswer(new Notice.Reported("", DIAGNOSIS, Notice.Audience.CONFIDENTIAL));

        assertThat(read.remove("alice")).contains(PROOF, EXCERPT, FILE).doesNotContain("refusal");
        assertThat(read.values())
                .hasSize(5)
                .allSatisfy(lines ->
                        assertThat(lines).contains("refusal").doesNotContain(PROOF, EXCERPT, FILE, "data is gone"));
    }

    @Test
    void of_a_diagnosis_other_listed_readers_get_only_the_proof_of_its_cause() throws Exception {
        var read = readAnswer(new Notice.Reported(DIAGNOSIS));

        assertThat(read.get("alice")).contains(PROOF, EXCERPT, FILE);
        for (var reader : List.of("bob", "bob later", "alice later")) {
            assertThat(read.get(reader)).as(reader).contains(PROOF).doesNotContain(EXCERPT, FILE);
        }
    }

    @ParameterizedTest
    @MethodSource
    void a_reader_who_is_not_listed_gets_no_quoted_line(Notice notice) throws Exception {
        var read = readAnswer(notice);

        assertThat(read.get("bob")).contains(PROOF);
        for (var reader : List.of("eve", "eve later")) {
            assertThat(read.get(reader)).as(reader).contains("data is gone").doesNotContain(PROOF, EXCERPT, FILE);
        }
    }

    static Stream<Notice> a_reader_who_is_not_listed_gets_no_quoted_line() {
        return Stream.of(
                new Notice.Reported(DIAGNOSIS),
                new Notice.Abridged(new Notice.Reported("run", DIAGNOSIS, Notice.Audience.ROOM), DIAGNOSIS.text()),
                new Notice.Incident("id", "prod", Notice.Incident.Stage.BEGUN, DIAGNOSIS, List.of(), Optional.empty()),
                new Notice.Refused(
                        new Refusal(RefusalCode.UNSPECIFIED, "No.", "Down.", "Wait."),
                        Notice.Audience.ROOM,
                        DIAGNOSIS.findings()));
    }

    /// Returns all that each connection has received.
    private Map<String, String> readAnswer(Notice answer) throws Exception {
        var read = new HashMap<String, String>();
        try (var bot = new ConsoleFixture(
                                directory.resolve("chat.sock"),
                                true,
                                _ -> new SocketPeer("root", true, Optional.empty()))
                        .on("ask", answer, new Notice.Answered("end"));
                var alice = join(bot, "alice");
                var bob = join(bot, "bob");
                var eve = join(bot, "eve")) {
            alice.send("{\"say\":\"ask\"}");
            read.putAll(Map.of("alice", readAll(alice), "bob", readAll(bob), "eve", readAll(eve)));
            for (var person : List.of("alice", "bob", "eve")) {
                try (var later = join(bot, person)) {
                    read.put(person + " later", readAll(later));
                }
            }
        }
        return read;
    }

    private static RawClient join(ConsoleFixture bot, String person) throws Exception {
        var client = bot.rawClient().send("{\"room\":\"ops\",\"as\":\"" + person + "\"}");
        assertThat(client.next().has("welcome")).isTrue();
        return client;
    }

    private static String readAll(RawClient client) throws Exception {
        var lines = new StringBuilder();
        for (var line = client.next(); !line.path("text").asText().equals("end"); line = client.next()) {
            lines.append(line);
        }
        return lines.toString();
    }
}
