package dev.quorate.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StartLock;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Each check on scenes where it holds, where it does not yet, and where waiting will not help ("never").
class CheckTest {
    private static final Check DOWN_WITH_MORE =
            new RecoveryCheck.DownWithMore(Scene.id(1), Scene.address(1), List.of(Scene.address(2), Scene.address(3)));
    private static final MemberId TWO = Scene.id(2);
    private static final Url PEER = Scene.peer(2);
    private static final Address HOST = Scene.address(2);
    private static final String UNIT = "etcd2.service";
    private static final String DATA = "/var/lib/etcd2";
    private static final String FILE = "/run/systemd/system/etcd2.service.d/zz-quorate-1.conf";

    private static Arguments unread(CertificateCheck check) {
        return row("certificates unread", check, Scene.of(3), "not", "cannot read the certificates");
    }

    private static Arguments row(String name, Check check, Scene scene, String verdict, String words) {
        return Arguments.of(name, check, scene, verdict, words);
    }

    private static Scene dead() {
        return Scene.of(3).silent(2);
    }

    private static Scene lost() {
        return Scene.of(3).silent(1).silent(2).silent(3);
    }

    /// The first member answers, cannot read from a quorum, and reports this member list.
    private static Scene alone(List<Member> list) {
        return Scene.of(2).silent(2).reading(1, new EndpointView.NotCurrent("no quorum", list));
    }

    private static Scene host(Consumer<SceneHost> bend) {
        return Scene.of(3).host(2, bend);
    }

    private static Snapshot snapshot(String at) {
        return Snapshot.of(Instant.parse(at), "snapshots/a.db", 20_512, "5a".repeat(32), 41);
    }

    private static Scene applied(long applied) {
        return Scene.of(3)
                .learner(2)
                .status(2, was -> was.withAppliedIndex(applied).withRevision(0).withV2(V2Store.OFF));
    }

    private static Check withoutMore() {
        return new DataCheck.DownWithoutMore(TWO, Scene.address(2));
    }

    /// Both are held down, and of the first the second number is known.
    private static Scene both(long own, long other) {
        return Scene.of(2)
                .silent(1)
                .silent(2)
                .host(2, host -> host.holds(own, own, Shared.UNKNOWN))
                .host(1, host -> host.holds(other, other, Shared.UNKNOWN));
    }

    private static Scene data(long revision) {
        return dead().host(2, host -> host.holds(revision, 20, Shared.YES));
    }

