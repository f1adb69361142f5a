package dev.quorate.core.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CompletionItemTest {
    @ParameterizedTest
    @CsvSource({
        "'', true",
        "10.0.1, true",
        "' 10.0.1.2 ', true",
        "0.1.2, true",
        "NODE2, true",
        "10.0.1.3, false",
        "node3, false",
    })
    void it_fits_the_beginning_of_its_value_and_any_part_of_its_label(String typed, boolean fits) {
        assertThat(new CompletionItem("10.0.1.2", "node2 at 10.0.1.2").matches(typed))
                .isEqualTo(fits);
    }

    @ParameterizedTest
    @CsvSource({"7F3, true", "3a91, false"})
    void the_middle_of_a_value_that_the_label_does_not_have_fits_nothing(String typed, boolean fits) {
        assertThat(new CompletionItem("7f3a91c2", "replace node2").matches(typed))
                .isEqualTo(fits);
    }

    @ParameterizedTest
    @CsvSource({"prod-eu, true", "eu, true", "us, false"})
    void a_plain_one_is_its_own_label(String typed, boolean fits) {
        assertThat(CompletionItem.of("prod-eu")).isEqualTo(new CompletionItem("prod-eu", "prod-eu"));
        assertThat(CompletionItem.of("prod-eu").matches(typed)).isEqualTo(fits);
    }
}
