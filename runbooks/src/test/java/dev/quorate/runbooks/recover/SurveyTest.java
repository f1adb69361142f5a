package dev.quorate.runbooks.recover;

import static dev.quorate.runbooks.recover.Disks.EMPTY;
import static dev.quorate.runbooks.recover.Disks.OFF;
import static dev.quorate.runbooks.recover.Disks.at;
import static dev.quorate.runbooks.recover.Disks.damagedAt;
import static dev.quorate.runbooks.recover.Disks.log;
import static dev.quorate.runbooks.recover.Disks.snapshot;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.ScenePod;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.DataTrail;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.RecordedSnapshotUses;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.loss.DataLossDetector;
import dev.quorate.core.detect.survey.Candidate;
import dev.quorate.core.detect.survey.Location;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.detect.survey.WayOut;
import dev.quorate.core.history.HistoryMark;
import dev.quorate.core.history.LostHistory;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Step;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Which copy the cluster goes on from. The hosts are numbered from 1.
final class SurveyTest {
    private static final String PLAN_BACKUP = "/var/lib/etcd2/member.quorate-20261122T020000Z-copy";
    private static final String LOOK = "look in /srv/old on 1, else restore revision 80";

    static List<Arguments> withoutQuorum() {
        return List.of(
                argumentSet(
                        "the furthest member wins",
                        down(at(100), at(300), EMPTY).state(),
                        "recover from 2"),
                argumentSet(
                        "a snapshot must have more than it",
                        down(at(300), EMPTY, EMPTY).snapshot(snapshot(300)).state(),
                        "recover from 1"),
                argumentSet(
                        "a snapshot has more",
                        down(at(100), EMPTY, EMPTY).snapshot(snapshot(300)).state(),
                        "restore revision 300"),
                argumentSet(
                        "a higher revision from before an accepted loss counts other writes",
                        acceptedLossAt(100),
                        "recover from 1"),
                argumentSet(
                        "a deletion is no reason to go back",
                        down(EMPTY, EMPTY, EMPTY)
                                .snapshot(counted(300, 10), counted(100, 500))
                                .state(),
                        "restore revision 300, then the keys of revision 100; or: restore revision 100"),
                argumentSet(
                        "a member from before the deletion is the other way",
                        down(at(200), EMPTY, EMPTY)
                                .snapshot(counted(300, 10), counted(100, 500))
                                .state(),
                        "restore revision 300, then the keys of revision 100; or: recover from 1"),
                argumentSet(
                        "only a snapshot is left",
                        down(EMPTY, EMPTY, OFF).snapshot(snapshot(50)).state(),
                        "restore revision 50"),
                argumentSet("nothing is left", down(EMPTY, EMPTY, EMPTY).state(), "nothing is left"),
                argumentSet(
                        "damaged data is ahead",
                        down(at(100), damagedAt(300), EMPTY).state(),
                        "move the data of 2 aside, recover from 1"),
                argumentSet(
                        "damaged data is behind",
                        down(at(300), damagedAt(100), EMPTY).state(),
                        "recover from 1"),
                argumentSet(
                        "a plan's backup has the most",
                        withBackup(down(at(100), EMPTY, EMPTY).snapshot(snapshot(200)), PLAN_BACKUP, 300),
                        "use the backup on 2"),
                argumentSet(
                        "a backup that no plan made may be of anything",
                        withBackup(down(at(100), EMPTY, EMPTY), "/var/lib/etcd2/member.old", 300),
                        "recover from 1"),
                argumentSet(
                        "somebody has set the last data aside",
                        setAsideByHand("bak", 300),
                        "ask about the backup on 2, else restore revision 200"),
                argumentSet(
                        "the bot has had damaged data set aside",
                        setAsideByHand("damaged", 300),
                        "restore revision 200"),
                argumentSet(
                        "what somebody set aside is older than the last data",
                        setAsideByHand("bak", 250),
                        "restore revision 200"),
                argumentSet(
                        "each member is behind another, so people choose",
                        diverged().state(),
                        "choose: move the data of 2 aside, recover from 1; or: move the data of 3 aside, recover"
                                + " from 2"),
                argumentSet(
                        "after a loss, the original data comes before a higher revision",
                        down(at(90), sinceLoss(500), EMPTY).lostDataAt(90).state(),
                        "choose: recover from 1; or: move the data of 1 aside, recover from 2"),
                argumentSet(
                        "after a loss, damaged original data is in the way too",
                        down(at(80), damagedAt(90), EMPTY).lostDataAt(90).state(),
                        "move the data of 2 aside, recover from 1"),
                argumentSet(
                        "the oldest claim is read first",
                        pods(Duration.ofMinutes(3), Duration.ofDays(40), Duration.ofMinutes(3))
                                .state(),
                        "read the volume of 2"));
    }

