package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.keys.Clients.PatroniMode;
import dev.quorate.core.cluster.keys.Clients.PatroniScope;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PatroniConfigTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        {}                                                   | DEMOTES  | 10 | 30
        {"ttl": 300}                                         | DEMOTES  | 10 | 30
        {"ttl": "90", "loop_wait": 5.9, "retry_timeout": 40} | DEMOTES  | 40 | 85
        {"retry_timeout": 60}                                | DEMOTES  | 14 | 130
        {"ttl": 0, "loop_wait": -1, "retry_timeout": 0}      | DEMOTES  | 3  | 7
        {"failsafe_mode": "On"}                              | FAILSAFE | 10 | 30
        {"failsafe_mode": 1, "pause": null}                  | FAILSAFE | 10 | 30
        {"failsafe_mode": "enabled", "pause": "false"}       | DEMOTES  | 10 | 30
        {"postgresql": {"failsafe_mode": true}}              | DEMOTES  | 10 | 30
        {"failsafe_mode": true, "pause": true}               | PAUSED   | 10 | 30
        """)
    void values_mean_what_they_mean_to_patroni(String json, PatroniMode mode, int min, int max) {
        assertThat(PatroniConfig.parse("main", json, true, "")).isEqualTo(new PatroniScope("main", mode, min, max, ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{",
                "{\"pause\": true} x",
                "{\"ttl\": \"30s\"}",
                "{\"ttl\": 1e99}",
                "{\"retry_timeout\": 2000000000}"
            })
    void malformed_settings_promise_nothing(String json) {
        assertThat(PatroniConfig.parse("main", json, true, "").mode()).isEqualTo(PatroniMode.UNREADABLE);
    }

    @Test
    void failsafe_mode_does_not_count_without_its_key() {
        assertThat(PatroniConfig.parse("main", "{\"failsafe_mode\": true}", false, "")
                        .mode())
                .isEqualTo(PatroniMode.DEMOTES);
    }
}
