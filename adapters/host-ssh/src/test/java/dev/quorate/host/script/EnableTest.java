package dev.quorate.host.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.host.ScriptResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what needs no real unit; HostContract tests the rest on real hosts.
@Tag("programs")
final class EnableTest {
    @ParameterizedTest
    @ValueSource(strings = {"enable", "disable"})
    void of_a_unit_that_is_not_there_nothing_is_changed(String way) throws Exception {
        var ran = ScriptResult.of(HostScript.ENABLE, "quorate-nobody.service", way);
        assertThat(ran.status()).as(ran.err()).isEqualTo(3);
        assertThat(ran.out()).isEqualTo("begun\n");
        assertThat(ran.err()).isNotEmpty();
    }
}
