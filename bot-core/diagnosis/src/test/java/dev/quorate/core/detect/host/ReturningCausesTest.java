package dev.quorate.core.detect.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.hosts.BootFacts;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.cluster.hosts.MountAtBoot;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogLine.Source;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.BrokenHost;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.detect.reboot.RebootCode;
import dev.quorate.core.detect.reboot.RebootGate;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Causes that have passed, on a host that booted two hours ago.
final class ReturningCausesTest {
    private static final Address HOST = Scene.address(2);
    private static final Instant BOOTED = Scene.AT.minus(Duration.ofHours(2));
    private static final String NO_ADDRESS =
            BrokenHost.fatal("discovery failed", "listen tcp 10.0.1.2:2380: bind: cannot assign requested address");
    private static final String GAVE_UP = "etcd2.service: Start request repeated too quickly.";

    private final Ward ward = new Ward();
    private final List<LogLine> failures = new ArrayList<>();
    private final List<BootFacts.Mount> mounts = new ArrayList<>();
    private Instant unitChanged = BOOTED.minusSeconds(60);

    @Test
    void a_member_that_is_down_after_a_race_at_boot_is_started_and_the_race_is_named() {
        failsAt(Duration.ofSeconds(4), NO_ADDRESS, BrokenHost.EXITED, GAVE_UP);
        var broken = BrokenHost.ofThree()
                .logs(
                        Source.ETCD,
                        Duration.ofHours(2).minusSeconds(4),
                        BrokenHost.STARTING,
                        NO_ADDRESS,
                        BrokenHost.EXITED,
                        GAVE_UP)
                .ended("failed", "start-limit-hit")
                .examined(this::examine);

        var finding = broken.finding("start-limit-hit");
        assertThat(finding.summary()).contains("etcd was started before the host had its address 10.0.1.2");
        assertThat(BrokenHost.evidence(finding).getFirst()).contains("cannot assign requested address");
        assertThat(finding.meaning()).contains("After=network-online.target");
        assertThat(broken.advice()).containsExactly("start member 10.0.1.2");
    }

    @Test
    void the_race_is_reported_until_the_unit_is_changed_and_forbids_a_reboot() {
        failsAt(Duration.ofSeconds(4), NO_ADDRESS, BrokenHost.EXITED, GAVE_UP);

        assertThat(String.join("\n", Ward.lines(only("boot-race"))))
                .contains("After=network-online.target", "StartLimitIntervalSec=0");
        assertThat(RebootGate.judge(HOST, seen()).has(RebootCode.WOULD_NOT_START))
                .isTrue();
        assertThat(BlockingFindings.findRestartBlocker(HOST, seen())).isEmpty();

        unitChanged = Scene.AT.minusSeconds(60);
        assertThat(findings()).isEmpty();
        assertThat(RebootGate.judge(HOST, seen()).has(RebootCode.WOULD_NOT_START))
                .isFalse();
    }

    @Test
    void a_failure_long_after_the_boot_or_one_that_systemd_got_over_is_no_race() {
        failsAt(Duration.ofMinutes(30), NO_ADDRESS, BrokenHost.EXITED, GAVE_UP);
        assertThat(findings()).isEmpty();

        failsAt(Duration.ofSeconds(4), NO_ADDRESS, BrokenHost.EXITED);
        assertThat(findings()).isEmpty();
    }

    @Test
    void a_disk_a_name_and_a_file_can_be_late_too() {
        mounts.add(new BootFacts.Mount(
                "/data",
                BOOTED.plusSeconds(20),
                MountAtBoot.of(true ? MountAtBoot.Outcome.MOUNTED : MountAtBoot.Outcome.NO_ENTRY)));
        failsAt(
                Duration.ofSeconds(4),
                BrokenHost.fatal(
                        "discovery failed", "cannot access data directory: mkdir /data/etcd: permission denied"),
                BrokenHost.EXITED,
                GAVE_UP);
        assertThat(String.join("\n", Ward.lines(only("boot-race")))).contains("RequiresMountsFor=/data");

        failsAt(
                Duration.ofSeconds(4),
                BrokenHost.fatal("discovery failed", "lookup etcd-2.example: no such host"),
                BrokenHost.EXITED,
                GAVE_UP);
        assertThat(only("boot-race").summary()).contains("could resolve etcd-2.example");

        failsAt(
                Duration.ofSeconds(4),
                BrokenHost.fatal("discovery failed", "open /run/vault/etcd.pem: no such file or directory"),
                BrokenHost.EXITED,
                GAVE_UP);
        assertThat(only("boot-race").summary()).contains("/run/vault/etcd.pem was there");

        failsAt(
                Duration.ofSeconds(4),
                BrokenHost.fatal("discovery failed", "open /etc/etcd/etcd.pem: no such file or directory"),
                BrokenHost.EXITED,
                GAVE_UP);
        assertThat(findings()).isEmpty();
    }