    static Stream<Arguments> cluster() {
        var all = new ClusterCheck.AllHealthy(3, 41);
        return Stream.of(
                row("anything", new Check.Anything(), Scene.of(3), "holds", "checked 3 endpoints"),
                row("anything, blind", new Check.Anything(), lost(), "holds", "checked 3 endpoints"),
                row("still down", new ClusterCheck.StillDown(TWO), dead(), "holds", "is down: connection refused"),
                row("answers again", new ClusterCheck.StillDown(TWO), Scene.of(3), "never", "answers again"),
                row("gone", new ClusterCheck.StillDown(TWO), Scene.of(3).gone(2), "never", "no longer in the cluster"),
                row("no quorum", new ClusterCheck.StillDown(TWO), alone(List.of()), "not", "the cluster has no quorum"),
                row("no connection", new ClusterCheck.StillDown(TWO), lost(), "not", "I cannot connect to any member"),
                row("holds nothing more", withoutMore(), data(1), "holds", "the cluster has all its data"),
                row("has newer data", withoutMore(), data(298), "never", "10.0.1.2 has revision 298 (last written"),
                row("not read", withoutMore(), dead(), "not", "I cannot read the revision"),
                row("up again", withoutMore(), Scene.of(3), "never", "answers again"),
                row("another leads", new ClusterCheck.LedByAnother(TWO), Scene.of(3), "holds", "the leader is 10.0.1."),
                row(
                        "leads itself",
                        new ClusterCheck.LedByAnother(TWO),
                        Scene.of(3).leads(2),
                        "not",
                        "the leader is"),
                row("leads", new ClusterCheck.Leads(TWO), Scene.of(3).leads(2), "holds", "the leader is 10.0.1."),
                row(
                        "another leads",
                        new ClusterCheck.LedByAnother(TWO),
                        Scene.of(3),
                        "holds",
                        "the leader is 10.0.1.1"),
                row(
                        "leads still",
                        new ClusterCheck.LedByAnother(TWO),
                        Scene.of(3).leads(2),
                        "not",
                        "the leader is 10.0.1.2"),
                row("follows", new ClusterCheck.Leads(TWO), Scene.of(3), "not", "the leader is 10.0.1.1"),
                row(
                        "absent",
                        new ClusterCheck.Absent(TWO),
                        Scene.of(3).gone(2),
                        "holds",
                        "is removed, and the cluster now has 2 members"),
                row("listed though dead", new ClusterCheck.Absent(TWO), dead(), "not", "10.0.1.2 is still a member"),
                row(
                        "absence is not seen through a lost quorum",
                        new ClusterCheck.Absent(TWO),
                        lost(),
                        "not",
                        "cannot connect"),
                row(
                        "joined as learner",
                        new ClusterCheck.Joined(PEER, true),
                        Scene.of(3).learner(2),
                        "holds",
                        "as a learner"),
                row("joined as voter", new ClusterCheck.Joined(PEER, false), Scene.of(3), "holds", "as a voter"),
                row("a voter is no learner", new ClusterCheck.Joined(PEER, true), Scene.of(3), "not", "no learner at"),
                row(
                        "not joined",
                        new ClusterCheck.Joined(PEER, true),
                        Scene.of(3).gone(2),
                        "not",
                        "no learner at"),
                row("listed where all can read", new ClusterCheck.Listed(PEER), Scene.of(3), "holds", "as a voter"),
                row("not listed", new ClusterCheck.Listed(PEER), Scene.of(3).gone(2), "not", "no voter at " + PEER),
                row(
                        "listed by the one whose quorum the add has taken",
                        new ClusterCheck.Listed(PEER),
                        alone(Scene.of(2).clear().members()),
                        "holds",
                        Scene.client(1) + " lists a voter at " + PEER),
                row(
                        "not listed by one without a quorum",
                        new ClusterCheck.Listed(PEER),
                        alone(List.of()),
                        "not",
                        "no member list has " + PEER),
                row(
                        "nobody there",
                        new ClusterCheck.NobodyAt(PEER),
                        Scene.of(3).gone(2),
                        "holds",
                        "no member has the peer URL"),
                row("somebody there", new ClusterCheck.NobodyAt(PEER), dead(), "not", "member " + TWO + " already has"),
                row("answers", new ClusterCheck.Answers(HOST, UNIT, PEER), Scene.of(3), "holds", "etcd 3.4.23"),
                row(
                        "silent",
                        new ClusterCheck.Answers(HOST, UNIT, PEER),
                        dead().host(2, SceneHost::crashLoops),
                        "not",
                        "does not answer yet; etcd2.service is activating (auto-restart), restarted 12 times"),
                row(
                        "nobody to answer",
                        new ClusterCheck.Answers(HOST, UNIT, PEER),
                        Scene.of(3).gone(2),
                        "never",
                        "no member"),
                row(
                        "a stranger answers",
                        new ClusterCheck.Answers(HOST, UNIT, PEER),
                        Scene.of(3)
                                .status(
                                        2,
                                        was -> new EndpointView.Status(
                                                was.clusterId(),
                                                Scene.id(66),
                                                was.version(),
                                                was.leader(),
                                                was.term(),
                                                1,
                                                1,
                                                1,
                                                1,
                                                false,
                                                0,
                                                V2Store.OFF)),
                        "never",
                        "answers with the member id " + Scene.id(66)),
                row("caught up", new ClusterCheck.CaughtUp(PEER, 10), applied(42), "holds", "9 log entries behind"),
                row("behind", new ClusterCheck.CaughtUp(PEER, 10), applied(41), "not", "10 log entries behind"),
                row(
                        "ahead of the leader's answer",
                        new ClusterCheck.CaughtUp(PEER, 10),
                        applied(99),
                        "holds",
                        "has caught up"),
                row(
                        "learner silent",
                        new ClusterCheck.CaughtUp(PEER, 10),
                        applied(50).silent(2),
                        "not",
                        "does not answer"),
                row(
                        "leader silent",
                        new ClusterCheck.CaughtUp(PEER, 10),
                        applied(50).silent(1),
                        "not",
                        "does not answer"),
                row(
                        "alone",
                        new ClusterCheck.StandsAlone(Scene.id(1)),
                        Scene.of(1),
                        "holds",
                        "10.0.1.1 is the only member"),
                row(
                        "may serve",
                        new RecoveryCheck.MayServe(Scene.id(1), Scene.address(1)),
                        Scene.of(1),
                        "holds",
                        "answers"),
                row(
                        "never came up",
                        new RecoveryCheck.MayServe(Scene.id(1), Scene.address(1)),
                        Scene.of(1).silent(1).host(1, SceneHost::crashLoops),
                        "not",
                        "does not answer yet"),
                row(
                        "locked out",
                        new RecoveryCheck.ServesOrDenies(List.of(Scene.address(1), Scene.address(2))),
                        Scene.of(3).silent(2, EndpointView.Silence.DENIED, "wrong password"),
                        "holds",
                        "is up"),
                row(
                        "down, not locked",
                        new RecoveryCheck.ServesOrDenies(List.of(Scene.address(2))),
                        Scene.of(3).silent(2),
                        "not",
                        "does not serve"),
                row("the only copy", DOWN_WITH_MORE, outvoted(1), "holds", "has revision 298"),
                row("no longer the only copy", DOWN_WITH_MORE, outvoted(700), "never", "no longer shows"),
                row("back again", DOWN_WITH_MORE, Scene.of(3), "never", "answers again"),
                row(
                        "started as before",
                        new RecoveryCheck.StartedWith(HostCheck.Computed.asIs(
                                Scene.address(1),
                                Scene.of(1).state().unit(Scene.address(1)).orElseThrow())),
                        Scene.of(1),
                        "holds",
                        "usual settings"),
                row(
                        "an old alarm",
                        new RecoveryCheck.NoOldAlarm(1L << 40),
                        Scene.of(1).alarm(TWO, Alarm.Kind.NOSPACE),
                        "not",
                        "NOSPACE alarm is raised"),
                row(
                        "a full database",
                        new RecoveryCheck.NoOldAlarm(1),
                        Scene.of(1).alarm(TWO, Alarm.Kind.NOSPACE),
                        "holds",
                        "NOSPACE stays"),
                row(
                        "full and corrupt",
                        new RecoveryCheck.NoOldAlarm(1),
                        Scene.of(1).alarm(TWO, Alarm.Kind.CORRUPT),
                        "not",
                        "CORRUPT alarm is raised"),
                row("jumped", new RecoveryCheck.Reached(9), Scene.of(3).revision(9), "holds", "revision 9"),
                row(
                        "not jumped",
                        new RecoveryCheck.Reached(9),
                        Scene.of(3).revision(8),
                        "never",
                        "expected at least 9"),
                row(
                        "back and full",
                        new RecoveryCheck.AllBack(3),
                        Scene.of(3).alarm(TWO, Alarm.Kind.NOSPACE),
                        "holds",
                        "3 of 3 members up"),
                row(
                        "back and corrupt",
                        new RecoveryCheck.AllBack(3),
                        Scene.of(3).alarm(TWO, Alarm.Kind.CORRUPT),
                        "not",
                        "alarm is raised"),
                row("not alone", new ClusterCheck.StandsAlone(Scene.id(1)), Scene.of(2), "not", "2 of 2 members up"),
                row(
                        "alone with a learner that etcd has kept",
                        new ClusterCheck.StandsAlone(Scene.id(1)),
                        Scene.of(1).learner(2),
                        "not",
                        "`etcdctl member remove " + TWO + "`, then say `retry`"),
                row(
                        "alone and writing",
                        new DataCheck.WritesAlone(Scene.id(1)),
                        Scene.of(1),
                        "holds",
                        "a test write succeeded"),
                row(
                        "alone and reading only",
                        new DataCheck.WritesAlone(Scene.id(1)),
                        Scene.of(1).reading(1, EndpointView.NotCurrent.of("it accepts no writes yet")),
                        "not",
                        "it accepts no writes yet"),
                row(
                        "another one lags",
                        new DataCheck.NotOverruled(Scene.address(2), List.of(Scene.address(1))),
                        both(298, 10),
                        "holds",
                        "would overwrite"),
                row(
                        "another one has less and a later term",
                        new DataCheck.NotOverruled(Scene.address(2), List.of(Scene.address(1))),
                        both(298, 10).host(1, host -> host.end = Optional.of(new LogEnd(9, 10, 10, 9, false))),
                        "never",
                        "10.0.1.1 has less data than 10.0.1.2 but a later Raft term"),
                row(
                        "all of a log is committed",
                        new DataCheck.LogCommitted(Scene.address(1)),
                        both(298, 10),
                        "holds",
                        "index 10"),
                row(
                        "the end of a log is not",
                        new DataCheck.LogCommitted(Scene.address(1)),
                        both(298, 10).host(1, host -> host.end = Optional.of(new LogEnd(2, 10, 8, 2, false))),
                        "not",
                        "committed only up to 8"),
                row(
                        "joiners will get all data",
                        new RecoveryCheck.Reproducible(Scene.address(1)),
                        both(298, 10)
                                .host(1, host -> host.database = host.database.map(end -> end.withReproducible(true))),
                        "holds",
                        "index 10"),
                row(
                        "a former learner votes",
                        new RecoveryCheck.SelfPromoted(Scene.id(1), Scene.address(1)),
                        both(298, 10),
                        "holds",
                        "index 10"),
                row(
                        "a learner does not",
                        new RecoveryCheck.SelfPromoted(Scene.id(1), Scene.address(1)),
                        both(298, 10)
                                .host(
                                        1,
                                        host -> host.database =
                                                host.database.map(end -> end.withLearners(Set.of(Scene.id(1))))),
                        "not",
                        "as a voter"),
                row(
                        "only another side has more",
                        new RecoveryCheck.FurthestOfSide(
                                Scene.address(1),
                                List.of(List.of(Scene.address(1)), List.of(Scene.address(2))),
                                Optional.empty()),
                        both(298, 10),
                        "holds",
                        "the same side"),
                row(
                        "its own side has more",
                        new RecoveryCheck.FurthestOfSide(
                                Scene.address(1),
                                List.of(List.of(Scene.address(1), Scene.address(2))),
                                Optional.empty()),
                        both(298, 10),
                        "never",
                        "has newer data"),
                row(
                        "joiners may not",
                        new RecoveryCheck.Reproducible(Scene.address(1)),
                        both(298, 10),
                        "never",
                        "changes that are not in its write-ahead log"),
                row(
                        "nobody has more",
                        new DataCheck.HoldsMost(Scene.address(2), List.of(Scene.address(1))),
                        both(298, 297),
                        "holds",
                        "no other host"),
                row(
                        "another one has more",
                        new DataCheck.HoldsMost(Scene.address(2), List.of(Scene.address(1))),
                        both(298, 299),
                        "never",
                        "10.0.1.1 has newer data than 10.0.1.2: revision 299 (Raft index 299) against revision 298"),
                row(
                        "one that cannot be read",
                        new DataCheck.HoldsMost(Scene.address(2), List.of(Scene.address(1))),
                        both(298, 299).host(1, host -> {
                            host.end = Optional.empty();
                            host.database = Optional.empty();
                        }),
                        "not",
                        "I cannot read the revision of the data on 10.0.1.1 right now"),
                row(
                        "a damaged rival",
                        new DataCheck.HoldsMost(Scene.address(2), List.of(Scene.address(1))),
                        both(298, 299).host(1, host -> {
                            host.end = Optional.empty();
                            host.database = Optional.empty();
                            host.damaged = true;
                        }),
                        "unchecked",
                        "damaged data on 10.0.1.1"),
                row("no hashes", new DataCheck.SameData(3), Scene.of(3), "unchecked", "hashes were not compared"),
                row(
                        "nobody to compare with",
                        new DataCheck.SameData(1),
                        Scene.of(1),
                        "unchecked",
                        "nothing to compare"),
                row("too few to compare", new DataCheck.SameData(3), dead(), "not", "2 of 3 members"),
                row(
                        "nobody hashed their data",
                        new DataCheck.OutsideMajority(TWO),
                        dead(),
                        "not",
                        "I see no majority with the same data"),
                row(
                        "a loss is accepted",
                        new DataCheck.LossAccepted(Scene.CLUSTER, Scene.AT),
                        Scene.of(3),
                        "holds",
                        "goes on at revision 41"),
                row(
                        "no cluster to go on with",
                        new DataCheck.LossAccepted(Scene.CLUSTER, Scene.AT),
                        gone(),
                        "not",
                        "cannot connect"),
                row(
                        "a deletion is accepted",
                        new DataCheck.DeletionAccepted(41, 3),
                        Scene.of(3),
                        "holds",
                        "revision 41"),
                row(
                        "the cluster went back meanwhile",
                        new DataCheck.DeletionAccepted(42, 3),
                        Scene.of(3),
                        "never",
                        "at least 42"),
                row("no alarm", new DataCheck.NotCorrupt(), Scene.of(3), "holds", "no CORRUPT alarm"),
                row(
                        "the alarm",
                        new DataCheck.NotCorrupt(),
                        Scene.of(3).alarm(TWO, Alarm.Kind.CORRUPT),
                        "not",
                        "CORRUPT alarm is raised"),
                row("somebody else alone", new ClusterCheck.StandsAlone(TWO), Scene.of(1), "not", "members"),
                row("voters back", new ClusterCheck.HealthyVoters(2), dead(), "holds", "2 of 3 members"),
                row("too few back", new ClusterCheck.HealthyVoters(3), dead(), "not", "2 of 3 members"),
                row("nothing answers", new ClusterCheck.NoneAnswers(), gone(), "holds", "answers at no endpoint"),
                row(
                        "one answers",
                        new ClusterCheck.NoneAnswers(),
                        dead(),
                        "not",
                        "still answers at http://10.0.1.1:2379"),
                row("its peer URL", new ClusterCheck.PeerUrlIs(TWO, PEER), Scene.of(3), "holds", "the peer URL is"),
                row(
                        "another peer URL",
                        new ClusterCheck.PeerUrlIs(TWO, Scene.peer(9)),
                        Scene.of(3),
                        "not",
                        "the member's peer URLs are"),
                row(
                        "nobody's peer URL",
                        new ClusterCheck.PeerUrlIs(Scene.id(9), PEER),
                        Scene.of(3),
                        "never",
                        "no longer in the cluster"),
                row("all healthy", all, Scene.of(3), "holds", "3 of 3 members"),
                row("one down", all, dead(), "not", "2 of 3 members"),
                row("one too many", all, Scene.of(4), "not", "but the members are"),
                row("a learner left", all, Scene.of(3).learner(4), "not", "but the members are"),
                row("an alarm", all, Scene.of(3).alarm(TWO, Alarm.Kind.NOSPACE), "not", "alarm is raised"),
                row("a revision lost", all, Scene.of(3).revision(40), "never", "went back from 41 to 40"),
                row(
                        "young snapshot",
                        new ClusterCheck.SnapshotSince(Scene.AT),
                        Scene.of(3).snapshot(snapshot("2026-11-22T02:11:40Z")),
                        "holds",
                        "20 KiB and revision 41"),
                row(
                        "old snapshot",
                        new ClusterCheck.SnapshotSince(Scene.AT),
                        Scene.of(3).snapshot(snapshot("2026-11-22T02:11:39Z")),
                        "not",
                        "no verified snapshot"),
                row(
                        "no snapshot",
                        new ClusterCheck.SnapshotSince(Scene.AT),
                        Scene.of(3),
                        "not",
                        "no verified snapshot"));
    }

