package dev.quorate.store.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EntryUpgradesTest {
    /// A notice as 0.4.0 has stored it, without its topic and its keys.
    private static final String NOTICE = " prod-eu%2Fmembers%2F20261122-021150.000 2026-11-22T02%3A11%3A40Z"
            + " 2026-11-22T02%3A11%3A40Z 1  etcd2.service+on+10.0.1.2+is+stopped."
            + " 50b8616f6957bb137a3156bd4dab1d1b5cfc4f789b7112205a0d8ce5da6dfe7f ";

    private static final String TIMES = "2026-11-22T01:00:00Z 2026-11-22T01:30:00Z";

    /// Also checks that a second opening of the store changes nothing.
    private static Optional<String> upgrade(String name, String stored) {
        var rule = EntryUpgrades.ALL.stream()
                .filter(one -> name.startsWith(one.prefix()))
                .findFirst()
                .orElseThrow();
        var upgraded = rule.change().apply(stored);
        assertThat(upgraded.flatMap(rule.change())).isEqualTo(upgraded);
        return upgraded;
    }

    @Test
    void an_alarm_without_its_text_is_forgotten() {
        var alarm = "C0PRODEU/prod-eu/members/20261122-021020.000";
        assertThat(upgrade("incident/" + alarm, "C0PRODEU 1795313400.083363")).isEmpty();
        assertThat(upgrade("alarm/" + alarm, " true\n1795313400.083363 1970-01-01T00%3A00%3A00Z   "))
                .isEmpty();

        var whole = "3568a650 true\n1795313404.594160 2026-11-22T02%3A10%3A20Z U0ALICE ack+976d8729 ff3018d9"
                + " HEADLINE+prod-eu+is+degraded";
        assertThat(upgrade("alarm/" + alarm, whole)).contains(whole);
    }

    @ParameterizedTest
    @CsvSource({"file, missing", "card, card", "at 1.1 1.2, at 1.1 1.2"})
    void only_a_file_without_an_id_is_missing(String stored, String upgraded) {
        assertThat(upgrade("whole/20261225-182552-befbbfe6", stored)).contains(upgraded);
    }

    @ParameterizedTest
    @CsvSource({"12 7 -, 7 -", "12 7 1586087668045840384, 7 1586087668045840384", "7 1.1, 7 1.1"})
    void a_delay_loses_its_count_of_lines(String stored, String upgraded) {
        assertThat(upgrade("late/C0OPS0001", TIMES + " " + stored)).contains(TIMES + " " + upgraded);
    }

    @ParameterizedTest
    @CsvSource({"etcdNoLeader, true", "PostgresDown, false"})
    void an_alert_is_about_etcd_by_its_name(String name, boolean aboutEtcd) {
        var alert = "a " + name + "   1970-01-01T00%3A00%3A00Z 1970-01-01T00%3A00%3A00Z false";
        assertThat(upgrade("alerts/prod", alert)).contains(alert + " " + aboutEtcd);
    }

    @Test
    void a_member_that_is_down_gets_all_its_keys() {
        assertThat(upgrade("told/prod-eu", "members" + NOTICE + "10.0.1.2 lost-quorum quorum"))
                .contains("members" + NOTICE + "10.0.1.2 lost-quorum quorum away%2F10.0.1.2 overdue%2F10.0.1.2");
    }

    @Test
    void only_the_notice_about_a_missing_test_is_dropped() {
        var late = "snapshot-late" + NOTICE + "snapshot-late";
        var untested = "change-log-not-tested" + NOTICE + "change-log-not-tested";
        assertThat(upgrade("told/prod-eu", untested + "\n" + late)).contains(late);
    }

    @ParameterizedTest
    @CsvSource({"told/prod-eu", "alerts/prod", "late/C0OPS0001"})
    void an_empty_entry_stays_empty(String name) {
        assertThat(upgrade(name, "")).contains("");
    }
}
