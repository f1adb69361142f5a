package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Lets a test fill the members' databases and slow their defragmentation. Each public method locks the cluster.
public final class SimulatedDatabases extends SimulatedDatabaseFiles {
    private Object cluster = this;

    /// The history in each log that is still whole. Neither a compaction nor a defragmentation shortens a log.
    private final Map<SimulatedMemberData, Long> logs = new HashMap<>();

    private boolean isReplaying;

    private boolean defragmentsAtStart = true;

    SimulatedDatabases(SimulationState world, Clock clock) {
        super(world, clock);
        world.onStart = this::open;
    }

    /// The cluster is made after its databases, and calls this before anybody else sees them.
    void lockWith(SimulatedCluster owner) {
        cluster = owner;
    }

    private Object lock() {
        return cluster;
    }

    /// Gives every member a database of these bytes. NOSPACE is raised if that reaches the quota.
    public void fill(long liveBytes, long historyBytes, long freeBytes, long quotaBytes) {
        synchronized (lock()) {
            live = liveBytes;
            history = historyBytes;
            quota = quotaBytes;
            world.hosts.forEach(host -> host.data.ifPresent(data -> logs.merge(data, historyBytes, Math::max)));
            world.endpoints().forEach(url -> setFileSize(url.address(), live + history + freeBytes));
            raiseNoSpaceIfFull();
        }
    }

    /// The members' logs hold this much history, of which their databases were rid earlier.
    public void keepInLogs(long historyBytes) {
        synchronized (lock()) {
            world.hosts.forEach(host -> host.data.ifPresent(data -> logs.put(data, historyBytes)));
        }
    }

    /// A client deletes keys with one request, until so many are left.
    public void deleteKeys(long left) {
        synchronized (lock()) {
            world.leader()
                    .ifPresent(leader -> world.raft.commit(leader, data -> {
                        var before = data.newestChange;
                        data.appendChange(world.raft.nextChangeNumber(), clock.now());
                        var added = data.newestChange;
                        data.newestChange =
                                new SimulatedRevision(before, added.revision, added.entry, left, added.graftedOn);
                    }));
        }
    }

    public void skipDefragmentationAtStart() {
        synchronized (lock()) {
            defragmentsAtStart = false;
        }
    }

    public void servePatroni(Clients.PatroniScope... scopes) {
        synchronized (lock()) {
            patroniScopes = List.of(scopes);
        }
    }

    public void serveKubernetes() {
        synchronized (lock()) {
            holdsKubernetes = true;
        }
    }

    /// From now on a defragmentation takes this long, and its caller gets no answer.
    public void slowDown(Duration time) {
        synchronized (lock()) {
            defragPause = time;
        }
    }

    public void leaveOnDisk(int number, long freeBytes) {
        synchronized (lock()) {
            world.host(number).freeBytes = freeBytes;
        }
    }

    /// The most members that were ever blocked at once.
    public int mostBlocked() {
        synchronized (lock()) {
            return mostBlocked;
        }
    }

    /// What a start does to the file. A new member replays a log that is whole, and so grows by all its history.
    void open(SimulatedMember member) {
        var settings = member.host.environment();
        if (member.data.index == 0) {
            world.raft.peersOf(member.data).stream()
                    .filter(SimulatedMember::isLeader)
                    .map(leader -> logs.getOrDefault(leader.data, 0L))
                    .filter(log -> log > 0)
                    .forEach(log -> {
                        logs.put(member.data, log);
                        fileSizes.put(member.data, live + log);
                        isReplaying = true;
                    });
        } else if ("1".equals(settings.get("ETCD_SNAPSHOT_COUNT"))) {
            logs.remove(member.data);
        } else if (defragmentsAtStart
                && (member.host.runningVersion.isAtLeast(3, 5, 0)
                        ? settings.keySet().stream()
                                .anyMatch(name -> name.endsWith("_BOOTSTRAP_DEFRAG_THRESHOLD_MEGABYTES"))
                        : member.host.dropIns.values().stream()
                                .anyMatch(text -> text.contains("etcdctl defrag --data-dir")))) {
            fileSizes.put(member.data, usedBytes());
        }
    }

    /// Adds what the log and the database have grown by to the size of the member's files.
    HostView measured(HostView view) {
        long grown = dataOn(view.address())
                .map(data -> logs.getOrDefault(data, 0L) + fileBytes(view.address()) - EMPTY_FILE_BYTES)
                .orElse(0L);
        return grown > 0 && view instanceof HostView.Reached(var address, var evidence, var facts)
                ? new HostView.Reached(address, evidence, facts.withMemberBytes(facts.memberBytes() + grown))
                : view;
    }

    @Override
    void finishPendingWork() {
        if (isReplaying) {
            isReplaying = false;
            raiseNoSpaceIfFull();
        }
        super.finishPendingWork();
    }
}