    @ParameterizedTest(name = "{0}: {3}")
    @MethodSource("cluster")
    void a_check_on_the_cluster(String name, Check check, Scene scene, String verdict, String words) {
        assertVerdict(name, check, scene, verdict, words);
    }

    static Stream<Arguments> hosts() {
        var fenced = new HostCheck.Fenced(HOST, UNIT);
        var unmasked = new HostCheck.Unmasked(HOST, UNIT);
        var noData = new HostCheck.NoData(HOST, DATA);
        var aside = new HostCheck.NothingAside(HOST, DATA, "quorate-1");
        var onDisk = new HostCheck.DropInOnDisk(HOST, FILE, "ab".repeat(32));
        var dropInGone = new HostCheck.DropInGone(HOST, FILE);
        return Stream.of(
                row("cleared", new HostCheck.Cleared(HOST, UNIT), host(host -> {}), "holds", "its usual settings"),
                row("not cleared", new HostCheck.Cleared(HOST, UNIT), host(SceneHost::fenced), "not", "is masked"),
                row("fenced", fenced, host(SceneHost::fenced), "holds", "stopped and masked"),
                row("running", fenced, host(host -> {}), "not", "loaded and active (running)"),
                row(
                        "masked, still running",
                        fenced,
                        host(host -> host.loadState = "masked"),
                        "not",
                        "masked and active"),
                row(
                        "between two restarts",
                        fenced,
                        host(host -> {
                            host.loadState = "masked";
                            host.crashLoops();
                        }),
                        "not",
                        "auto-restart"),
                row(
                        "another unit owns etcd",
                        fenced,
                        host(host -> host.unit = "etcd-member.service"),
                        "never",
                        "runs etcd"),
                row(
                        "host unreached",
                        fenced,
                        host(host -> host.isUnreached(HostView.Obstacle.TIMEOUT, "no answer within 5 s", "Wait.")),
                        "not",
                        "no answer within 5 s"),
                row("host not looked at", fenced, Scene.of(3).withoutHost(2), "not", "did not inspect"),
                row(
                        "nobody owns etcd",
                        fenced,
                        host(host -> host.owner = Optional.of(new HostView.Nobody("no unit"))),
                        "not",
                        "no etcd unit"),
                row("unmasked", unmasked, host(host -> {}), "holds", "not masked, and is active"),
                row("masked", unmasked, host(SceneHost::fenced), "not", "is masked"),
                row("no data", noData, host(SceneHost::wiped), "holds", "is empty"),
                row(
                        "only what was set aside",
                        noData,
                        host(host -> {
                            host.wiped();
                            host.entries.add("member.quorate-1");
                        }),
                        "holds",
                        "contains no active member data"),
                row("member there", noData, host(host -> {}), "not", "still contains member"),
                row(
                        "proxy there",
                        noData,
                        host(host -> {
                            host.wiped();
                            host.entries.add("proxy");
                        }),
                        "not",
                        "still contains proxy"),
                row("another directory", noData, host(host -> host.dataPath = "/data"), "never", "directory is /data"),
                row("data unknown", noData, host(host -> host.dataKnown = false), "not", "10.0.1.2"),
                row("nothing aside", aside, host(host -> {}), "holds", "no old data is left to move back"),
                row(
                        "something aside",
                        aside,
                        host(host -> host.entries.add("member.quorate-1")),
                        "not",
                        "still contains"),
                row(
                        "on disk",
                        onDisk,
                        host(host -> host.addDropIn(FILE, "ab".repeat(32))),
                        "holds",
                        "has the planned content"),
                row(
                        "on disk with other bytes",
                        onDisk,
                        host(host -> host.addDropIn(FILE, "cd".repeat(32))),
                        "not",
                        "does not have the planned content"),
                row("not on disk", onDisk, host(host -> {}), "not", "does not have the planned content"),
                row("drop-in gone", dropInGone, host(host -> {}), "holds", "is gone"),
                row("settings of ours on disk", onDisk, host(host -> ours(host)), "holds", "has the planned content"),
                row("settings of ours there", dropInGone, host(host -> ours(host)), "not", "is still there"),
                row(
                        "starts at boot",
                        new HostCheck.Enabled(HOST, UNIT, true),
                        host(host -> {}),
                        "holds",
                        "starts at boot (enabled)"),
                row(
                        "does not start at boot",
                        new HostCheck.Enabled(HOST, UNIT, true),
                        host(host -> host.enablement = "disabled"),
                        "not",
                        "does not start at boot (disabled)"),
                row("serves", new CureCheck.ServesNobody(HOST), host(host -> {}), "never", "serves clients again"),
                row(
                        "all answer",
                        new SpaceCheck.MayBlock(Scene.id(2), 3),
                        Scene.of(3),
                        "holds",
                        "no member is being defragmented"),
                row("not examined", new RestartCheck.ComesBack(HOST, "", 3), Scene.of(3), "not", "could not inspect"),
                row(
                        "as it was",
                        new RestartCheck.Steady(Scene.id(2), "3.5.16"),
                        Scene.of(3),
                        "never",
                        "expects 3.5.16"),
                row("running", new RestartCheck.Resumed(HOST, "etcd2.service"), Scene.of(3), "holds", "is active"),
                row("as large", new SpaceCheck.Shrunk(Scene.id(2), 1), Scene.of(3), "not", "still has"),
                row("unconfirmed", new SpaceCheck.Compacted(Scene.id(2), 41), Scene.of(3), "not", "not confirmed"),
                row("room for keys", new KeyCheck.KeysFitQuota(1000), Scene.of(3), "holds", "has room"),
                row("too many keys", new KeyCheck.KeysFitQuota(1L << 30), Scene.of(3), "never", "need up to 2.0 GiB"),
                row("keys unconfirmed", new KeyCheck.KeysWritten(), Scene.of(3), "not", "may still be missing"),
                row("revert unconfirmed", new KeyCheck.KeysReverted(), Scene.of(3), "not", "may not be changed"),
                row("removal unconfirmed", new KeyCheck.KeysRemoved(), Scene.of(3), "not", "may still be there"),
                row("caught up", new SpaceCheck.Replayed(Scene.peer(2)), Scene.of(3), "holds", "has caught up"),
                row(
                        "small",
                        new SpaceCheck.FitsQuota(Scene.peer(2), 1L << 30),
                        Scene.of(3),
                        "holds",
                        "its quota is 1.0 GiB"),
                row("no quota known", new SpaceCheck.BelowQuota(), Scene.of(3), "holds", "below their quota"),
                row(
                        "raised",
                        new SpaceCheck.Disarmed(),
                        Scene.of(3).alarm(Scene.id(1), Alarm.Kind.NOSPACE),
                        "not",
                        "is raised"),
                row(
                        "raised again",
                        new SpaceCheck.TakesWrites(3),
                        Scene.of(3).alarm(Scene.id(1), Alarm.Kind.NOSPACE),
                        "never",
                        "again"),
                row("mounted", new CureCheck.Mounted(HOST, "/var/lib"), host(host -> {}), "holds", "is mounted"),
                row(
                        "root's",
                        new CureCheck.OwnedBy(HOST, "etcd"),
                        host(host -> host.dataOwner = Optional.of("root")),
                        "not",
                        "belong to root"),
                row(
                        "unread",
                        new CureCheck.SafeToStart(HOST, Scene.CLUSTER, 3),
                        host(host -> {}),
                        "not",
                        "cannot read"),
                row(
                        "wiped",
                        new CureCheck.SafeToStart(HOST, Scene.CLUSTER, 3),
                        host(SceneHost::wiped),
                        "never",
                        "holds no etcd data"),
                row(
                        "stray ahead",
                        new CureCheck.NotAhead(HOST),
                        host(host -> host.holds(90, 99, Shared.NO)),
                        "never",
                        "revision 90"),
                row(
                        "it has started",
                        new CureCheck.NeverJoined(HOST, Scene.id(2), Optional.empty()),
                        Scene.of(3),
                        "not",
                        "unstarted"),
                unread(new CertificateCheck.OldInPlace(HOST, "")),
                unread(new CertificateCheck.NewFiles(HOST, false)),
                unread(new CertificateCheck.NewFilesFit(HOST, "")),
                unread(new CertificateCheck.NewInPlace(HOST, "")),
                unread(new CertificateCheck.ReplacedFit(HOST)),
                unread(new CertificateCheck.Served(HOST, List.of(TlsFiles.Use.PEER))),
                row(
                        "not asked on its host",
                        new CertificateCheck.HealthyOnHosts(List.of(HOST)),
                        Scene.of(3),
                        "not",
                        "not healthy"),
                row(
                        "logs unread",
                        new CertificateCheck.SafeToReconnect(List.of(HOST), Scene.CLUSTER, 3),
                        Scene.of(3).silent(1).silent(2).silent(3),
                        "not",
                        "cannot read the revision"),
                row("no rival", new HostCheck.RivalManifest(HOST, "/a", false), host(host -> {}), "holds", "not there"),
                row(
                        "dependent unit gone",
                        new RestartCheck.DependentsRun(HOST, List.of("patroni.service"), List.of()),
                        Scene.of(3),
                        "not",
                        "patroni.service"),
                row("rival lost", new HostCheck.RivalManifest(HOST, "/a", true), host(host -> {}), "not", "not there"),
                row("not locked", new HostCheck.StartLocked(HOST, UNIT), host(SceneHost::fenced), "not", "is missing"),
                row(
                        "locked",
                        new HostCheck.StartLocked(HOST, UNIT),
                        host(host -> host.dropIns.add(new HostView.DropIn(StartLock.path(UNIT), "0"))),
                        "holds",
                        "no reboot"),
                row("runs", new HostCheck.Runs(HOST, UNIT), host(host -> {}), "holds", "runs as process 1001"),
                row("does not run", new HostCheck.Runs(HOST, UNIT), host(SceneHost::fenced), "not", "inactive"),
                row("entry there", new HostCheck.DataEntry(HOST, DATA, "member"), host(host -> {}), "holds", "member"),
                row(
                        "no such entry",
                        new HostCheck.DataEntry(HOST, DATA, "copy"),
                        host(host -> {}),
                        "not",
                        "does not contain copy"),
                row(
                        "a released plan's copy",
                        new HostCheck.DataEntry(HOST, DATA, "member.x.sha256"),
                        host(host -> host.entries.add("member.x.cksum")),
                        "holds",
                        "member.x on 10.0.1.2 is complete"),
                row(
                        "a copy without checksums",
                        new HostCheck.DataEntry(HOST, DATA, "member.x.cksum"),
                        host(host -> host.entries.add("member.x")),
                        "not",
                        "does not contain"),
                row("its log", holdsLog(2), host(host -> {}), "holds", "has the data of the expected member"),
                row("another's log", holdsLog(3), host(host -> {}), "not", "has the data of member " + TWO),
                row("no log", holdsLog(2), host(SceneHost::wiped), "not", "has no write-ahead log"),
                row("drop-in there", dropInGone, host(host -> host.addDropIn(FILE, "00")), "not", "is still there"));
    }

