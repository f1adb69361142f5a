package dev.quorate.core.redaction;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The bot's own credentials must never leave it, in whatever form they are echoed back.
final class OwnSecretsTest {
    private static final String SECRET = "correct horse & \"staple\"";

    private final Redactor redaction = new Redactor();

    static Stream<String> forms() {
        return Stream.of(
                "it said " + SECRET + " twice: " + SECRET,
                "{\"a\":\"correct horse & \\\"staple\\\"\"}",
                "Get \"http://h/?p=correct+horse+%26+%22staple%22&x=1\"",
                "Get \"http://h/?p=correct%20horse%20%26%20%22staple%22\"",
                "\u001b[1mcorrect\u001b[0m horse & \"staple\"");
    }

    @ParameterizedTest
    @MethodSource("forms")
    void a_secret_of_ours_is_hidden_in_each_of_its_forms(String line) {
        redaction.addSecrets(List.of(SECRET));
        assertThat(redaction.redactLine(line)).doesNotContain("horse").contains("[redacted:own:");
    }

    @Test
    void in_base64_it_is_found_wherever_it_begins() {
        redaction.addSecrets(List.of("correct-horse"));
        for (var before : List.of("\u00ff", "\u00ff1", "\u00ff12", "\u00ff123")) {
            var bytes = (before + "correct-horse\u00fe").getBytes(StandardCharsets.ISO_8859_1);
            assertThat(redaction.redactLine("got " + Base64.getEncoder().encodeToString(bytes)))
                    .contains("[redacted:own:");
        }
    }

    @Test
    void a_secret_inside_a_longer_one_leaves_nothing_of_the_longer_one() {
        redaction.addSecrets(List.of("hunter42", "my-hunter42-for-etcd"));
        assertThat(redaction.redactLine("a my-hunter42-for-etcd b")).matches("a \\[redacted:own:....] b");
    }

    @Test
    void all_forms_of_one_have_the_same_mark() {
        redaction.addSecrets(List.of(SECRET));
        var marks = forms().map(redaction::redactLine)
                .map(line -> line.substring(line.indexOf("[redacted:"), line.indexOf("]") + 1))
                .distinct();
        assertThat(marks).hasSize(1);
    }

    @Test
    void each_line_of_a_key_file_is_one_and_its_labels_are_not() {
        redaction.addSecrets(
                List.of("-----BEGIN X-----\nbWFkZXVwbWFkZXVwbWFkZXVw\nb3RoZXJvdGhlcm90aGVy\n-----END X-----\n"));
        assertThat(redaction.redactLine("a b3RoZXJvdGhlcm90aGVy b")).matches("a \\[redacted:own:....] b");
        assertThat(redaction.redactLine("-----END X-----")).isEqualTo("-----END X-----");
    }

    @Test
    void several_that_overlap_or_share_a_beginning_leave_nothing() {
        redaction.addSecrets(List.of("abcdefghijklmnop1", "abcdefghijklmnop2", "nop2qrstuv", "ghijkl"));
        assertThat(redaction.redactLine("<abcdefghijklmnop1>")).matches("<\\[redacted:own:....]>");
        assertThat(redaction.redactLine("<abcdefghijklmnop2qrstuv>"))
                .doesNotContain("qrst")
                .doesNotContain("abc");
        assertThat(redaction.redactLine("abcdefghijklmno"))
                .doesNotContain("ghijkl")
                .startsWith("abcdef");
    }

    @Test
    void what_is_learnt_later_is_known_besides_what_was_known() {
        redaction.addSecrets(List.of("hunter2"));
        redaction.addSecrets(List.of("hunter3", "short", ""));
        assertThat(redaction.redactLine("hunter2 hunter3 hunter4 short"))
                .matches("\\S+own\\S+ \\S+own\\S+ hunter4 short");
    }
}
