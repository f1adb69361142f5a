package dev.quorate.snapshot;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

final class AgeKeysTest {

    @Test
    void a_malformed_key_is_refused_without_being_quoted() {
        assertThatThrownBy(() -> AgeKeys.of("AGE-SECRET-KEY-1NOTAKEY", List.of()))
                .hasMessage("not a key of age")
                .hasNoCause();
        assertThatThrownBy(() -> AgeKeys.of("# only a comment", List.of())).hasMessage("not a key of age");
    }
}
