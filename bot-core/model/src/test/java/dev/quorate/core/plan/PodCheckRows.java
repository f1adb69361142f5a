package dev.quorate.core.plan;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.ScenePod;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.cluster.pods.PodRepairFacts;
import dev.quorate.core.cluster.pods.PodTemplate;
import dev.quorate.core.cluster.versions.Version;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.Arguments;

/// The rows of [CheckTest] for the pod of member 2.
final class PodCheckRows {
    private static final PodTarget POD = new PodTarget(Scene.address(2), "store", "etcd-1", "etcd", "quorate-helper-1");
    private static final String DATA = "/var/lib/etcd";
    private static final long QUOTA = 2L << 30;
    private static final PodFacts.State RUNS = new PodFacts.Running(Scene.AT);
    private static final PodFacts.State WAITS = new PodFacts.Waiting("ErrImagePull", "");
    private static final PodFacts.State ENDED = new PodFacts.Exited(1, "Error", Scene.AT, Scene.AT);

    private PodCheckRows() {}

    static Stream<Arguments> all() {
        var helperRuns = new PodCheck.ShellContainerRuns(POD);
        var held = new PodCheck.Held(POD);
        var noData = new HostCheck.NoData(POD.host(), DATA);
        var recreated = new PodCheck.Recreated(POD, Scene.peer(2));
        var abandoned = new PodCheck.Abandoned(POD, "old", "old");
        var hasNewVolume = new PodCheck.HasNewVolume(POD, "old");
        var hasData = new PodCheck.HasClusterData(POD, Scene.peer(2), 41, Optional.of(QUOTA));
        var join = new PodRepairFacts.Ephemeral("join-1", RUNS);
        return Stream.of(
                Arguments.of("helper", helperRuns, usual("old", RUNS, helper(RUNS)), "holds", "can read its volume"),
                Arguments.of("no image", helperRuns, usual("old", RUNS, helper(WAITS)), "not", "ErrImagePull"),
                Arguments.of("helper ended", helperRuns, usual("old", RUNS, helper(ENDED)), "never", "the code 1"),
                Arguments.of("held", held, held(true, ENDED, helper(RUNS)), "holds", "no etcd runs"),
                Arguments.of("hold not seen", held, held(false, ENDED, helper(RUNS)), "not", "has ended"),
                Arguments.of("still runs", held, held(true, RUNS, helper(RUNS)), "not", "that runs"),
                Arguments.of("joins", held, held(true, ENDED, helper(RUNS), join), "not", "join-1 runs"),
                Arguments.of("another pod", held, held(true, ENDED), "not", "has no container"),
                Arguments.of("learner answers", hasData, held(true, ENDED).learner(2), "holds", "its quota is"),
                Arguments.of("stored", hasData, silentLearner(2, 41, 2, QUOTA / 2), "holds", "up to revision 41"),
                Arguments.of("still replays", hasData, silentLearner(2, 40, 2, QUOTA / 2), "not", "does not answer"),
                Arguments.of("not listed yet", hasData, silentLearner(2, 41, 1, QUOTA / 2), "not", "does not answer"),
                Arguments.of("old member's log", hasData, silentLearner(9, 41, 2, QUOTA / 2), "not", "does not answer"),
                Arguments.of("outgrown", hasData, silentLearner(2, 41, 2, QUOTA), "not", "does not answer"),
                Arguments.of("not ready", new PodCheck.Ready(POD), usual("new", WAITS), "not", "is not ready"),
                Arguments.of("ready", new PodCheck.Ready(POD), usual("new", RUNS), "holds", "is ready"),
                Arguments.of("script runs", new PodCheck.ScriptEnded(POD), usual("new", RUNS), "not", "start script"),
                Arguments.of("old id is left", noData, withOnly("member_id"), "not", "still contains member_id"),
                Arguments.of("old id is aside", noData, withOnly("member_id.quorate-1"), "holds", "no active member"),
                Arguments.of("released", new PodCheck.Released(POD), usual("new", WAITS), "holds", "not held"),
                Arguments.of("not released", new PodCheck.Released(POD), held(true, ENDED), "not", "is held"),
                Arguments.of("recreated", recreated, usual("new", RUNS), "holds", "answers"),
                Arguments.of("old pod answers", recreated, held(true, ENDED, helper(RUNS), join), "not", "is held"),
                Arguments.of("abandoned", abandoned, usual("new", WAITS), "holds", "are deleted"),
                Arguments.of("not abandoned", abandoned, usual("old", RUNS), "not", "old pod"),
                Arguments.of("new volume", hasNewVolume, usual("new", ENDED), "holds", "a new volume"),
                Arguments.of("not set up", hasNewVolume, usual("new", WAITS), "not", "waits"),
                Arguments.of("old volume", hasNewVolume, usual("old", RUNS), "not", "runs"));
    }

