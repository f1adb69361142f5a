package dev.quorate.core.detect.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartVerdict;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The gate's three questions, each for a start of 10.0.1.1.
class StartGateTest {
    private static final String STATIC_LIST = "node1=http://10.0.1.1:2380,node2=http://10.0.1.2:2380";
    private static final Version OLD = new Version(3, 5, 36);
    private static final Version NEW = new Version(3, 6, 17);

    private static Consumer<SceneHost> stoppedAt(long revision) {
        return host -> {
            host.activeState = "inactive";
            host.subState = "dead";
            host.mainPid = 0;
            host.holds(revision, revision + 10, Shared.YES);
        };
    }

    /// etcd runs without a quorum, on a log that it has just bootstrapped.
    private static void runsEmpty(SceneHost host) {
        host.database = Optional.of(DatabaseEnd.of(1, 3));
    }

    private static void restartsWithoutData(SceneHost host) {
        host.crashLoops();
        host.wiped();
        host.environment.put("ETCD_INITIAL_CLUSTER", STATIC_LIST);
    }

    private static void isOff(SceneHost host) {
        host.isUnreached(HostView.Obstacle.TIMEOUT, "no answer", "Bring it up.");
    }

    private static Scene withoutQuorum(Consumer<SceneHost> second, Consumer<SceneHost> third) {
        return Scene.of(3)
                .silent(1)
                .silent(2)
                .silent(3)
                .host(1, stoppedAt(41))
                .host(2, second)
                .host(3, third);
    }

    private static Scene besideQuorum() {
        return Scene.of(3).leads(2).silent(1).host(1, stoppedAt(41));
    }

    private static Scene lastOnTheOldVersion() {
        return besideQuorum()
                .version(2, NEW.toString())
                .version(3, NEW.toString())
                .host(1, host -> {
                    host.installed = Optional.of(NEW);
                    host.database = host.database.map(stored -> stored.withClusterVersion(Version.parse("3.5.0")));
                });
    }

    private static Scene withSmallQuota() {
        return besideQuorum().host(1, host -> {
            host.database = host.database.map(stored -> stored.withBytes(20 << 20));
            host.environment.put("ETCD_QUOTA_BACKEND_BYTES", "10000000");
        });
    }

    private static StartVerdict verdict(Scene scene) {
        return verdict(scene.state());
    }

    private static StartVerdict verdict(ClusterState seen) {
        return StartGate.judge(StartRequest.toRejoin(Scene.address(1), seen), seen);
    }

    private static String refusal(Scene scene) {
        var verdict = verdict(scene);
        assertThat(verdict).isInstanceOf(StartVerdict.Unsafe.class);
        var unsafe = (StartVerdict.Unsafe) verdict;
        return unsafe.why() + " " + unsafe.instead();
    }

    @Test
    void only_a_full_member_that_runs_is_a_reason_to_warn_of_nospace() {
        Consumer<SceneHost> full =
                host -> host.database = Optional.of(DatabaseEnd.of(41, 51).withBytes(2L << 30));
        var running = withoutQuorum(full, stoppedAt(41)).state();
        var stopped = withoutQuorum(stoppedAt(41).andThen(full), _ -> {}).state();
        var start = StartRequest.toRejoin(Scene.address(1), running);

        assertThat(StartGate.warnOfFullMember(start, running).orElseThrow())
                .startsWith("The database on 10.0.1.2 has reached its quota of 2.0 GiB.");
        assertThat(StartGate.warnOfFullMember(start, stopped)).isEmpty();
    }

    @Test
    void a_stale_member_does_not_start_beside_an_empty_one() {
        assertThat(refusal(withoutQuorum(StartGateTest::runsEmpty, stoppedAt(91))))
                .endsWith("Ask `diagnose`.");
    }

    @Test
    void the_endpoints_of_former_members_do_not_raise_the_majority() {
        var voters = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new StoredMembers.One(
                        Scene.id(number), false, Scene.peer(number).toString()))
                .toList();
        var scene = Scene.of(5);
        IntStream.rangeClosed(1, 5).forEach(number -> scene.silent(number).host(number, stoppedAt(41)));
        var seen = scene.host(2, StartGateTest::restartsWithoutData)
                .host(
                        3,
                        stoppedAt(91)
                                .andThen(host -> host.database =
                                        host.database.map(stored -> stored.withMembersAndLearners(voters))))
                .state();

