package dev.quorate.runbooks.recover;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// What can lie on the disk of a member whose etcd is stopped.
final class Disks {
    static final Consumer<SceneHost> EMPTY = SceneHost::wiped;
    static final Consumer<SceneHost> OFF = host -> host.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", "Look.");

    private Disks() {}

    static Consumer<SceneHost> at(long revision) {
        return log(2, revision + 9, revision, revision + 9);
    }

    /// The log ends at this term and index. The database has that revision, from the entry `applied`.
    static Consumer<SceneHost> log(long term, long index, long revision, long applied) {
        return host -> {
            host.end = Optional.of(new LogEnd(term, index, index, term, false));
            host.database = Optional.of(DatabaseEnd.of(revision, applied));
        };
    }

    /// Only its database can be read.
    static Consumer<SceneHost> damagedAt(long revision) {
        return at(revision).andThen(host -> host.damaged = true);
    }

    /// A cluster whose members are all down, with these disks on 10.0.1.1 and up.
    static Scene stopped(List<Consumer<SceneHost>> disks) {
        var scene = SceneFactory.OLD.of(disks.size());
        for (var number = 1; number <= disks.size(); number++) {
            scene.silent(number).host(number, Flavor::idle).host(number, disks.get(number - 1));
        }
        return scene;
    }

    static Snapshot snapshot(long revision) {
        return Snapshot.of(
                        Scene.AT.minusSeconds(600),
                        "/snapshots/at-" + revision + ".db",
                        20_512,
                        "ab".repeat(32),
                        revision)
                .withProvenance(Provenance.by(Provenance.Maker.SCHEDULE).from(Scene.CLUSTER));
    }
}
