package dev.quorate.core.detect.reboot;

import static dev.quorate.core.detect.reboot.RebootCode.ALREADY_DOWN;
import static dev.quorate.core.detect.reboot.RebootCode.CANNOT_SEE;
import static dev.quorate.core.detect.reboot.RebootCode.DATA_IN_MEMORY;
import static dev.quorate.core.detect.reboot.RebootCode.HOST_NOT_INSPECTED;
import static dev.quorate.core.detect.reboot.RebootCode.HOST_NOT_READY;
import static dev.quorate.core.detect.reboot.RebootCode.LEARNER;
import static dev.quorate.core.detect.reboot.RebootCode.LOSES_QUORUM;
import static dev.quorate.core.detect.reboot.RebootCode.NOT_ENABLED;
import static dev.quorate.core.detect.reboot.RebootCode.SEPARATE_DISK;
import static dev.quorate.core.detect.reboot.RebootCode.SHARED_HOST;
import static dev.quorate.core.detect.reboot.RebootCode.START_CHECKED;
import static dev.quorate.core.detect.reboot.RebootCode.START_UNCHECKED;
import static dev.quorate.core.detect.reboot.RebootCode.UNSAFE_START;
import static dev.quorate.core.detect.reboot.RebootCode.WOULD_NOT_START;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.DependentUnits;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.hosts.StartTrial;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.detect.Ward;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The facts that the simulated cluster lacks, each beside a harmless case that looks like it. The host is 10.0.1.2.
final class RebootGateTest {
    private static final StartTrial PASSED = new StartTrial(List.of(), List.of());

    private static final HostExam.FileSystem ROOT =
            new HostExam.FileSystem("/", "/dev/sda1", 1L << 34, 1L << 33, 0, 0, false, List.of(), 0, Map.of());

    private static Ward ward() {
        return new Ward()
                .examined(2, exam -> exam.withNextStart(Optional.of(PASSED)).withDisks(List.of(ROOT)));
    }

    private static Ward wardWith(Consumer<SceneHost> change) {
        var ward = ward();
        ward.scene.host(2, change);
        return ward;
    }

    private static RebootVerdict judge(Ward ward) {
        return RebootGate.judge(Scene.address(2), ward.seen());
    }

    private static List<RebootCode> objections(Ward ward) {
        var verdict = judge(ward);
        return verdict.reasons().stream()
                .filter(verdict::isBlockedBy)
                .map(RebootReason::code)
                .toList();
    }

    @Test
    void a_voter_that_is_healthy_and_far_behind_does_not_count() {
        var ward = ward().has(3, Metric.COMMITTED, 9_000).has(3, Metric.APPLIED, 8_900);
        assertThat(objections(ward)).isEmpty();
        assertThat(objections(ward.has(3, Metric.APPLIED, 51))).containsExactly(LOSES_QUORUM);
    }

    @Test
    void a_voter_counts_once_it_has_stayed_up_for_some_seconds() {
        var now = Scene.AT.getEpochSecond();
        assertThat(objections(ward().has(3, Metric.STARTED, now - 2))).containsExactly(LOSES_QUORUM);
        assertThat(objections(ward().has(3, Metric.STARTED, now - 6))).isEmpty();
    }

    @Test
    void a_member_that_serves_only_its_old_connections_is_not_relied_on() {
        var rejected = new Contact.Failed(Contact.Failed.Cause.REFUSED);
        assertThat(objections(ward().port(3, new Contact.Plain()))).isEmpty();
        assertThat(objections(ward().port(3, rejected))).containsExactly(LOSES_QUORUM);
        assertThat(objections(ward().port(2, rejected))).containsExactly(RebootCode.NOT_SERVING);
    }

    @Test
    void two_members_on_one_address_go_down_together() {
        var ward = ward();
        var peer = new Url("http", "10.0.1.2", 12380);
        ward.scene.member(3, Member.of(Scene.id(3), "node3", List.of(peer), List.of(Scene.client(3)), false));
        assertThat(objections(ward)).startsWith(SHARED_HOST);
    }

