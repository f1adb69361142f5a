package dev.quorate.runbooks.search;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.SceneFactory;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// Models the elections and data of one cluster's members. A member without data starts under its old id, as with a
/// static `initial-cluster`, and votes for anybody.
final class Members {
    /// Entries before the first write: the members themselves and the first leader's own.
    private static final int FOUNDING = 8;

    final List<Disk> disks;
    private final Random random;
    /// Every write that a client was told to be durable.
    final TreeSet<Integer> acknowledged = new TreeSet<>();
    Optional<Disk> leader = Optional.empty();
    private int term = 2;
    private int written;
    private boolean overwrites;

    Members(int size, Random random) {
        this.random = random;
        disks = IntStream.rangeClosed(1, size).mapToObj(Disk::new).toList();
        settle();
    }

    int majority() {
        return (int) disks.stream().filter(disk -> !disk.removed).count() / 2 + 1;
    }

    /// Returns the running members on the side of the partition that has more of them.
    List<Disk> running() {
        var near = disks.stream().filter(disk -> disk.up && !disk.cutOff).toList();
        var far = disks.stream().filter(disk -> disk.up && disk.cutOff).toList();
        return far.size() > near.size() ? far : near;
    }

    /// Any member that a majority would vote for may win. A member that cannot follow the winner exits.
    void settle() {
        disks.forEach(disk -> disk.up &= !disk.removed && !disk.late);
        leader = leader.filter(running()::contains).filter(_ -> running().size() >= majority());
        if (leader.isEmpty() && running().size() >= majority()) {
            var able = running().stream()
                    .filter(one -> running().stream().filter(one::isUpToDate).count() >= majority())
                    .toList();
            leader = Optional.of(able.get(random.nextInt(able.size())));
            term++;
        }
        leader.ifPresent(leads -> {
            leads.wiped = false;
            running().forEach(disk -> {
                if (overwrites || disk.canFollow(leads)) {
                    disk.follow(leads);
                } else {
                    disk.up = false;
                }
            });
            if (running().size() < majority()) {
                leader = Optional.empty();
            } else {
                leads.committed = leads.log.size();
                running().forEach(disk -> disk.follow(leads));
            }
        });
    }

    void write(int count) {
        leader.ifPresent(leads -> {
            for (var i = 0; i < count; i++) {
                leads.log.add(new Disk.Entry(term, ++written));
                acknowledged.add(written);
            }
            leads.committed = leads.log.size();
            running().forEach(disk -> disk.follow(leads));
        });
    }

    void start(Disk disk) {
        disk.up = true;
        settle();
    }

    void stop(Disk disk) {
        disk.up = false;
        leader = leader.filter(leads -> leads != disk);
        settle();
    }

    /// The acknowledged writes that are on any of these disks.
    Set<Integer> kept(List<Disk> some) {
        var kept = new TreeSet<Integer>();
        some.forEach(disk -> disk.log.forEach(entry -> kept.add(entry.write())));
        kept.retainAll(acknowledged);
        return kept;
    }

    /// Returns what a look would show, including the data of all members that do not answer.
    Scene scene() {
        var serving = leader.map(leads -> leads.committed);
        var scene = SceneFactory.OLD
                .of(disks.size())
                .revision(1 + serving.orElse(0))
                .term(term)
                .leads(leader.map(leads -> leads.number).orElse(1));
        disks.forEach(disk -> draw(disk, scene));
        return scene;
    }

    private void draw(Disk disk, Scene scene) {
        if (disk.removed) {
            scene.gone(disk.number);
        }
        if (!disk.isReached()) {
            scene.silent(disk.number)
                    .host(
                            disk.number,
                            host -> host.isUnreached(HostView.Obstacle.UNREACHABLE, "no route to host", "Look at it."));
            return;
        }
        if (disk.up && leader.filter(Disk::isReached).isPresent()) {
            return;
        }
        if (disk.up) {
            scene.reading(disk.number, EndpointView.NotCurrent.of("it cannot read from a quorum"))
                    .status(disk.number, status -> status(disk, status));
            return;
        }
        scene.silent(disk.number).host(disk.number, Flavor::idle);
        scene.host(
                disk.number,
                disk.wiped
                        ? SceneHost::wiped
                        : host -> {
                            var index = FOUNDING + disk.log.size();
                            host.end = Optional.of(
                                    new LogEnd(disk.term(), index, FOUNDING + disk.committed, disk.term(), false));
                            host.database = Optional.of(DatabaseEnd.of(1 + disk.committed, FOUNDING + disk.committed)
                                    .withNewest(newest(disk))
                                    .withShared(shared(disk)));
                        });
    }

    private static EndpointView.Status status(Disk disk, EndpointView.Status status) {
        var index = FOUNDING + disk.committed;
        return status.withRaftIndex(index)
                .withAppliedIndex(index)
                .withRevision(1 + disk.committed)
                .withV2(V2Store.OFF);
    }

    private static Optional<StoredChange> newest(Disk disk) {
        return disk.committed == 0
                ? Optional.empty()
                : Optional.of(new StoredChange("6b", 1 + disk.committed, 1 + disk.committed, new TreeMap<>()));
    }

    private Shared shared(Disk disk) {
        return leader.filter(Disk::isReached).isEmpty() || disk.committed == 0
                ? Shared.UNKNOWN
                : leader.get().log.size() >= disk.committed
                                && leader.get().log.get(disk.committed - 1).equals(disk.log.get(disk.committed - 1))
                        ? Shared.YES
                        : Shared.NO;
    }

    /// Does what Quorate planned or advised, with etcd at its worst: a leader overwrites a member that has more than
    /// it has (etcd-io/etcd#12227).
    void atWorst(Runnable advised) {
        overwrites = true;
        advised.run();
        overwrites = false;
    }

    /// Whether two different histories have the same revision and index. Without a quorum no look tells them apart.
    boolean hasTwinHistories() {
        return leader.isEmpty()
                && disks.stream()
                        .anyMatch(one -> disks.stream()
                                .anyMatch(other -> one.log.size() == other.log.size() && !one.log.equals(other.log)));
    }

    /// `--force-new-cluster`.
    void startAlone(Disk lone) {
        disks.forEach(disk -> disk.removed = disk != lone);
        lone.committed = lone.log.size();
        start(lone);
    }

    /// The network is whole again and late hosts boot, which starts their etcd.
    void reunite() {
        for (var disk : disks) {
            disk.up |= disk.late;
            disk.late = false;
            disk.cutOff = false;
        }
        settle();
    }
}
