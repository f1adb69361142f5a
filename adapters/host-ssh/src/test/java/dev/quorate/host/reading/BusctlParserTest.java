package dev.quorate.host.reading;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.host.Fixtures;
import java.util.List;
import org.junit.jupiter.api.Test;

final class BusctlParserTest {
    @Test
    void a_string_is_read_byte_for_byte() {
        var reply = "a{sv} 1 \"Environment\" as 2 \"A=\\\"z\\303\\274rich\\\" \\'x\\'\\n\\t\\\\n\\033\" \"\"\n";
        assertThat(BusctlParser.parseProperties(reply)
                        .orElseThrow()
                        .get("Environment")
                        .valueStream())
                .map(value -> value.asText())
                .containsExactly("A=\"zürich\" 'x'\n\t\\n\033", "");
    }

    @Test
    void what_follows_a_nested_or_empty_value_is_read_too() {
        var properties = BusctlParser.parseProperties(Fixtures.reply(
                        "Filter (bas) false 0",
                        "Allow a(iayu) 2 2 4 10 0 0 1 8 2 0 32",
                        "Fields aay 2 1 65 0",
                        "Job (uo) 0 '/'",
                        "Share d 0.5",
                        "Nice i -10",
                        "Id s 'etcd.service'"))
                .orElseThrow();
        assertThat(properties.get("Allow")).hasToString("[[2,[10,0,0,1],8],[2,[],32]]");
        assertThat(properties.get("Id").asText()).isEqualTo("etcd.service");
    }

    @Test
    void a_reply_that_is_cut_off_or_made_to_keep_us_busy_is_none() {
        assertThat(List.of(
                        "a{sv} 2 \"Id\" s \"a\"",
                        "a{sv} 1 \"Id\" s \"a",
                        "a{sv} 1 \"Id\" s \"a\" \"More\" s \"b\"",
                        "a{sv} 1 \"Id\" a() 2000000000",
                        "a{sv} 1 \"Id\" ab 2000000000 true",
                        "a{sv} 1 \"Id\" t " + "9".repeat(100_000),
                        "a{sv} 1 \"Id\" " + "v ".repeat(100_000) + "b true"))
                .allMatch(reply -> BusctlParser.parseProperties(reply).isEmpty());
    }
}