    @Test
    void two_addresses_of_one_machine_go_down_together_and_two_clones_do_not() {
        var second = new SceneHost(2);
        var ward = ward();
        ward.scene.host(3, host -> {
            host.machineId = second.machineId;
            host.hostName = second.hostName;
        });
        assertThat(objections(ward)).isEmpty();
        ward.scene.host(3, host -> host.bootId = second.bootId);
        assertThat(objections(ward)).startsWith(SHARED_HOST);
    }

    @Test
    void a_learner_costs_no_vote_and_gives_none() {
        var ward = ward();
        ward.scene.learner(2);
        assertThat(objections(ward)).isEmpty();
        assertThat(judge(ward).has(LEARNER)).isTrue();
        assertThat(RebootGate.judge(Scene.address(3), ward.seen()).has(RebootCode.TOO_FEW_VOTERS))
                .isTrue();
    }

    @Test
    void a_bot_that_cannot_connect_does_not_say_that_the_quorum_is_lost() {
        var ward = ward().withoutSsh();
        List.of(1, 2, 3).forEach(number -> ward.silent(number, EndpointView.Silence.TIMEOUT));
        assertThat(objections(ward)).containsExactly(CANNOT_SEE);
        assertThat(objections(ward().silent(1, EndpointView.Silence.DENIED))).containsExactly(CANNOT_SEE);
    }

    @ParameterizedTest
    @CsvSource({"enabled,", "disabled, NOT_ENABLED", "enabled-runtime, NOT_ENABLED", "static, START_UNCHECKED"})
    void a_boot_must_start_the_unit(String enablement, String objection) {
        assertThat(objections(wardWith(host -> host.enablement = enablement)))
                .map(RebootCode::name)
                .isEqualTo(Stream.ofNullable(objection).toList());
    }

    @Test
    void an_enabled_unit_that_requires_etcd_starts_it_at_boot() {
        var seen = wardWith(host -> host.enablement = "disabled").seen();
        var view = (HostView.Reached) seen.host(Scene.address(2)).orElseThrow();
        var old = view.facts();
        for (var enabled : List.of(true, false)) {
            var patroni = new DependentUnits.Unit(
                    "patroni.service", DependentUnits.Kind.DAEMON, DependentUnits.State.RUNNING, enabled, false, true);
            var facts = old.withDependents(new DependentUnits(List.of(patroni), true));
            var verdict = RebootGate.judge(
                    view.address(), seen.replaceHost(new HostView.Reached(view.address(), view.evidence(), facts)));
            assertThat(verdict.isYes()).isEqualTo(enabled);
            assertThat(verdict.has(NOT_ENABLED)).isEqualTo(!enabled);
        }
    }

    @Test
    void a_running_etcd_that_is_masked_or_locked_would_not_start() {
        assertThat(objections(wardWith(host -> host.loadState = "masked"))).containsExactly(WOULD_NOT_START);
        assertThat(objections(wardWith(host -> host.addDropIn(StartLock.path(host.unit), "0b".repeat(32)))))
                .containsExactly(WOULD_NOT_START);
    }