    private static void ours(SceneHost host) {
        host.settingsFiles.add(new HostView.DropIn(FILE, "ab".repeat(32)));
    }

    private static HostCheck.HoldsLog holdsLog(int number) {
        return new HostCheck.HoldsLog(HOST, DATA, new WalIdentity(Scene.id(number), Scene.CLUSTER));
    }

    private static Scene gone() {
        return Scene.of(2).silent(1).silent(2);
    }

    @ParameterizedTest(name = "{0}: {3}")
    @MethodSource("hosts")
    void a_check_on_a_host(String name, Check check, Scene scene, String verdict, String words) {
        assertVerdict(name, check, scene, verdict, words);
    }

    private static HostCheck.Computed computed() {
        var environment = new TreeMap<>(Map.of(
                "ETCD_NAME", "node2",
                "ETCD_DATA_DIR", DATA,
                "ETCD_DISCOVERY", "http://10.0.1.254:7379/v2/keys/discovery/lab"));
        return new HostCheck.Computed(
                HOST,
                UNIT,
                environment,
                List.of("/usr/bin/etcd2"),
                List.of("/etc/systemd/system/etcd2.service.d/20-cloudinit.conf"),
                new TreeMap<>());
    }

    static Stream<Arguments> settings() {
        var computed = computed();
        var restarts = new HostCheck.RestartsFromLog(HOST, PEER, Scene.CLUSTER, computed);
        return Stream.of(
                row("as planned", computed, host(host -> {}), "holds", "has the planned settings"),
                row(
                        "a variable more",
                        computed,
                        host(host -> host.environment.put("ETCD_DEBUG", "1")),
                        "not",
                        "ETCD_DEBUG differs"),
                row(
                        "a variable less",
                        computed,
                        host(host -> host.environment.remove("ETCD_NAME")),
                        "not",
                        "ETCD_NAME differs"),
                row(
                        "another argument",
                        computed,
                        host(host -> host.arguments = List.of("/bin/sh")),
                        "not",
                        "ExecStart differs"),
                row("a drop-in more", computed, host(host -> host.addDropIn(FILE, "00")), "not", " is unexpected"),
                row("not read yet", computed, host(host -> host.needsReload = true), "not", "needs a daemon-reload"),
                row("masked", computed, host(SceneHost::fenced), "not", "is masked"),
                row("restarts from its log", restarts, host(host -> {}), "holds", "will rejoin"),
                row("no log yet", restarts, host(SceneHost::wiped), "not", "has no write-ahead log yet"),
                row(
                        "the log of another",
                        restarts,
                        host(host -> host.wal = Optional.of(new WalIdentity(Scene.id(9), Scene.CLUSTER))),
                        "never",
                        "has the data of member"),
                row("settings differ", restarts, host(host -> host.environment.clear()), "not", "not as planned"),
                row("not a member", restarts, Scene.of(3).gone(2), "never", "no member has the peer URL"));
    }