    static List<Arguments> besideQuorum() {
        return List.of(
                argumentSet("nothing has more", emptied(0).state(), "keep serving"),
                argumentSet(
                        "a snapshot has the lost data",
                        emptied(0).snapshot(snapshot(80)).state(),
                        "restore revision 80"),
                argumentSet(
                        "a stopped member has more than the snapshot",
                        emptied(90).snapshot(snapshot(80)).state(),
                        "recover from 1"),
                argumentSet(
                        "the snapshot has more than the stopped member",
                        emptied(60).snapshot(snapshot(80)).state(),
                        "move the data of 1 aside, restore revision 80"),
                argumentSet(
                        "the cluster has all keys of the snapshot again",
                        sharedUpTo(80, emptied(0).snapshot(snapshot(80)).state()),
                        "keep serving"),
                argumentSet(
                        "etcd uses another folder than before",
                        servedFrom(
                                "/data/etcd", emptied(0).snapshot(snapshot(80)).state()),
                        "look in /data/etcd on 1, else restore revision 80"),
                argumentSet(
                        "a container has another volume, which cannot be read", remounted("/data", "/srv/new"), LOOK),
                argumentSet("a container has lost its data-dir", remounted("", "/srv/old"), LOOK),
                argumentSet(
                        "a container has an anonymous volume",
                        remounted("/data", ""),
                        "look in /data on 1, else restore revision 80"),
                argumentSet("a container has the same volume", remounted("/data", "/srv/old"), "restore revision 80"),
                argumentSet(
                        "etcd uses the same folder as before",
                        servedFrom(
                                "/var/lib/etcd2",
                                emptied(0).snapshot(snapshot(80)).state()),
                        "restore revision 80"));
    }