    @Test
    void a_key_that_does_not_match_is_an_objection_and_one_that_was_not_tried_is_a_missing_fact() {
        var lack = new StartTrial.Lack(StartTrial.Kind.FILE, "the key belongs to another certificate", "Put it back.");
        assertThat(objections(new Ward()
                        .examined(
                                2,
                                exam -> exam.withDisks(List.of(ROOT))
                                        .withNextStart(Optional.of(new StartTrial(List.of(lack), List.of()))))))
                .containsExactly(WOULD_NOT_START);
        assertThat(objections(new Ward()
                        .examined(
                                2,
                                exam -> exam.withDisks(List.of(ROOT))
                                        .withNextStart(Optional.of(new StartTrial(List.of(), List.of("Too slow.")))))))
                .containsExactly(START_UNCHECKED);
        assertThat(objections(new Ward())).containsExactly(START_UNCHECKED);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void an_expired_certificate_of_any_member_counts_and_one_that_expires_soon_does_not(int number) {
        var ward = Ward.secured()
                .examined(2, exam -> exam.withNextStart(Optional.of(PASSED)).withDisks(List.of(ROOT)));
        assertThat(objections(ward.file(number, HostExam.Role.PEER, "expiring")))
                .isEmpty();
        assertThat(objections(ward.file(number, HostExam.Role.PEER, "expired"))).containsExactly(WOULD_NOT_START);
    }

    @Test
    void a_member_is_not_rebooted_while_it_is_defragmented() {
        assertThat(objections(ward().has(2, Metric.DEFRAGMENTING, 1))).containsExactly(HOST_NOT_READY);
    }

    @Test
    void data_in_memory_is_an_objection_and_a_mount_that_was_not_read_is_no_yes() {
        assertThat(objections(onDisk("/var/lib/etcd2", "tmpfs"))).containsExactly(DATA_IN_MEMORY);
        assertThat(objections(onDisk("/var/lib/etcd2", "tmpfs[/etcd]"))).containsExactly(DATA_IN_MEMORY);
        assertThat(objections(onDisk("/var/lib/etcd2", "/dev/sdb1"))).containsExactly(SEPARATE_DISK);
        assertThat(objections(new Ward().examined(2, exam -> exam.withNextStart(Optional.of(PASSED)))))
                .containsExactly(START_UNCHECKED);
        assertThat(judge(onDisk("/", "/dev/sda1")).has(SEPARATE_DISK)).isFalse();
    }

    private static Ward onDisk(String mountPoint, String device) {
        var disk = new HostExam.FileSystem(mountPoint, device, 1L << 34, 1L << 33, 0, 0, false, List.of(), 0, Map.of());
        return new Ward()
                .examined(2, exam -> exam.withNextStart(Optional.of(PASSED)).withDisks(List.of(disk)));
    }

    @Test
    void without_a_login_nothing_is_claimed_and_accepting_that_excuses_no_objection() {
        var verdict = judge(ward().withoutSsh());
        assertThat(objections(ward().withoutSsh())).containsExactly(HOST_NOT_INSPECTED);
        assertThat(verdict.has(START_CHECKED)).isFalse();
        assertThat(verdict.allowingUnchecked().isYes()).isTrue();
        assertThat(judge(ward().withoutSsh().silent(3, EndpointView.Silence.REFUSED))
                        .allowingUnchecked()
                        .isYes())
                .isFalse();
    }

    @Test
    void a_silent_member_is_already_down_only_if_its_host_is_silent_too() {
        var off = wardWith(host -> host.isUnreached(HostView.Obstacle.TIMEOUT, "", ""))
                .silent(2, EndpointView.Silence.TIMEOUT);
        assertThat(objections(off)).isEmpty();
        assertThat(judge(off).has(ALREADY_DOWN)).isTrue();
        var closed = wardWith(host -> host.isUnreached(HostView.Obstacle.LOGIN, "", ""))
                .silent(2, EndpointView.Silence.TIMEOUT);
        assertThat(objections(closed)).containsExactly(HOST_NOT_INSPECTED);
    }

    @Test
    void a_member_that_runs_and_lets_no_new_client_in_is_an_objection() {
        var verdict = judge(ward().silent(2, EndpointView.Silence.TLS));
        assertThat(verdict.has(RebootCode.NOT_SERVING)).isTrue();
        assertThat(verdict.allowingUnchecked().isYes()).isFalse();
    }

    @Test
    void a_stopped_member_without_its_data_may_be_rebooted_only_if_it_stays_down() {
        var ward = wardWith(host -> {
                    host.activeState = "inactive";
                    host.mainPid = 0;
                    host.wal = Optional.empty();
                })
                .silent(2, EndpointView.Silence.REFUSED);
        assertThat(objections(ward)).containsExactly(UNSAFE_START);
        ward.scene.host(2, host -> host.enablement = "disabled");
        assertThat(judge(ward).reasons()).contains(new RebootReason.AlreadyDown(true));
        assertThat(objections(ward)).isEmpty();
    }

    @Test
    void a_mask_that_ends_with_the_boot_keeps_nothing_down() {
        var ward = wardWith(SceneHost::fenced).silent(2, EndpointView.Silence.REFUSED);
        assertThat(judge(ward).isYes()).isFalse();
        ward.scene.host(2, host -> {
            host.enablement = "masked";
            host.fragmentPath = "/etc/systemd/system/etcd2.service";
        });
        assertThat(judge(ward).isYes()).isTrue();
    }
}
