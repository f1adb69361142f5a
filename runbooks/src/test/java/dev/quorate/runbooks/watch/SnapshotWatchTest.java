package dev.quorate.runbooks.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.Person;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.MemberAgreement;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Planner;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.IncidentRecord;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.ClusterStatus;
import dev.quorate.core.watch.IncidentRecorder;
import dev.quorate.core.watch.PagingTargets;
import dev.quorate.core.watch.QuietPeriods;
import dev.quorate.core.watch.Watch;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.core.watch.polling.ExpectedDisruption;
import dev.quorate.core.watch.polling.WatchEnvironment;
import dev.quorate.core.watch.polling.WatchStore;
import dev.quorate.runbooks.stage.PortInterceptor;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("slow")
final class SnapshotWatchTest {
    private static final ClusterName PROD = new ClusterName("prod");

    private final SettableClock clock = new SettableClock(TestBot.START);
    private final SimulatedCluster cluster = new SimulatedCluster(PROD, 3, clock);
    private final PortInterceptor hosts = new PortInterceptor(cluster);
    private final List<Notice.Incident> told = new CopyOnWriteArrayList<>();
    private volatile SnapshotScheduleState schedule = SnapshotScheduleState.UNKNOWN;
    private Watch watch = watch(Map.of(PROD, Set.of("oncall")));

