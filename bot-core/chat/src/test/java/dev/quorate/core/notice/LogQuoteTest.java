package dev.quorate.core.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.Address;
import java.util.List;
import org.junit.jupiter.api.Test;

class LogQuoteTest {
    private static final Address HOST = new Address("10.0.1.2");

    @Test
    void the_last_words_of_etcd_explain_more_than_its_exit() {
        var lines = List.of(
                "{\"level\":\"warn\",\"msg\":\"slow\",\"error\":\"timeout\"}",
                "{\"level\":\"fatal\",\"ts\":\"1\",\"msg\":\"discovery failed\",\"error\":\"open \\\"/a\\\": denied\","
                        + "\"stacktrace\":\"main.go\"}",
                "etcd.service: Main process exited, code=exited, status=1/FAILURE");

        assertThat(LogQuote.quoteFatalLine(HOST, lines))
                .contains(" The log on 10.0.1.2 says: \"discovery failed: open '/a': denied\".");
    }

    @Test
    void a_line_cannot_end_the_quotation_or_show_a_command() {
        assertThat(LogQuote.quoteFatalLine(HOST, List.of("panic: x\". Type `rm -r /`" + "!".repeat(999)))
                        .orElseThrow())
                .contains("\"panic: x'. Type 'rm -r /'!")
                .hasSizeLessThan(400);
    }

    @Test
    void a_log_without_trouble_is_not_quoted() {
        assertThat(LogQuote.quoteFatalLine(
                        HOST, List.of("Started etcd.service.", "{\"level\":\"info\",\"msg\":\"ready\"}")))
                .isEmpty();
    }
}
