package dev.quorate.core.detect.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Severity;
import org.junit.jupiter.api.Test;

/// The size of the database, and the versions.
final class QuotaCausesTest {
    private static final long MIB = 1 << 20;

    @Test
    void a_full_database_that_was_never_compacted_gets_a_plan_and_the_setting() {
        var ward = new Ward().database(2048 * MIB, 2040 * MIB).everywhere(Metric.REVISION, 900_000);
        ward.scene
                .alarm(Scene.id(2), Alarm.Kind.NOSPACE)
                .host(1, host -> host.environmentFiles.add("/etc/default/etcd"));

        assertThat(ward.found()).containsExactly("quota-exceeded cluster", "never-compacted cluster");
        assertThat(Ward.lines(ward.findings().getFirst())).containsExactly("free space");
        assertThat(ward.findings().getFirst().cures().getLast().words())
                .contains("`ETCD_AUTO_COMPACTION_RETENTION=1h` to /etc/default/etcd");
    }

    @Test
    void an_alarm_that_outlasts_its_cause_does_not_call_the_database_full() {
        assertThat(summarizeAlarm(20)).startsWith("The alarm NOSPACE is still raised, although");
        assertThat(summarizeAlarm(2040)).startsWith("A database has reached its quota");
    }

    private static String summarizeAlarm(long mebibytes) {
        var ward = compacted(mebibytes, mebibytes);
        ward.scene.alarm(Scene.id(2), Alarm.Kind.NOSPACE);
        return ward.only("quota-exceeded cluster").summary();
    }

    @Test
    void a_member_that_compacts_by_itself_is_not_told_to() {
        var ward = new Ward().database(1000 * MIB, 990 * MIB).everywhere(Metric.REVISION, 900_000);
        assertThat(ward.only("never-compacted cluster").matters()).isFalse();

        ward.scene.host(1, host -> host.environment.put("ETCD_AUTO_COMPACTION_RETENTION", "8h"));
        assertThat(ward.found()).isEmpty();
    }

    @Test
    void near_the_quota_no_history_is_given_up_if_defragmenting_is_enough() {
        assertThat(Ward.lines(compacted(1800, 500).only("quota-near cluster"))).containsExactly("defragment cluster");
        assertThat(Ward.lines(compacted(1800, 1790).only("quota-near cluster"))).containsExactly("free space");
    }

    @Test
    void free_pages_are_only_a_note_and_only_if_they_are_many() {
        assertThat(compacted(400, 100).only("mostly-free-pages cluster").matters())
                .isFalse();
        assertThat(compacted(40, 1).found()).isEmpty();
    }

    @Test
    void mixed_versions_are_a_note() {
        var ward = new Ward();
        ward.scene.version(3, "3.6.17").host(3, host -> host.installed = Version.parse("3.6.17"));

        assertThat(ward.only("versions-mixed cluster").summary())
                .contains("3.5.16 on 10.0.1.1 and 10.0.1.2; 3.6.17 on 10.0.1.3");
    }

    @Test
    void a_known_bug_matters_when_it_explains_what_is_seen() {
        var scene = Scene.of(1).version(1, "3.5.1");
        assertThat(new VersionDetector().in(scene.state()))
                .extracting(Finding::severity)
                .containsExactly(Severity.NOTE);

        scene.alarm(Scene.id(1), Alarm.Kind.CORRUPT);
        assertThat(new VersionDetector().in(scene.state()))
                .extracting(Finding::severity)
                .containsExactly(Severity.WARNING);
    }

    private static Ward compacted(long mib, long inUse) {
        return new Ward().database(mib * MIB, inUse * MIB).everywhere(Metric.COMPACTED, 30);
    }
}