    @Test
    void a_unit_that_is_not_enabled_is_a_note() {
        assertThat(findings()).isEmpty();
        ward.scene.host(2, host -> host.enablement = "disabled");

        assertThat(Ward.lines(only("unit-not-enabled"))).containsExactly("systemctl enable etcd2.service");
        assertThat(Findings.areHealthy(seen(), findings())).isTrue();
    }

    @Test
    void a_disk_that_was_mounted_by_hand_is_told_from_one_that_something_mounts_at_boot() {
        mounts.add(new BootFacts.Mount(
                "/data",
                BOOTED.plusSeconds(40),
                MountAtBoot.of(false ? MountAtBoot.Outcome.MOUNTED : MountAtBoot.Outcome.NO_ENTRY)));
        assertThat(findings()).isEmpty();
        mounts.set(
                0,
                new BootFacts.Mount(
                        "/data",
                        BOOTED.plusSeconds(4000),
                        MountAtBoot.of(true ? MountAtBoot.Outcome.MOUNTED : MountAtBoot.Outcome.NO_ENTRY)));
        assertThat(findings()).isEmpty();
        assertThat(RebootGate.judge(HOST, seen()).has(RebootCode.SEPARATE_DISK)).isFalse();

        mounts.set(
                0,
                new BootFacts.Mount(
                        "/data",
                        BOOTED.plusSeconds(4000),
                        MountAtBoot.of(false ? MountAtBoot.Outcome.MOUNTED : MountAtBoot.Outcome.NO_ENTRY)));
        assertThat(only("disk-mounted-by-hand").cures().getFirst().words()).contains("/etc/fstab");
        assertThat(RebootGate.judge(HOST, seen()).has(RebootCode.WOULD_NOT_START))
                .isTrue();
    }

    @Test
    void a_mount_that_a_script_may_have_made_gets_no_yes_and_is_told_unless_it_came_with_the_boot() {
        mounts.add(new BootFacts.Mount(
                "/data",
                BOOTED.plusSeconds(40),
                MountAtBoot.of(false ? MountAtBoot.Outcome.MOUNTED : MountAtBoot.Outcome.NO_ENTRY)));
        assertThat(RebootGate.judge(HOST, seen()).has(RebootCode.SEPARATE_DISK)).isTrue();

        mounts.set(
                0,
                new BootFacts.Mount(
                        "/data",
                        BOOTED.plusSeconds(200),
                        MountAtBoot.of(false ? MountAtBoot.Outcome.MOUNTED : MountAtBoot.Outcome.NO_ENTRY)));
        assertThat(only("boot-mount-unknown").summary()).contains("I cannot tell", "no line in /etc/fstab");
        assertThat(RebootGate.judge(HOST, seen()).has(RebootCode.WOULD_NOT_START))
                .isFalse();
    }

    @Test
    void an_fstab_that_names_the_old_disk_forbids_the_reboot_and_is_corrected() {
        var line = "UUID=new /data ext4 defaults 0 2";
        var entry = new MountAtBoot(
                MountAtBoot.Outcome.OTHER_DISK, "/etc/fstab", 7, "UUID=old", "/dev/sdb1", List.of(line));
        mounts.add(new BootFacts.Mount("/data", BOOTED.plusSeconds(40), entry));

        assertThat(FindingText.report(List.of(only("boot-mounts-other-disk"))).text())
                .containsSubsequence(
                        "Line 7 of /etc/fstab names UUID=old, but /dev/sdb1 is mounted there now.",
                        "replace line 7 of /etc/fstab",
                        line,
                        "systemctl daemon-reload")
                .endsWith("Then ask me `check reboot 10.0.1.2`.");
        assertThat(RebootGate.judge(HOST, seen()).has(RebootCode.WOULD_NOT_START))
                .isTrue();
    }

