package dev.quorate.core.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ShellWordsTest {

    @ParameterizedTest
    @ValueSource(strings = {"/var/lib/etcd", "etcd@a.service", "-oPort=22", "https://a:2379,https://b:2379", "a+b"})
    void a_plain_word_stays_as_it_is(String word) {
        assertThat(ShellWords.quote(word)).isEqualTo(word);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "~/a", "=ls", "$HOME", "a;b", "a*", "a\n", "a\\b", "[::1]", "{a,b}", "a!", "#a"})
    void a_word_that_a_shell_would_change_is_quoted(String word) {
        assertThat(ShellWords.quote(word)).isEqualTo("'" + word + "'");
    }

    @Test
    void a_variable_is_expanded_inside_and_outside_of_quotes() {
        var command = "cp BLANK/a " + ShellWords.quote("it's BLANK") + " BLANK";

        assertThat(ShellWords.replaceByVariable(command, "BLANK", "$DATA"))
                .isEqualTo("cp \"$DATA\"/a 'it'\\''s '\"$DATA\"'' \"$DATA\"");
    }

    @Test
    void a_single_quote_does_not_end_the_word() {
        assertThat(ShellWords.quote("it's")).isEqualTo("'it'\\''s'");
    }
}
