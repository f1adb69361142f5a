package dev.quorate.core.detect.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostTimes;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.PeerConnection;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.detect.Detectors;
import dev.quorate.core.detect.DownMemberDetector;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.ServingMemberDetector;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.detect.bot.BotLoginDetector;
import dev.quorate.core.detect.bot.BotNetworkDetector;
import dev.quorate.core.detect.bot.DamagedSnapshotDetector;
import dev.quorate.core.detect.bot.HostLoginDetector;
import dev.quorate.core.detect.bot.KubernetesAccessDetector;
import dev.quorate.core.detect.bot.OpenRunDetector;
import dev.quorate.core.detect.bot.SlowBotDetector;
import dev.quorate.core.detect.bot.SshRouteDetector;
import dev.quorate.core.detect.certificates.BotCertificateDetector;
import dev.quorate.core.detect.certificates.CaTrustDetector;
import dev.quorate.core.detect.certificates.CertificateExpiryDetector;
import dev.quorate.core.detect.certificates.CertificateMismatchDetector;
import dev.quorate.core.detect.data.DeletedKeysDetector;
import dev.quorate.core.detect.data.QuotaDetector;
import dev.quorate.core.detect.data.QuotaForecastDetector;
import dev.quorate.core.detect.host.ClockSkewDetector;
import dev.quorate.core.detect.host.LowDiskDetector;
import dev.quorate.core.detect.host.ReadyNotificationCause;
import dev.quorate.core.detect.host.UnmountedDiskDetector;
import dev.quorate.core.detect.host.UnreachableHostDetector;
import dev.quorate.core.detect.load.BacklogDetector;
import dev.quorate.core.detect.load.CpuStarvationDetector;
import dev.quorate.core.detect.load.FarLeaderDetector;
import dev.quorate.core.detect.load.FlappingLeaderDetector;
import dev.quorate.core.detect.load.HeavyClientDetector;
import dev.quorate.core.detect.load.MissingMetricsDetector;
import dev.quorate.core.detect.load.OpenFilesDetector;
import dev.quorate.core.detect.load.PacketDropDetector;
import dev.quorate.core.detect.load.SlowDiskDetector;
import dev.quorate.core.detect.load.SlowNetworkDetector;
import dev.quorate.core.detect.loss.DataLossDetector;
import dev.quorate.core.detect.loss.InconsistencyDetector;
import dev.quorate.core.detect.loss.SplitClusterDetector;
import dev.quorate.core.detect.pod.AddedPodsDetector;
import dev.quorate.core.detect.pod.DownPodDetector;
import dev.quorate.core.detect.pod.PodRiskDetector;
import dev.quorate.core.detect.start.RepairLeftoverDetector;
import dev.quorate.core.detect.start.RestartRiskDetector;
import dev.quorate.core.finding.Finding;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// For each detector that can call people or say that data is lost, the harmless situation that is most like its
/// fault.
final class OrdinaryLifeTest {
    /// These give only notes, tell of a run, or need the hosts, which the watch visits only to explain trouble.
    private static final Set<Class<?>> NEVER_CALLING = Set.of(
            FarLeaderDetector.class,
            HostLoginDetector.class,
            DamagedSnapshotDetector.class,
            JsonGatewayDetector.class,
            UnreachableHostDetector.class,
            DownMemberDetector.class,
            AddedPodsDetector.class,
            DownPodDetector.class,
            PodRiskDetector.class,
            ReadyNotificationCause.WhileUpDetector.class,
            UnmountedDiskDetector.class,
            RepairLeftoverDetector.class,
            RestartRiskDetector.class,
            LowDiskDetector.class,
            ClockSkewDetector.class,
            PeerSchemeDetector.class,
            CaTrustDetector.class,
            OpenRunDetector.class);

    private static final String THIRD = Scene.id(3).hex();

    record Situation(String name, Consumer<Ward> happens, List<Class<?>> resembles) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Situation when(String name, Consumer<Ward> happens, Class<?>... resembles) {
        return new Situation(name, happens, List.of(resembles));
    }