    @ParameterizedTest
    @MethodSource({"withoutQuorum", "besideQuorum"})
    void the_way_out_is(ClusterState seen, String expected) {
        assertThat(describe(Survey.of(seen).wayOut())).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"/data, /srv/new", "/data, ''", "'', /srv/old"})
    void the_advice_names_the_earlier_volume_of_a_container(String dataDir, String volume) {
        assertThat(new DataLossDetector().in(remounted(dataDir, volume)).toString())
                .contains("/srv/old/member");
    }

    @Test
    void a_copy_that_cannot_be_read_stays_in_the_list() {
        assertThat(Survey.of(down(at(100), OFF, EMPTY).state()).members())
                .extracting(Candidate::condition)
                .containsExactly(
                        Candidate.Condition.USABLE, Candidate.Condition.UNREACHABLE, Candidate.Condition.EMPTY);
    }

    @Test
    void where_each_member_is_behind_another_a_recovery_sets_aside_the_one_that_is_ahead() {
        var plan = new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.1", diverged()).plan();

        assertThat(plan.steps())
                .extracting(Step::title)
                .containsSubsequence(
                        "Move the data in /var/lib/etcd2 aside on 10.0.1.2",
                        "Back up /var/lib/etcd2/member on 10.0.1.1");
        assertThat(plan.remarkTexts()).anyMatch(remark -> remark.contains("gives up the data on 10.0.1.2"));
    }

    @Test
    void a_member_that_the_way_out_does_not_offer_displaces_nobody() {
        var refusal = new RunbookCall(new RecoverCluster(), "recover cluster from 10.0.1.3", diverged()).refusal();

        assertThat(refusal.code()).isEqualTo(RefusalCode.DATA_AT_RISK);
    }

    @Test
    void a_refusal_offers_no_member_that_has_less_than_a_snapshot() {
        var ask = "recover cluster from 10.0.1.2";
        var alone = new RunbookCall(new RecoverCluster(), ask, down(at(100), EMPTY, EMPTY));
        var behind = new RunbookCall(
                new RecoverCluster(), ask, down(at(100), EMPTY, EMPTY).snapshot(snapshot(300)));

        assertThat(alone.refusal().text()).contains("recover cluster from 10.0.1.1");
        assertThat(behind.refusal().text()).contains("diagnose").doesNotContain("recover cluster from");
    }

    private static Snapshot counted(long revision, long keys) {
        var file = Snapshot.of(Scene.AT.minusSeconds(1000 - revision), "/" + revision + ".db", 1, "sum", revision);
        return file.withProvenance(
                Provenance.by(Provenance.Maker.SCHEDULE).from(Scene.CLUSTER).withKeyCount(KeyCount.of(revision, keys)));
    }

    private static Scene down(Consumer<SceneHost> first, Consumer<SceneHost> second, Consumer<SceneHost> third) {
        return Disks.stopped(List.of(first, second, third));
    }

    /// 1 beats 3 by its revision, 3 beats 2 by its term, and 2 beats 1 by its term.
    private static Scene diverged() {
        return down(log(2, 110, 100, 110), log(3, 130, 90, 100), log(4, 105, 95, 105));
    }

    private static Consumer<SceneHost> sinceLoss(long revision) {
        return at(revision)
                .andThen(host ->
                        host.times = Optional.of(new DataTimes(Scene.AT, Optional.of(Scene.AT.minusSeconds(90)))));
    }

    /// The cluster had revision 90, and serves 25. With a `survivor`, 1 is stopped at that revision.
    private static Scene emptied(long survivor) {
        var scene = SceneFactory.OLD.of(3).revision(25).leads(2).lostDataAt(90);
        return survivor == 0 ? scene : scene.silent(1).host(1, Flavor::idle).host(1, at(survivor));
    }

    private static ClusterState withBackup(Scene scene, String path, long revision) {
        return scene.state().withAside(List.of(AsideCopy.of(Scene.address(2), path, revision)));
    }

    /// The snapshot has revision 5000. Then the cluster was emptied, and went on up to this revision.
    private static ClusterState acceptedLossAt(long revision) {
        var seen = down(at(revision), EMPTY, EMPTY).snapshot(snapshot(5000)).state();
        var uses = new RecordedSnapshotUses(
                Map.of(),
                Optional.empty(),
                List.of(new RecordedSnapshotUses.GivenUpHistory(Scene.AT.minusSeconds(300), 0)),
                Optional.of(Scene.AT.minusSeconds(300)),
                List.of(),
                List.of(),
                0,
                Map.of());
        return seen.withBefore(
                        Optional.of(new Sighting(Scene.CLUSTER, revision, revision + 9, Scene.AT.minusSeconds(60))))
                .withLineage(Lineage.UNKNOWN
                        .withHad(List.of(Scene.CLUSTER))
                        .withOwn(Set.of(Scene.CLUSTER))
                        .withReached(5000)
                        .withSnapshots(uses));
    }

    /// The bot has last seen revision 300.
    private static ClusterState setAsideByHand(String label, long revision) {
        var seen = down(EMPTY, EMPTY, EMPTY).snapshot(snapshot(200)).state();
        var last = new Sighting(Scene.CLUSTER, 300, 310, Scene.AT.minusSeconds(60));
        var backup = AsideCopy.of(Scene.address(2), "/var/lib/etcd2/member." + label, DatabaseEnd.of(revision, 310));
        return seen.withBefore(Optional.of(last))
                .withLineage(seen.lineage().withSighting(last))
                .withAside(List.of(backup));
    }

    private static ClusterState servedFrom(String path, ClusterState seen) {
        return seen.withLineage(seen.lineage().withTrail(DataTrail.NONE.withFolders(Map.of(Scene.address(1), path))));
    }

    /// The container on 1 has served from /srv/old, and now has this volume at /data. No data directory was read.
    private static ClusterState remounted(String dataDir, String volume) {
        var command = dataDir.isEmpty() ? List.of("etcd") : List.of("etcd", "--data-dir=" + dataDir);
        var mounts = new TreeMap<>(Map.of("/data", volume));
        var scene = emptied(0).snapshot(snapshot(80)).host(1, host -> {
            host.container = Optional.of(
                    new Container("docker", "etcd", command, new TreeMap<>(), mounts, List.of(), "", List.of()));
            host.dataKnown = false;
        });
        return servedFrom("/srv/old", scene.state());
    }

    private static ClusterState sharedUpTo(long revision, ClusterState seen) {
        var open = seen.lineage().continuity().openBreak().orElseThrow();
        var lost = new LostHistory(
                HistoryMark.of(open.lost()), open.found(), open.latest(), open.sign(), open.fork(), Set.of());
        return seen.withLineage(seen.lineage()
                .withContinuity(new Continuity.Broken(lost.sharedUpTo(revision).toBreak(Optional.empty()))));
    }

    /// Pods that crash for a reason that nobody knows, with claims of these ages.
    private static Scene pods(Duration... ages) {
        var scene = Scene.of(ages.length);
        var crashed = new PodFacts.Exited(2, "Error", Scene.AT.minusSeconds(20), Scene.AT.minusSeconds(19));
        for (var number = 1; number <= ages.length; number++) {
            var created = Scene.AT.minus(ages[number - 1]);
            scene.silent(number).host(number, host -> {
                host.owner = ScenePod.of("uid", "etcd:3.6.7", crashed, ScenePod.NO_REPAIR, Optional.of(created));
                host.dataKnown = false;
            });
        }
        return scene;
    }

    private static String describe(WayOut way) {
        return switch (way) {
            case WayOut.KeepServing(var obstacles) -> describeMoves(obstacles) + "keep serving";
            case WayOut.Rebuild(var source, var obstacles) ->
                describeMoves(obstacles)
                        + switch (source.location()) {
                            case Location.OnMember member -> "recover from " + number(member.host());
                            case Location.Backup(var aside) -> "use the backup on " + number(aside.host());
                            case Location.Restore(var reach) -> "restore revision " + reach.revision();
                            case Location.Serving _, Location.Folder _ -> throw new AssertionError(way);
                        };
            case WayOut.Choose(var first, var second) -> "choose: " + describe(first) + "; or: " + describe(second);
            case WayOut.RestoreThenRevert(var newest, var withKeys, var earlier) ->
                describe(newest) + ", then the keys of revision " + withKeys.revision() + "; or: " + describe(earlier);
            case WayOut.ReadVolume(var pod) -> "read the volume of " + number(pod);
            case WayOut.StopToRead(var hosts) -> "stop " + number(hosts.getFirst());
            case WayOut.ReturnToFolders(var folders, _) ->
                "return to " + folders.getFirst().describeDirectory();
            case WayOut.LookInFolders(var folders, var otherwise) ->
                "look in " + folders.getFirst().describeDirectory().replace("10.0.1.", "") + ", else "
                        + describe(otherwise);
            case WayOut.AskAboutBackup(var backup, var otherwise) ->
                "ask about the backup on " + number(backup.host().orElseThrow()) + ", else " + describe(otherwise);
            case WayOut.RestoreAgain _ -> "restore the same file again";
            case WayOut.NothingLeft _ -> "nothing is left";
        };
    }

    private static String describeMoves(List<Candidate> obstacles) {
        return obstacles.stream()
                .map(one -> "move the data of " + number(one.host().orElseThrow()) + " aside, ")
                .collect(Collectors.joining());
    }

    private static String number(Address host) {
        return host.value().replace("10.0.1.", "");
    }
}