    @ParameterizedTest(name = "{0}: {3}")
    @MethodSource("settings")
    void a_check_of_what_the_next_start_would_do(String name, Check check, Scene scene, String verdict, String words) {
        assertVerdict(name, check, scene, verdict, words);
    }

    static Stream<Arguments> pods() {
        var covered = new DataCheck.Covered(HOST);
        return Stream.concat(
                Stream.concat(PodCheckRows.all(), PodCheckRows.ofRebuild()),
                Stream.of(
                        row("covered", covered, data(41).gone(2), "holds", "has all its data"),
                        row("not covered", covered, data(298).gone(2), "never", "revision 298")));
    }

    @ParameterizedTest(name = "{0}: {3}")
    @MethodSource("pods")
    void a_check_of_a_pod(String name, Check check, Scene scene, String verdict, String words) {
        assertVerdict(name, check, scene, verdict, words);
    }

    private static void assertVerdict(String name, Check check, Scene scene, String verdict, String words) {
        switch (check.on(scene.state())) {
            case Verdict.Holds(var proof) -> {
                assertThat(verdict).as(name + ": " + proof).isEqualTo("holds");
                assertThat(proof).contains(words);
            }
            case Verdict.Unchecked(var why) -> {
                assertThat(verdict).as(name + ": " + why).isEqualTo("unchecked");
                assertThat(why).contains(words);
            }
            case Verdict.Not(var why, var hopeless) -> {
                assertThat(verdict).as(name + ": " + why).isEqualTo(hopeless ? "never" : "not");
                assertThat(why).contains(words);
            }
        }
    }

    @Test
    void no_kind_of_check_is_without_a_row_here() {
        var tried = Stream.of(cluster(), hosts(), settings(), pods())
                .flatMap(rows -> rows)
                .map(row -> row.get()[1].getClass().getSimpleName())
                .collect(Collectors.toSet());
        assertThat(kinds(Check.class)).isNotEmpty().allMatch(tried::contains);
    }

    private static List<String> kinds(Class<?> family) {
        return family.isSealed()
                ? Stream.of(family.getPermittedSubclasses())
                        .flatMap(kind -> kinds(kind).stream())
                        .toList()
                : List.of(family.getSimpleName());
    }

    private static Scene outvoted(long revision) {
        return Scene.of(3)
                .leads(2)
                .silent(1)
                .revision(revision)
                .host(1, SceneHost::crashLoops)
                .host(1, host -> host.holds(298, 40, Shared.YES));
    }
}