    static Stream<Situation> harmless() {
        return Stream.of(
                when(
                        "a member advertises loopback and a load balancer",
                        ward -> ward.scene.member(
                                2,
                                Member.of(
                                        Scene.id(2),
                                        "node2",
                                        List.of(Scene.peer(2)),
                                        List.of(new Url("http", "localhost", 2379), new Url("https", "etcd.test", 443)),
                                        false)),
                        ClientUrlDetector.class),
                when(
                        "one election",
                        ward -> ward.goes(2, Metric.LEADER_CHANGES.word(), 7, 8),
                        FlappingLeaderDetector.class),
                when(
                        "a rolling restart moves the lead again and again",
                        ward -> started(started(started(ward, 1, 300), 2, 150), 3, 2)
                                .goes(1, Metric.LEADER_CHANGES.word(), 4, 6),
                        FlappingLeaderDetector.class),
                when(
                        "a burst of elections is over",
                        ward -> IntStream.range(5, 10)
                                .forEach(term -> ward.logs(
                                        1, 1, "elected leader a at term " + term, Duration.ofSeconds(100 - term))),
                        FlappingLeaderDetector.class),
                when(
                        "an upgrade is half done",
                        ward -> ward.scene
                                .version(3, "3.6.17")
                                .host(3, host -> host.installed = Version.parse("3.6.17")),
                        VersionDetector.class),
                when(
                        "messages were lost in a quick restart",
                        ward -> toThird(started(ward, 3, 5), Metric.SEND_FAILURES, 0, 90),
                        SlowNetworkDetector.class),
                when(
                        "an outage ended between the samples",
                        ward -> toThird(ward.peers(1, 2, 1, 1).peers(1, 3, 0, 1), Metric.SEND_FAILURES, 0, 90),
                        SlowNetworkDetector.class,
                        ServingMemberDetector.class),
                when(
                        "a restarted member has yet to be connected",
                        ward -> started(ward, 3, 4)
                                .peers(1, 2, 1, 1)
                                .peers(1, 3, 0, 0)
                                .logs(
                                        1,
                                        1,
                                        "health check for peer " + THIRD + " could not connect: connection refused",
                                        Duration.ofSeconds(1)),
                        ServingMemberDetector.class),
                when(
                        "a link breaks for a moment",
                        ward -> ward.peers(1, 2, 1, 1).peers(1, 3, 1, 0),
                        ServingMemberDetector.class),
                when(
                        "buffers were full until an outage ended",
                        ward -> ward.logs(1, 50, "since sending buffer is full " + THIRD)
                                .logs(1, 1, "peer became active " + THIRD),
                        SlowNetworkDetector.class),
                when(
                        "streams broke some minutes ago",
                        ward -> ward.logs(1, 12, "lost TCP streaming connection " + THIRD, Duration.ofMinutes(2)),
                        SlowNetworkDetector.class),
                when(
                        "an outage has left a high average round trip",
                        ward -> ward.roundTrips(1, 3, 1, 8),
                        SlowNetworkDetector.class),
                when(
                        "the kernel retransmits after an outage",
                        ward -> ward.examined(
                                1,
                                exam -> exam.withTimeline(HostTimes.UNKNOWN)
                                        .withConnections(List.of(
                                                new PeerConnection(
                                                        "10.0.1.3", 1500, 45, 64_512, 5, Duration.ofSeconds(9)),
                                                new PeerConnection("10.0.1.3", 1500, 0, 0, 0, Duration.ZERO)))),
                        PacketDropDetector.class),
                when(
                        "a defragmentation runs",
                        ward -> ward.has(2, Metric.DEFRAGMENTING, 1)
                                .has(2, Metric.COMMITTED, 9000)
                                .scene
                                .silent(2, EndpointView.Silence.TIMEOUT, "late"),
                        BacklogDetector.class,
                        BotNetworkDetector.class),
                when(
                        "a defragmentation stalled the disk, and is over",
                        ward -> ward.logs(2, 4, "slow fdatasync", Duration.ofMinutes(2)),
                        SlowDiskDetector.class),
                when(
                        "a few heartbeats are late",
                        ward -> ward.goes(1, Metric.LATE_HEARTBEATS.word(), 500, 504),
                        CpuStarvationDetector.class),
                when(
                        "clients reconnect and catch up",
                        ward -> ward.goes(1, Metric.SLOW_WATCHERS.word(), 900, 0)
                                .has(1, Metric.MOST_FILES, 1024)
                                .has(1, Metric.OPEN_FILES, 700),
                        HeavyClientDetector.class,
                        OpenFilesDetector.class),
                when(
                        "a compaction has freed most of a large file",
                        ward -> ward.database(1500L << 20, 100L << 20),
                        QuotaDetector.class),
                when(
                        "a member was removed",
                        ward -> ward.withoutSsh().withoutMetrics(3).scene.gone(3),
                        MissingMembersDetector.class,
                        EvenVotersDetector.class),
                when("five have shrunk to three", ward -> ward.scene.gone(4).gone(5), MissingMembersDetector.class),
                when(
                        "a new voter is starting",
                        ward -> ward.scene.with(4, "", false).withoutHost(4),
                        UnstartedMemberDetector.class),
                when(
                        "a learner was promoted",
                        ward -> ward.scene.with(4, "node4", false).withoutHost(4),
                        LearnerDetector.class),
                when(
                        "a member was replaced on another host",
                        ward -> ward.withoutSsh()
                                .withoutMetrics(3)
                                .scene
                                .gone(3)
                                .with(4, "node3", false)
                                .withoutHost(4),
                        LeftoverMemberDetector.class,
                        PeerUrlDetector.class,
                        SplitClusterDetector.class),
                when(
                        "an upgraded member has published its name before the others know it",
                        ward -> ward.scene
                                .version(1, "3.5.36")
                                .version(2, "3.5.36")
                                .version(3, "3.6.17")
                                .reading(
                                        3,
                                        new EndpointView.Current(
                                                41,
                                                Scene.of(2)
                                                        .with(3, "renamed", false)
                                                        .clear()
                                                        .members(),
                                                List.of())),
                        MemberListDetector.class),
                when(
                        "members are read between two writes",
                        ward -> ward.scene.endpoint(
                                3,
                                _ -> new Ward()
                                        .scene
                                        .revision(44)
                                        .state()
                                        .endpoints()
                                        .getLast()),
                        InconsistencyDetector.class,
                        DataLossDetector.class),
                when("a member serves no metrics", ward -> ward.withoutMetrics(2), MissingMetricsDetector.class),
                when(
                        "certificates are being renewed in time",
                        ward -> ward.bot("good", "both-cas")
                                .allShow("good", false)
                                .shows(2, "expiring", false)
                                .withoutSsh()
                                .scene
                                .secure(),
                        CertificateExpiryDetector.class,
                        CertificateMismatchDetector.class,
                        BotCertificateDetector.class),
                when(
                        "leases have ended since a snapshot",
                        ward -> ward.everywhere(Metric.KEYS, 30)
                                .everywhere(Metric.REVISION, 41)
                                .scene
                                .snapshot(Snapshot.of(Scene.AT, "/before.db", 1, "ab".repeat(32), 30)
                                        .withProvenance(Provenance.by(Provenance.Maker.SCHEDULE)
                                                .provenBy(new Proof(
                                                        Proof.Kind.READ,
                                                        Scene.AT,
                                                        "",
                                                        OptionalLong.of(5000),
                                                        OptionalLong.of(30),
                                                        OptionalLong.of(30))))),
                        DeletedKeysDetector.class));
    }

