package dev.quorate.core.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotaSettingTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
        8589934592, 8589934592, 8589934592
        0x200000000, 8589934592, 8589934592
        0X_fF, 255, 255
        0o17, 15, 15
        017, 15, 15
        0b101, 5, 5
        +1_000, 1000, 1000
        0, 2147483648, 2147483648
        '', 2147483648, 2147483648
        -0x1, 9223372036854775807, 9223372036854775807
        1__0, , 10
        08, , 8
        8.589934592e+09, , 8589934592
        ~, , 2147483648
        _1, ,
        0x, ,
        8.5, ,
        8GB, ,
        $QUOTA, ,
        9223372036854775808, ,
        """)
    void a_quota_is_read_as_etcd_reads_it(String text, @Nullable Long asVariable, @Nullable Long inFile) {
        var file = new HostView.ConfigFile("/etc/etcd.yaml", "", new TreeMap<>(Map.of("quota-backend-bytes", text)));

        assertThat(unit(text, Optional.empty()).parseQuota()).isEqualTo(Optional.ofNullable(asVariable));
        assertThat(unit("1", Optional.of(file)).parseQuota()).isEqualTo(Optional.ofNullable(inFile));
    }

    private static HostView.UnitFacts unit(String variable, Optional<HostView.ConfigFile> file) {
        return new HostView.UnitFacts(
                "etcd.service",
                "",
                "etcd",
                "loaded",
                "active",
                "running",
                "no",
                0,
                false,
                List.of(),
                List.of(),
                new TreeMap<>(Map.of("ETCD_QUOTA_BACKEND_BYTES", variable)),
                List.of(),
                List.of("/usr/bin/etcd"),
                1,
                "enabled",
                file,
                List.of(),
                Optional.empty());
    }
}