    static Stream<Arguments> ofRebuild() {
        var completed = new PodCheck.Completed(POD, POD.helper());
        var succeeded = new PodFacts.Exited(0, "Completed", Scene.AT, Scene.AT);
        var discarded = new PodCheck.Discarded(POD, "snapshot.db");
        var source = new VolumeCheck.UsableSource(POD.host(), Scene.CLUSTER, 50);
        var nothingNewer = new VolumeCheck.NothingNewer(List.of(POD.host()), Optional.of(Scene.CLUSTER), 50);
        var space = new VolumeCheck.EnoughSpace(Optional.empty(), List.of(POD.host()), 1L << 50);
        var withPart = held(true, ENDED, helper(RUNS)).host(2, host -> host.entries.add(".snapshot.db.x.part"));
        return Stream.of(
                Arguments.of("hold set", new PodCheck.HoldSet(POD), held(false, RUNS), "holds", "cannot start"),
                Arguments.of(
                        "locked",
                        new PodCheck.VolumeLocked(POD, true),
                        held(true, ENDED, helper(RUNS))
                                .host(2, host -> host.entries.add(HostView.DataDirectory.START_LOCK)),
                        "holds",
                        "is locked"),
                Arguments.of(
                        "not locked",
                        new PodCheck.VolumeLocked(POD, true),
                        held(true, ENDED, helper(RUNS)),
                        "not",
                        "is not locked"),
                Arguments.of("no hold", new PodCheck.HoldSet(POD), usual("old", RUNS), "not", "runs"),
                Arguments.of("tool done", completed, held(true, ENDED, helper(succeeded)), "holds", "has succeeded"),
                Arguments.of("tool runs", completed, held(true, ENDED, helper(RUNS)), "not", "runs"),
                Arguments.of("tool failed", completed, held(true, ENDED, helper(ENDED)), "never", "the code 1"),
                Arguments.of("half an upload", discarded, withPart, "not", "still there"),
                Arguments.of("no upload", discarded, held(true, ENDED, helper(RUNS)), "holds", "is deleted"),
                Arguments.of("as promised", source, stored(50, 0, false), "holds", "revision 50"),
                Arguments.of("the rest is in its log", source, stored(48, 2, false), "holds", "between 48 and 50"),
                Arguments.of("behind", source, stored(48, 1, false), "never", "has had revision 50"),
                Arguments.of("founded again", source, stored(1, 60, false), "never", "none of the data"),
                Arguments.of("learner", source, stored(50, 0, true), "never", "voting member"),
                Arguments.of("no learners", source, storedBy("3.3.0"), "never", "is of etcd 3.3"),
                Arguments.of("learners", source, storedBy("3.4.0"), "holds", "revision 50"),
                Arguments.of("source unread", source, held(true, ENDED), "not", "cannot read"),
                Arguments.of("same", nothingNewer, stored(50, 0, false), "holds", "no data after"),
                Arguments.of("newer", nothingNewer, stored(51, 0, false), "never", "revision 51"),
                Arguments.of(
                        "damaged rival",
                        nothingNewer,
                        stored(40, 0, false).host(2, host -> host.damaged = true),
                        "unchecked",
                        "is damaged"),
                Arguments.of("rival unread", nothingNewer, held(true, ENDED), "not", "cannot read"),
                Arguments.of("too small", space, held(true, ENDED), "not", "Enlarge its claim"));
    }

    private static Scene storedBy(String version) {
        return stored(50, 0, false)
                .host(
                        2,
                        host -> host.database =
                                host.database.map(found -> found.withClusterVersion(Version.parse(version))));
    }

    /// Its log has `unapplied` entries after those of its database.
    private static Scene stored(long revision, long unapplied, boolean isLearner) {
        var members = List.of(new StoredMembers.One(Scene.id(2), isLearner, ""));
        return held(true, ENDED).silent(2).host(2, host -> {
            host.end = Optional.of(new LogEnd(2, 100 + unapplied, 100, 0, false));
            host.database = Optional.of(DatabaseEnd.of(revision, 100).withMembersAndLearners(members));
        });
    }

    /// The log on the volume is that of `owner`, and the database lists only the member `listed`.
    private static Scene silentLearner(int owner, long revision, int listed, long bytes) {
        var members = List.of(new StoredMembers.One(Scene.id(listed), true, ""));
        return held(true, ENDED).learner(2).silent(2).host(2, host -> {
            host.wal = Optional.of(new WalIdentity(Scene.id(owner), Scene.CLUSTER));
            host.database = Optional.of(DatabaseEnd.of(revision, 100)
                    .withMembersAndLearners(members)
                    .withBytes(bytes));
        });
    }

    private static Scene withOnly(String entry) {
        return held(true, ENDED).host(2, host -> {
            host.dataPath = DATA;
            host.entries.clear();
            host.entries.add(entry);
        });
    }

    private static PodRepairFacts.Ephemeral helper(PodFacts.State state) {
        return new PodRepairFacts.Ephemeral(POD.helper(), state);
    }

    private static Scene usual(String uid, PodFacts.State state, PodRepairFacts.Ephemeral... containers) {
        return toScene(uid, "etcd:v3.6.17", false, state, containers);
    }

    private static Scene held(boolean isSeen, PodFacts.State state, PodRepairFacts.Ephemeral... containers) {
        return toScene("old", PodTemplate.HELD_IMAGE, isSeen, state, containers);
    }

    private static Scene toScene(
            String uid,
            String image,
            boolean isHoldSeen,
            PodFacts.State state,
            PodRepairFacts.Ephemeral... containers) {
        var repair = PodRepairFacts.of(Optional.empty(), Optional.empty(), isHoldSeen, List.of(containers));
        return Scene.of(3).host(2, host -> host.owner = ScenePod.of(uid, image, state, repair));
    }
}