    @Test
    void a_mount_unit_that_is_not_enabled_is_named_in_its_cure() {
        var file = "/etc/systemd/system/data.mount.d/disk.conf";
        var entry = new MountAtBoot(MountAtBoot.Outcome.NOT_WANTED, file, 2, "/dev/sdb1", "/dev/sdb1", List.of());
        mounts.add(new BootFacts.Mount("/data", BOOTED.plusSeconds(40), entry));

        assertThat(Ward.lines(only("disk-mounted-by-hand")))
                .containsExactly("systemctl add-wants multi-user.target data.mount");
    }

    @Test
    void an_oom_kill_is_reported_until_the_limit_is_changed() {
        failsAt(Duration.ofHours(1), "etcd2.service: Failed with result 'oom-kill'.");

        var finding = only("limit-reached-earlier");
        assertThat(finding.summary()).contains("was OOM-killed");
        assertThat(finding.meaning()).contains("MemoryMax allows etcd 256 MiB");
        assertThat(String.join("\n", Ward.lines(finding))).contains("MemoryMax=536870912");

        unitChanged = Scene.AT.minusSeconds(60);
        assertThat(findings()).isEmpty();
    }

    @Test
    void the_kill_of_another_etcd_on_the_host_is_not_this_members() {
        failures.add(LogLine.parse(
                Scene.AT.minusSeconds(60), Source.KERNEL, "Out of memory: Killed process 77 (etcd) total-vm:1kB"));

        assertThat(findings()).isEmpty();
    }

    @Test
    void other_limits_are_reported_with_their_cure() {
        failsAt(Duration.ofHours(1), "accept tcp [::]:2379: accept4: too many open files");
        assertThat(FindingText.report(List.of(only("limit-reached-earlier"))).text())
                .contains("may open 1,024", "LimitNOFILE");

        failsAt(Duration.ofDays(-8), "accept tcp [::]:2379: accept4: too many open files");
        unitChanged = BOOTED.minus(Duration.ofDays(30));
        assertThat(findings()).isEmpty();
    }

    @Test
    void a_database_that_was_full_will_fill_again_without_compaction() {
        ward.everywhere(Metric.QUOTA, 2L << 30).database(1L << 28, 1L << 28);
        var full = new Past.Point(Scene.AT.minusSeconds(600).getEpochSecond(), true, true, 1, 1, 2L << 30, 2L << 30);
        var past = Past.NONE.withMembers(
                Map.of(Scene.address(1), new Past.Course(List.of(full), List.of(), Optional.empty())));
        Supplier<List<Finding>> detect = () ->
                new RecurringLimitDetector().in(seen().withExam(seen().exam().withPast(past)));

        assertThat(FindingText.report(detect.get()).text())
                .contains("reached its quota", "AUTO_COMPACTION_RETENTION=1h");
        ward.scene.host(1, host -> host.environment.put("ETCD_AUTO_COMPACTION_RETENTION", "1h"));
        assertThat(detect.get()).isEmpty();
    }

    private void failsAt(Duration afterBoot, String... lines) {
        failures.clear();
        Stream.of(lines).forEach(line -> failures.add(LogLine.ofEtcd(BOOTED.plus(afterBoot), line)));
    }

    private HostExam examine(HostExam exam) {
        var unit = ward.scene.state().unit(HOST).orElseThrow();
        var files = Map.of(unit.fragmentPath(), new HostTimes.File(unitChanged, 100));
        var started = BOOTED.plus(Duration.ofHours(1));
        return BrokenHost.withAddresses(exam, "10.0.1.2")
                .withTimeline(new HostTimes(Optional.of(BOOTED), Optional.empty(), files, List.of()))
                .withConnections(List.of())
                .withDisks(List.of(new HostExam.FileSystem(
                        "/data", "/dev/sdb1", 9L << 30, 8L << 30, 0, 0, false, List.of(), 0, Map.of())))
                .withMemory(Optional.of(
                        new HostExam.Memory(4L << 30, 2L << 30, new TreeMap<>(Map.of("MemoryMax", 256L << 20)))))
                .withProcess(Optional.of(new HostExam.EtcdProcess(
                        1001, HostExam.EtcdProcess.State.RUNNING, started, 1 << 26, 40, 1024, Optional.empty(), 0)))
                .withBoot(new BootFacts(failures, mounts, false));
    }

    private ClusterState seen() {
        return ward.examined(2, this::examine).seen();
    }

    private List<Finding> findings() {
        return Findings.detectWithSnapshots(seen()).stream()
                .filter(finding -> finding.isOn(HOST))
                .toList();
    }

    private Finding only(String code) {
        assertThat(findings()).extracting(finding -> finding.code().id()).containsExactly(code);
        return findings().getFirst();
    }
}