    /// The same for situations that need more than a ward, or in which only other detectors may speak.
    private static Map<Class<?>, ClusterState> others() {
        var restarting =
                new Ward().withoutSsh().silent(2, EndpointView.Silence.REFUSED).seen();
        var large = new Ward().database(1500L << 20, 1500L << 20).seen();
        var oneImport = IntStream.range(0, 10)
                .mapToObj(minute -> new Past.Point(
                        Scene.AT.getEpochSecond() - 60L * (10 - minute),
                        true,
                        true,
                        1,
                        1,
                        minute < 5 ? 1 : 1500L << 20,
                        1))
                .toList();
        var throttled = new HostView.Unreached(
                Scene.address(2),
                new Evidence(Scene.AT, "Kubernetes", Duration.ZERO),
                HostView.Obstacle.KUBERNETES_API,
                "it has too many requests",
                "Try again.");
        return Map.of(
                KubernetesAccessDetector.class,
                new Ward().seen().replaceHost(throttled),
                SshRouteDetector.class,
                restarting,
                BotLoginDetector.class,
                restarting,
                SlowBotDetector.class,
                large.withExam(large.exam().withLostLately(Duration.ofSeconds(20))),
                DataLossDetector.class,
                restarting.withBefore(Optional.of(new Sighting(Scene.CLUSTER, 41, 51, Scene.AT.minusSeconds(10)))),
                QuotaForecastDetector.class,
                large.withExam(large.exam()
                        .withPast(Past.NONE.withMembers(
                                Map.of(Scene.address(1), new Past.Course(oneImport, oneImport, Optional.empty()))))));
    }

    @ParameterizedTest
    @MethodSource("harmless")
    void it_is_no_warning(Situation situation) {
        var ward = new Ward();
        situation.happens().accept(ward);

        assertThat(Findings.detect(ward.seen()))
                .filteredOn(Finding::matters)
                .extracting(Finding::summary)
                .isEmpty();
    }

    @Test
    void a_restart_a_busy_bot_and_one_import_are_not_taken_for_more() {
        var others = others();
        for (var detector : Detectors.all()) {
            Optional.ofNullable(others.get(detector.getClass()))
                    .ifPresent(seen -> assertThat(detector.in(seen)).noneMatch(Finding::matters));
        }
    }

    @Test
    void every_detector_that_can_call_people_has_a_look_alike() {
        var known = new HashSet<>(NEVER_CALLING);
        known.addAll(others().keySet());
        harmless().forEach(situation -> known.addAll(situation.resembles()));

        assertThat(Detectors.all()).allMatch(detector -> known.contains(detector.getClass()));
    }

    private static Ward started(Ward ward, int number, int secondsAgo) {
        return ward.has(number, Metric.STARTED, Scene.AT.getEpochSecond() - secondsAgo);
    }

    private static Ward toThird(Ward ward, Metric metric, long from, long to) {
        return ward.goes(1, metric.word() + "{To=\"" + THIRD + "\"}", from, to);
    }
}
