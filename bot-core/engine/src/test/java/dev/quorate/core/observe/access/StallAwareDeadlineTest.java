package dev.quorate.core.observe.access;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.finding.Report;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.observe.StarvedMachine;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.planning.RepairPreflight;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.EtcdPort;
import dev.quorate.core.port.ForwardingEtcd;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.question.HealthQuestion;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/// What a bot says that is short of CPU, and how long it waits.
final class StallAwareDeadlineTest {
    private static final Duration FOR_EVER = Duration.ofHours(1);

    private final SimulatedCluster cluster =
            new SimulatedCluster(new ClusterName("prod"), 3, new SettableClock(Instant.parse("2026-11-22T02:11:40Z")));
    private final StarvedMachine machine = new StarvedMachine(cluster);
    private final ReadOnlyCluster clusterPorts = new ReadOnlyCluster(
            cluster.inventory(List.of()),
            new StallAwareEtcdPort(machine, machine),
            new StallAwareHostPort(machine, machine));
    private final Url first = clusterPorts.inventory().endpoints().getFirst();

    @Test
    void a_cluster_that_answers_after_a_longer_wait_is_healthy_without_a_note() throws Exception {
        machine.holdsUp(ofSeconds(12), 1, 2, 3);

        var report = health();

        assertThat(report.verdict()).isEqualTo(Report.Verdict.HEALTHY);
        assertThat(codes(report)).isEmpty();
        assertThat(report.text()).startsWith("prod is healthy").doesNotContain("short of CPU");
    }

    @Test
    void a_timeout_gets_the_note_only_if_the_stall_was_during_that_look() throws Exception {
        cluster.freeze(3);
        var withoutLogin =
                new ReadOnlyCluster(clusterPorts.inventory(), clusterPorts.etcd(), new WithoutLogin(machine));
        machine.holdsUp(ofSeconds(12), 1, 2, 3);

        assertThat(health(withoutLogin).text())
                .containsOnlyOnce("stalled for 12 s of the last minute. That may be why 10.0.1.3 did not answer");

        machine.holdsUp(Duration.ZERO, 1, 2, 3);
        machine.holdsUp(ofSeconds(12));

        assertThat(codes(health(withoutLogin))).doesNotContain("bot-slow");
    }

    @Test
    void a_machine_with_cpu_to_spare_waits_no_longer_and_gets_no_note() throws Exception {
        machine.holdsUp(ofMillis(900), 1, 2, 3);
        cluster.freeze(3);

        assertThat(codes(health())).noneMatch(code -> code.startsWith("bot-"));
        assertThat(machine.deadlines(3)).containsExactly(ofSeconds(2), ofSeconds(2));
    }

    @Test
    void the_second_deadline_is_in_proportion_to_the_time_lost() {
        machine.holdsUp(ofMillis(1200), 1);
        cluster.freeze(1);

        assertThat(silence(clusterPorts.etcd().observe(first, ofSeconds(2)))).isEqualTo(EndpointView.Silence.TIMEOUT);
        assertThat(machine.deadlines(1)).containsExactly(ofSeconds(2), ofSeconds(5));
    }

    @Test
    void a_timeout_counts_once_the_bot_has_had_the_whole_deadline_for_itself() {
        machine.holdsUp(ofSeconds(5), 1);
        cluster.freeze(1);

        assertThat(silence(clusterPorts.etcd().observe(first, ofSeconds(2)))).isEqualTo(EndpointView.Silence.TIMEOUT);
        assertThat(machine.deadlines(1)).containsExactly(ofSeconds(2), ofSeconds(8));
    }

    @Test
    void diagnostics_that_the_bot_was_too_slow_for_are_read_again() {
        var host = (HostView.Reached) cluster.observe(first.address(), Optional.empty(), FOR_EVER);
        machine.holdsUp(ofSeconds(5), 1);

        assertThat(clusterPorts.hosts().readDiagnostics(host, ofSeconds(3)))
                .hasValueSatisfying(exam -> assertThat(exam.unread()).isEmpty());
    }

    @Test
    void a_pods_log_that_the_bot_was_too_slow_for_is_read_again() {
        var pod = (HostView.Reached) cluster.observe(first.address(), Optional.empty(), FOR_EVER);
        machine.holdsUp(ofSeconds(5), 1);

        assertThat(new StallAwareHostPort(new OnlyLogs(machine), machine).readDiagnostics(pod, ofSeconds(3)))
                .hasValueSatisfying(exam -> assertThat(exam.unread()).isEmpty());
    }

    @Test
    void the_wait_ends_at_the_limit() {
        machine.holdsUp(FOR_EVER, 1);

        assertThat(silence(clusterPorts.etcd().poll(first, ofSeconds(5)))).isEqualTo(EndpointView.Silence.BOT_LATE);
        assertThat(machine.deadlines(1)).containsExactly(ofSeconds(5), ofSeconds(20), ofSeconds(20));
    }

