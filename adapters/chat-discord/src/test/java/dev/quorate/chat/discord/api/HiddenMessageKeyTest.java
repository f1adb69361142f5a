package dev.quorate.chat.discord.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.delivery.chat.MessageKey;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class HiddenMessageKeyTest {
    @Test
    void a_key_is_read_as_it_was_printed() {
        var keys = List.of(
                MessageKey.of(812),
                MessageKey.of(812, "tail"),
                new MessageKey(812, List.of(813L, 815L), ""),
                new MessageKey(812, List.of(811L), "plain"),
                MessageKey.of(0, "reminder 20261122-021140-7f3a91c2"));
        for (var key : keys) {
            assertThat(HiddenMessageKey.findKey(HiddenMessageKey.appendKey("step 1\nof 3", key)))
                    .contains(key);
            assertThat(HiddenMessageKey.findKey(HiddenMessageKey.appendKey("", key)))
                    .contains(key);
        }
        assertThat(HiddenMessageKey.appendKey("done", new MessageKey(812, List.of(813L), "tail")))
                .matches("done\\p{Cf}+");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no. 812", "x", "-1", "9999999999999999999"})
    void what_is_not_ours_is_no_key(String hidden) {
        assertThat(HiddenMessageKey.findKey("812" + HiddenMessageKey.encodeInvisibly(hidden)))
                .isEmpty();
    }

    @Test
    void twelve_entry_numbers_of_a_long_life_fit_below_a_full_message() {
        var with =
                LongStream.rangeClosed(1, 11).mapToObj(n -> 98_765_432L + 3 * n).toList();
        var content = HiddenMessageKey.appendKey("x".repeat(1_800), new MessageKey(98_765_432L, with, "plain"));
        assertThat(content).hasSizeLessThanOrEqualTo(2_000);
    }

    @Test
    void a_nonce_is_short_the_same_for_the_same_and_another_for_anything_else() {
        assertThat(HiddenMessageKey.nonceFor("42", "812", ""))
                .isEqualTo(HiddenMessageKey.nonceFor("42", "812", ""))
                .hasSizeLessThanOrEqualTo(25);
        assertThat(List.of(
                        HiddenMessageKey.nonceFor("42", "812", ""),
                        HiddenMessageKey.nonceFor("43", "812", ""),
                        HiddenMessageKey.nonceFor("42", "813", ""),
                        HiddenMessageKey.nonceFor("42", "812", "tail")))
                .doesNotHaveDuplicates();
    }
}