    @AfterEach
    void close() {
        watch.close();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "RESTORE_TEST")
    void a_fault_is_told_at_the_next_look_once_and_calls_nobody(SnapshotScheduleState.Fault fault)
            throws InterruptedException {
        looks(5);
        assertThat(told).isEmpty();
        fails(fault);
        looks(1);
        assertThat(told).hasSize(1);
        looks(100);
        assertThat(told).singleElement().satisfies(one -> {
            assertThat(one.text()).contains("the disk is full");
            assertThat(one.calls()).isEmpty();
        });
        assertThat(hosts.visits()).isZero();

        schedule = SnapshotScheduleState.UNKNOWN;
        looks(2);
        assertThat(told.getLast().text()).startsWith("Resolved.");
        assertThat(begun()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "REPLAY_TEST")
    void a_fault_of_the_change_log_is_told_once_and_calls_nobody(ChangeLogState.Fault fault)
            throws InterruptedException {
        looks(5);
        schedule = SnapshotScheduleState.UNKNOWN.withChangeLog(new ChangeLogState(
                true, List.of(), List.of(), Map.of(fault, "the disk is full"), List.of(), Optional.empty()));
        looks(100);

        assertThat(told).singleElement().satisfies(one -> {
            assertThat(one.text()).contains("change log of prod", "the disk is full");
            assertThat(one.calls()).isEmpty();
        });
        assertThat(view().state()).isEqualTo(ClusterStatus.State.HEALTHY);
    }

    @Test
    void nothing_is_called_resolved_while_another_notice_is_open() throws InterruptedException {
        cluster.kill(2);
        fails(SnapshotScheduleState.Fault.COPY);
        looks(6);
        schedule = SnapshotScheduleState.UNKNOWN;
        looks(3);

        assertThat(told)
                .extracting(Notice.Incident::text)
                .anyMatch(text -> text.startsWith("This problem is over, but another is still open."))
                .noneMatch(text -> text.contains("Resolved"));
        cluster.revive(2);
        looks(5);
        assertThat(told.getLast().text()).startsWith("Resolved.");
    }

    @Test
    void a_member_that_is_down_hides_no_failing_copy() throws InterruptedException {
        cluster.kill(2);
        looks(5);
        fails(SnapshotScheduleState.Fault.COPY);
        looks(1);

        assertThat(begun()).hasSize(2);
        assertThat(begun().getLast().text()).contains("I cannot copy snapshots of prod");
        assertThat(codes()).contains("snapshot-not-copied");
    }

    @Test
    void a_lost_quorum_explains_a_missed_snapshot_until_the_schedule_has_had_time() throws InterruptedException {
        List.of(1, 2).forEach(cluster::kill);
        looks(5);
        fails(SnapshotScheduleState.Fault.LATE);
        looks(5);
        List.of(1, 2).forEach(cluster::revive);
        looks(30);
        assertThat(told).noneMatch(one -> one.text().contains("was missed"));

        looks(35);
        assertThat(begun().getLast().text()).contains("was missed");
    }

    @Test
    void members_that_differ_call_people_once() throws InterruptedException {
        looks(5);
        compared(true);
        looks(5);
        compared(true);
        looks(5);
        assertThat(told).singleElement().satisfies(one -> {
            assertThat(one.text()).contains("10.0.1.2 differed");
            assertThat(one.calls()).containsExactly("alice");
            assertThat(one.report().buttons()).startsWith("diagnose").hasSize(2);
        });

        compared(false);
        looks(2);
        assertThat(told.getLast().text()).startsWith("Resolved.");
    }

    @Test
    void a_cluster_that_is_not_watched_still_has_its_findings_and_copies_on_the_board() throws InterruptedException {
        watch.close();
        watch = watch(Map.of());
        compared(false);
        fails(SnapshotScheduleState.Fault.LATE);
        looks(5);

        assertThat(told).isEmpty();
        assertThat(codes()).contains("snapshot-late");
        assertThat(view().state()).isEqualTo(ClusterStatus.State.HEALTHY);
        assertThat(SnapshotCatalog.of(view().seen().orElseThrow()).all()).hasSize(1);
    }

    private void compared(boolean differs) {
        var status = ((EndpointView.Answered) cluster.observe(Scene.client(2), Duration.ofSeconds(1))).status();
        var agreement =
                differs ? new MemberAgreement(2, 3, List.of(status.memberId())) : new MemberAgreement(3, 3, List.of());
        var snapshot = Snapshot.of(clock.now(), "a.db", 1, "", 1)
                .withProvenance(Provenance.OF_A_PLAN.from(status.clusterId()).withAgreement(agreement));
        schedule = SnapshotScheduleState.UNKNOWN.withOffSite(
                Optional.of(new SnapshotScheduleState.OffSiteListing("/mnt", clock.now(), List.of(snapshot))));
    }

    private void fails(SnapshotScheduleState.Fault fault) {
        schedule = SnapshotScheduleState.UNKNOWN
                .withOffSite(schedule.offSite())
                .withFaults(Map.of(fault, "the disk is full"));
    }

    private ClusterStatus view() {
        return watch.clusters().getFirst();
    }

    private List<String> codes() {
        return view().findings().stream().map(finding -> finding.code().id()).toList();
    }

    private List<Notice.Incident> begun() {
        return told.stream()
                .filter(one -> one.stage() == Notice.Incident.Stage.BEGUN)
                .toList();
    }

    private void looks(int count) throws InterruptedException {
        for (var look = 0; look < count; look++) {
            clock.advance(WatchSettings.DEFAULT_INTERVAL);
            watch.runOneRound();
        }
    }

    private Watch watch(Map<ClusterName, Set<String>> onCall) {
        var watchStore = new WatchStore(new MemoryAuditRecord().toStore().outbox());
        var people =
                new MemoryPeople(Map.of(People.Account.ofId("unix", "alice"), new Person("alice", Set.of("oncall"))));
        return new Watch(
                List.of(new ReadOnlyCluster(cluster.inventory(List.of("console:ops")), cluster, hosts)),
                WatchSettings.of(onCall, true, WatchSettings.DEFAULT_INTERVAL),
                new WatchEnvironment(
                        seen -> seen,
                        _ -> schedule,
                        _ -> List.of(),
                        _ -> List.of(),
                        _ -> ExpectedDisruption.NONE,
                        _ -> Planner.NONE,
                        (_, incident) -> told.add(incident),
                        watchStore,
                        people,
                        clock),
                new QuietPeriods(watchStore, clock),
                new IncidentRecorder(IncidentRecord.NONE, _ -> List.of(), clock),
                PagingTargets.OFF);
    }
}
