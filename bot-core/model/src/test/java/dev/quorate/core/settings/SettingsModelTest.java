package dev.quorate.core.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SettingsModelTest {
    @Test
    void every_flag_comes_back_from_its_variable() {
        assertThat(SettingNames.toVariable("initial-cluster")).isEqualTo("ETCD_INITIAL_CLUSTER");
        assertThat(FlagKind.listAllFlags())
                .isNotEmpty()
                .allMatch(flag ->
                        SettingNames.toFlag(SettingNames.toVariable(flag)).equals(flag));
    }

    @Test
    void the_configuration_file_has_tls_settings_in_blocks() {
        assertThat(SettingNames.toConfigKey("peer-cert-file")).isEqualTo("peer-transport-security.cert-file");
        assertThat(SettingNames.toConfigKey("client-key-file")).isEqualTo("client-transport-security.client-key-file");
        assertThat(SettingNames.toConfigKey("data-dir")).isEqualTo("data-dir");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "+1", "1h30m", "0.5h", "1.h"})
    void a_retention_is_a_number_or_a_duration(String value) {
        assertThat(SettingValues.findCorrection("auto-compaction-retention", value))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"1d", "-1", "-1h", "1.5", "hourly", "99999999999999999999"})
    void any_other_retention_is_refused(String value) {
        assertThat(SettingValues.findCorrection("auto-compaction-retention", value))
                .isPresent();
    }

    @Test
    void a_number_is_a_go_literal() {
        assertThat(GoIntegers.parseFlag("0x_1F")).contains(31L);
        assertThat(GoIntegers.parseFlag("-010")).contains(-8L);
        assertThat(GoIntegers.parseFlag("0_x1")).isEmpty();
        assertThat(GoIntegers.parseFlag("1__0")).isEmpty();
        assertThat(FlagKind.COUNT.accepts("18446744073709551615")).isTrue();
        assertThat(FlagKind.INTEGER.accepts("18446744073709551615")).isFalse();
    }
}