        assertThat(StartGate.judge(StartRequest.toRejoin(Scene.address(1), Scene.CLUSTER, 5), seen))
                .isInstanceOf(StartVerdict.Unsafe.class);
    }

    @Test
    void a_member_that_systemd_restarts_on_an_empty_disk_counts_as_a_vote() {
        assertThat(refusal(withoutQuorum(StartGateTest::restartsWithoutData, stoppedAt(91))))
                .contains("10.0.1.2 has no data", "`diagnose`");
    }

    @Test
    void an_empty_voter_and_a_host_out_of_sight_may_have_been_the_majority() {
        assertThat(refusal(withoutQuorum(StartGateTest::restartsWithoutData, StartGateTest::isOff)))
                .startsWith("10.0.1.2 would vote with empty data, and 10.0.1.3 may have the newest data.");
    }

    @Test
    void a_masked_unit_whose_data_cannot_be_seen_is_out_of_sight() {
        var masked = withoutQuorum(StartGateTest::restartsWithoutData, host -> {
            host.fenced();
            host.dataKnown = false;
        });
        assertThat(refusal(masked)).contains("10.0.1.3 may have the newest data");
    }

    @Test
    void a_stale_member_starts_while_no_voter_has_lost_data() {
        assertThat(verdict(withoutQuorum(stoppedAt(91), stoppedAt(91)))).isEqualTo(new StartVerdict.Safe());
        assertThat(verdict(withoutQuorum(host -> host.database = Optional.of(DatabaseEnd.of(91, 101)), stoppedAt(91))))
                .isEqualTo(new StartVerdict.Safe());
        assertThat(verdict(besideQuorum())).isEqualTo(new StartVerdict.Safe());
    }

    @Test
    void a_missing_fact_is_unknown() {
        assertThat(verdict(besideQuorum().host(1, host -> host.end = Optional.empty())))
                .isInstanceOf(StartVerdict.Unknown.class);
        assertThat(verdict(besideQuorum().host(1, StartGateTest::isOff))).isInstanceOf(StartVerdict.Unknown.class);
        assertThat(verdict(besideQuorum().host(1, SceneHost::fenced))).isInstanceOf(StartVerdict.Unknown.class);
        assertThat(verdict(withoutQuorum(_ -> {}, stoppedAt(41)))).isInstanceOf(StartVerdict.Unknown.class);
    }

    @Test
    void a_quota_below_the_database_would_stop_all_writes() {
        assertThat(refusal(withSmallQuota())).contains("the database is 20 MiB", "ETCD_QUOTA_BACKEND_BYTES=41943040");
    }

    @Test
    void the_quota_advice_says_where_to_set_it() {
        var inTwoFiles = withSmallQuota().host(1, host -> host.environmentFiles.add("/etc/default/etcd"));
        assertThat(refusal(inTwoFiles))
                .contains("`grep -ns -e ETCD_QUOTA_BACKEND_BYTES /", " /etc/default/etcd` shows where");

        var unset =
                besideQuorum().host(1, host -> host.database = host.database.map(stored -> stored.withBytes(2L << 30)));
        assertThat(refusal(unset))
                .contains(
                        "the database has filled its quota of 2.0 GiB",
                        "On 10.0.1.1, 10.0.1.2 and 10.0.1.3, raise",
                        "`Environment=ETCD_QUOTA_BACKEND_BYTES=4294967296`");
    }

    @Test
    void a_refusal_says_how_many_writes_a_member_lacks() {
        assertThat(refusal(withoutQuorum(StartGateTest::restartsWithoutData, stoppedAt(91))))
                .startsWith("10.0.1.1 lacks about 50 writes that 10.0.1.3 has. 10.0.1.2 has no data.");
    }

    @Test
    void a_full_member_starts_while_the_alarm_is_raised_anyway() {
        assertThat(verdict(withSmallQuota().alarm(Scene.id(2), Alarm.Kind.NOSPACE)))
                .isEqualTo(new StartVerdict.Safe());
    }

    @Test
    void without_a_quorum_the_furthest_copy_tells_whether_the_alarm_is_still_raised() {
        Consumer<SceneHost> isFull = host -> host.database = host.database.map(
                stored -> stored.withBytes(3L << 30).withAlarms(List.of(new Alarm(Scene.id(1), Alarm.Kind.NOSPACE))));

        assertThat(refusal(withoutQuorum(stoppedAt(91), stoppedAt(91)).host(1, isFull)))
                .contains("would stop all writes");
        assertThat(verdict(withoutQuorum(stoppedAt(91).andThen(isFull), stoppedAt(41))
                        .host(1, isFull)))
                .isEqualTo(new StartVerdict.Safe());
    }

    @Test
    void a_forgotten_force_new_cluster_is_refused() {
        assertThat(refusal(besideQuorum().host(1, host -> host.environment.put("ETCD_FORCE_NEW_CLUSTER", "true"))))
                .contains("would remove all other members");
    }

    @Test
    void a_flag_that_the_installed_etcd_has_dropped_is_refused() {
        var scene =
                lastOnTheOldVersion().host(1, host -> host.arguments = List.of("/usr/bin/etcd", "--enable-v2=true"));
        assertThat(refusal(scene)).contains("no longer has the flag --enable-v2");
    }

    @Test
    void the_start_of_the_last_old_member_ends_the_upgrade() {
        assertThat(verdict(lastOnTheOldVersion()))
                .isEqualTo(new StartVerdict.Final(Scene.address(1), new Version(3, 5, 0), NEW));
    }

    @Test
    void an_upgrade_stays_open_while_another_member_runs_the_old_version_or_is_stopped() {
        assertThat(verdict(lastOnTheOldVersion().version(3, OLD.toString()))).isEqualTo(new StartVerdict.Safe());
        assertThat(verdict(lastOnTheOldVersion().host(1, host -> host.installed = Optional.of(OLD))))
                .isEqualTo(new StartVerdict.Safe());
        var stopped = lastOnTheOldVersion()
                .silent(3)
                .host(3, stoppedAt(41))
                .host(3, host -> host.installed = Optional.of(NEW));
        assertThat(verdict(stopped)).isEqualTo(new StartVerdict.Safe());
    }

    @Test
    void a_version_that_cannot_be_seen_may_end_the_upgrade() {
        assertThat(verdict(lastOnTheOldVersion().silent(3).host(3, StartGateTest::isOff)))
                .isInstanceOf(StartVerdict.Final.class);
        assertThat(verdict(lastOnTheOldVersion().host(1, host -> host.installed = Optional.empty())))
                .isInstanceOf(StartVerdict.Final.class);
    }

    @Test
    void an_etcd_that_is_older_than_its_data_does_not_start() {
        assertThat(refusal(lastOnTheOldVersion().host(1, host -> host.installed = Version.parse("3.4.23"))))
                .endsWith("Install etcd 3.5 on 10.0.1.1.");
    }

    @Test
    void a_host_out_of_sight_may_run_an_empty_member() {
        var hidden =
                withoutQuorum(stoppedAt(91), StartGateTest::isOff).silent(3, EndpointView.Silence.TIMEOUT, "no answer");
        assertThat(refusal(hidden)).contains("first. Ask `start member 10.0.1.2`");
        assertThat(verdict(hidden.host(2, stoppedAt(41)))).isEqualTo(new StartVerdict.Safe());
        assertThat(verdict(hidden.state().withBefore(Optional.of(new Sighting(Scene.CLUSTER, 91, 101, Scene.AT)))))
                .isInstanceOf(StartVerdict.Unsafe.class);
    }

    @Test
    void a_quota_that_a_script_may_set_is_taken_from_the_other_members() {
        var large =
                besideQuorum().host(1, host -> host.database = host.database.map(stored -> stored.withBytes(3L << 30)));
        assertThat(refusal(large)).contains("the quota in its settings is only 2.0 GiB");
        large.host(1, host -> host.arguments = List.of("/opt/run-etcd"));
        assertThat(refusal(large))
                .contains(
                        "I cannot read the quota",
                        "Another member has only 2.0 GiB",
                        "take it out of any wrapper script");
        assertThat(verdict(large.host(2, quota("8000000000")).host(3, quota("8000000000"))))
                .isEqualTo(new StartVerdict.Safe());
    }

    @Test
    void an_unknown_quota_bars_only_a_database_beyond_the_default_and_only_until_the_unit_shows_it() {
        var scene = besideQuorum();
        List.of(1, 2, 3).forEach(number -> scene.host(number, host -> host.arguments = List.of("/opt/run-etcd")));
        assertThat(verdict(scene)).isEqualTo(new StartVerdict.Safe());
        scene.host(1, host -> host.database = host.database.map(stored -> stored.withBytes(3L << 30)));
        assertThat(refusal(scene)).contains("etcd's default is only 2.0 GiB");
        assertThat(refusal(scene.host(1, quota("8G")))).contains("set `ETCD_QUOTA_BACKEND_BYTES=6442450944`");
        assertThat(verdict(scene.host(1, quota("8000000000")))).isEqualTo(new StartVerdict.Safe());
    }

    @Test
    void a_quota_below_that_of_the_others_needs_room_for_a_request() {
        var tight = quota(String.valueOf(21 << 20));
        var scene = withSmallQuota().host(1, tight);
        assertThat(refusal(scene)).contains("is only 21 MiB");
        assertThat(verdict(scene.host(2, tight).host(3, tight))).isEqualTo(new StartVerdict.Safe());
    }

    @Test
    void data_that_is_younger_and_has_less_may_be_of_a_second_history() {
        var old = stoppedAt(90)
                .andThen(host -> host.times = Optional.of(
                        new DataTimes(Scene.AT.minusSeconds(600), Optional.of(Scene.AT.minusSeconds(9000)))));
        var scene = withoutQuorum(old, old)
                .host(
                        1,
                        host -> host.times =
                                Optional.of(new DataTimes(Scene.AT, Optional.of(Scene.AT.minusSeconds(60)))));

        assertThat(refusal(scene)).contains("10.0.1.1 may have started empty and accepted other writes");
    }

    /// The data of 10.0.1.1 is a copy at revision 41 and index 51, and lists so many members.
    private static Scene withCopy(Scene scene, int listed) {
        var members = IntStream.rangeClosed(1, listed)
                .mapToObj(number -> new StoredMembers.One(
                        Scene.id(number), false, Scene.peer(number).toString()))
                .toList();
        return scene.silent(1).host(1, stoppedAt(41)).host(1, host -> {
            host.database = host.database.map(stored -> stored.withMembersAndLearners(members));
            host.times = Optional.of(new DataTimes(Scene.AT.minusSeconds(60), Optional.of(Scene.AT)));
        });
    }

    private static ClusterState seenAt(long revision, long index, Scene scene) {
        return scene.state().withBefore(Optional.of(new Sighting(Scene.CLUSTER, revision, index, Scene.AT)));
    }

    @Test
    void the_copy_of_the_only_member_starts_only_with_every_write_that_is_known() {
        var lone = withCopy(Scene.of(1), 1);
        var newerSnapshot = Snapshot.of(Scene.AT, "/snapshots/a.db", 1, "0a".repeat(32), 42);
        var newerBeside = AsideCopy.of(Scene.address(1), "/var/lib/etcd2/member.old", 42);

        assertThat(verdict(seenAt(41, 51, lone))).isEqualTo(new StartVerdict.Safe());
        assertThat(List.of(
                        lone.state(),
                        lone.state().withBefore(Optional.of(new Sighting(new ClusterId(7), 2, 2, Scene.AT))),
                        seenAt(42, 51, lone),
                        seenAt(41, 52, lone),
                        seenAt(41, 51, lone).withAside(List.of(newerBeside)),
                        seenAt(41, 51, withCopy(Scene.of(1), 1).snapshot(newerSnapshot))))
                .allSatisfy(StartGateTest::assertIsRefusedAsCopy);
    }

    @Test
    void the_copy_of_one_member_among_several_never_starts() {
        assertThat(List.of(
                        withCopy(Scene.of(3).leads(2), 3),
                        withCopy(withoutQuorum(stoppedAt(41), stoppedAt(41)), 3),
                        withCopy(Scene.of(1), 2),
                        // These copies are from before the cluster grew.
                        withCopy(Scene.of(2).silent(2).host(2, StartGateTest::isOff), 1),
                        withCopy(Scene.of(2).unconfigured(2).host(2, StartGateTest::isOff), 1),
                        withCopy(Scene.of(2).unconfigured(2).host(2, stoppedAt(41)), 1)))
                .allSatisfy(scene -> assertIsRefusedAsCopy(seenAt(41, 51, scene)));
    }

    private static void assertIsRefusedAsCopy(ClusterState seen) {
        assertThat(verdict(seen))
                .isInstanceOfSatisfying(
                        StartVerdict.Unsafe.class,
                        unsafe -> assertThat(unsafe.why()).contains("is a copy"));
    }

    private static Consumer<SceneHost> quota(String value) {
        return host -> host.environment.put("ETCD_QUOTA_BACKEND_BYTES", value);
    }
}