    @Test
    void a_failure_that_comes_well_before_the_deadline_is_an_answer() {
        machine.holdsUp(ofMillis(1500), 1);
        var etcd = new StallAwareEtcdPort(new WrongCertificate(machine), machine);

        assertThat(silence(etcd.observe(first, ofSeconds(2)))).isEqualTo(EndpointView.Silence.TLS);
        assertThat(machine.deadlines(1)).containsExactly(ofSeconds(2), ofSeconds(8));
    }

    @Test
    void a_bot_that_is_too_slow_for_all_members_blames_only_itself() throws Exception {
        machine.holdsUp(FOR_EVER, 1, 2, 3);

        var report = health();

        assertThat(codes(report)).containsExactly("bot-too-slow");
        assertThat(report.verdict()).isNotEqualTo(Report.Verdict.HEALTHY);
        assertThat(report.text())
                .startsWith("I cannot see prod.")
                .contains("I waited for a CPU during 42 s of 42 s")
                .doesNotContain("DOWN", "power");
        assertThat(machine.deadlines(1)).containsExactly(ofSeconds(2), ofSeconds(8), ofSeconds(32));
    }

    @Test
    void a_member_that_the_bot_is_too_slow_for_is_unknown_beside_a_quorum() throws Exception {
        machine.holdsUp(FOR_EVER, 3);

        var report = health();

        assertThat(codes(report)).containsExactly("bot-too-slow");
        assertThat(report.text()).contains("?     10.0.1.3").doesNotContain("DOWN", "power", "remove member");
    }

    @Test
    void a_host_that_is_off_is_reported_on_a_slow_machine() throws Exception {
        machine.holdsUp(ofSeconds(12), 1, 2, 3);
        cluster.unreachable(3);
        cluster.freeze(3);

        var report = health();

        assertThat(codes(report)).containsExactly("host-unreachable", "bot-slow");
        assertThat(report.text()).contains("10.0.1.3 cannot be reached");
    }

    @Test
    void a_member_that_refuses_is_reported_although_the_bot_is_too_slow_for_the_others() throws Exception {
        machine.holdsUp(FOR_EVER, 1, 2);
        cluster.kill(3);

        var report = health();

        assertThat(report.findings())
                .filteredOn(finding -> finding.isOn(StarvedMachine.address(3)))
                .singleElement()
                .matches(finding -> finding.matters() && !finding.code().id().startsWith("bot-"));
        assertThat(report.text()).contains("DOWN  10.0.1.3").doesNotContain("recover cluster", "power");
    }

    @Test
    void a_fire_drill_takes_no_unknown_member_for_dead() throws Exception {
        machine.holdsUp(FOR_EVER, 3);
        var preflight = new RepairPreflight(List.of(), Disk.UNLIMITED);

        assertThat(preflight.check(
                        clusterPorts, new Observer(machine).observe(clusterPorts, Purpose.DECISION), Optional.empty()))
                .isEqualTo(new RepairPreflight.BotTooSlow());
    }

    private Report health() throws InterruptedException {
        return health(clusterPorts);
    }

    private Report health(ReadOnlyCluster ports) throws InterruptedException {
        var health = new HealthQuestion();
        return health.answer(
                Optional.empty(),
                new Observer(machine)
                        .observe(ports, new Purpose.ForAnswer(List.of(), UnaryOperator.identity()), health.details()),
                Planner.NONE);
    }

    private static List<String> codes(Report report) {
        return report.findings().stream()
                .map(finding -> finding.code().id())
                .filter(code -> code.startsWith("bot-") || code.startsWith("host-") || code.contains("down"))
                .toList();
    }

    private static EndpointView.Silence silence(EndpointView view) {
        return ((EndpointView.Silent) view).kind();
    }

    private record WithoutLogin(HostPort hosts) implements ForwardingHosts {
        @Override
        public HostView observe(Address host, Optional<HostFocus> focus, Duration deadline) {
            var evidence = hosts.observe(host, focus, deadline).evidence();
            return new HostView.Unreached(host, evidence, HostView.Obstacle.TIMEOUT, "no answer", "Look.");
        }
    }

    /// A pod has no other diagnostics than its log, so a late read lacks only that part.
    private record OnlyLogs(HostPort hosts) implements ForwardingHosts {
        @Override
        public Optional<HostExam> readDiagnostics(HostView.Reached host, Duration deadline) {
            return hosts.readDiagnostics(host, deadline)
                    .map(exam -> exam.isUnread() ? exam.withUnread(Set.of(HostExam.Part.LOG)) : exam);
        }
    }

    private record WrongCertificate(EtcdPort etcd) implements ForwardingEtcd {
        @Override
        public EndpointView observe(Url endpoint, Duration deadline) {
            var evidence = etcd.observe(endpoint, deadline).evidence();
            return EndpointView.Silent.of(endpoint, evidence, EndpointView.Silence.TLS, "it has expired");
        }
    }
}
