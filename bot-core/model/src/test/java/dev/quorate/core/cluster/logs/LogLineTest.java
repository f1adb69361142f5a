package dev.quorate.core.cluster.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LogLineTest {
    @Test
    void of_json_the_message_and_the_error_are_quoted() {
        var line = line(
                "{\"level\":\"fatal\",\"ts\":\"2026-01-02T03:04:05.6Z\",\"caller\":\"etcdmain/etcd.go:204\",\"msg\":\"discovery"
                    + " failed\",\"error\":\"open \\\"db\\\": permission denied\",\"stacktrace\":\"go.e");
        assertThat(line.gist()).isEqualTo("discovery failed: open \"db\": permission denied");
        assertThat(line.isTrouble()).isTrue();
    }

    @Test
    void the_level_counts_and_not_the_words() {
        assertThat(line("{\"level\":\"info\",\"msg\":\"starting\",\"election-timeout\":\"1s\",\"error\":\"none\"}")
                        .isTrouble())
                .isFalse();
        assertThat(line("2026-01-02 03:04:05.678901 I | rafthttp: failed over").isTrouble())
                .isFalse();
        assertThat(line("2026-01-02 03:04:05.678901 W | wal: sync duration of 2s")
                        .isTrouble())
                .isTrue();
    }

    @Test
    void plain_lines_lose_their_time_and_level() {
        assertThat(line("2026-01-02 03:04:05.678901 C | etcdmain: wal: crc mismatch")
                        .gist())
                .isEqualTo("wal: crc mismatch");
        assertThat(line("raft2026/01/02 03:04:05 INFO: 8e9e became leader").gist())
                .isEqualTo("8e9e became leader");
        assertThat(line("E0102 03:04:05.678901     812 file.go:187] \"Could not process\"")
                        .gist())
                .isEqualTo("\"Could not process\"");
    }

    @Test
    void without_a_level_the_words_tell() {
        assertThat(line("panic: assertion failed: Page expected to be: 4").isTrouble())
                .isTrue();
        assertThat(line("ready to serve client requests").isTrouble()).isFalse();
    }

    @Test
    void a_long_message_keeps_its_beginning_and_its_error() {
        assertThat(line("cannot open " + "x".repeat(1000) + ": no space left on device")
                        .gist())
                .hasSize(200)
                .startsWith("cannot open ")
                .endsWith("no space left on device");
    }

    @Test
    void the_console_format_is_read_with_tabs_or_blanks() {
        var text = "2026-01-02T03:04:05.6Z\twarn\traft\tv3@v3.6.0/raft.go:68\tno luck\t{\"id\": 7, \"error\": \"EOF\"}";

        for (var line : List.of(line(text), line(text.replace('\t', ' ')))) {
            assertThat(line.parsed().level()).isEqualTo(ParsedLine.Level.WARNING);
            assertThat(line.parsed().words()).isEqualTo("no luck: EOF");
            assertThat(line.parsed().field("id")).contains("7");
        }
    }

    @Test
    void a_line_may_be_cut_anywhere() {
        var text = "{\"level\":\"warn\",\"msg\":\"a\\u003cb\",\"ips\":[\"x\"],\"error\":\"c:\\\\d\"}";
        assertThat(line(text).parsed().words()).isEqualTo("a<b: c:\\d");

        for (var end = text.indexOf("\"ips"); end < text.length(); end++) {
            assertThat(line(text.substring(0, end)).parsed().words()).startsWith("a<b");
        }
        assertThat(line(text.substring(0, text.indexOf("3c"))).message()).isEqualTo("a\\u00");
    }

    @Test
    void an_escape_brings_no_control_character_back() {
        assertThat(line("{\"level\":\"warn\",\"msg\":\"a\\nb\\u001b[2J\\u202e\"}")
                        .message())
                .isEqualTo("a b\\u001b[2J\\u202e");
    }

    @Test
    void a_value_cannot_pose_as_a_field() {
        var parsed = line("{\"level\":\"info\",\"msg\":\"key \\\"level\\\":\\\"fatal\\\",\\\"error\\\":\\\"x\\\"\"}")
                .parsed();

        assertThat(parsed.level()).isEqualTo(ParsedLine.Level.INFO);
        assertThat(parsed.error()).isEmpty();
    }

    private static LogLine line(String text) {
        return LogLine.ofEtcd(Instant.EPOCH, text);
    }
}
