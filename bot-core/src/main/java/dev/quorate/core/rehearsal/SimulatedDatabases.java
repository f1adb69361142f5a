package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.Contents;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.KeyCount;
import dev.quorate.core.cluster.KeyHistory;
import dev.quorate.core.cluster.Usage;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// The members' database files: what fills them, and how compacting and defragmenting change that. As in etcd, a
/// defragmentation outlasts its caller, and its member keeps voting. Each method locks the cluster.
public final class SimulatedDatabases {
    private static final long EMPTY_FILE = 20_480;

    private final Object lock;
    private final SimulatedWorld world;
    private final Clock clock;
    private final Map<SimulatedData, Long> files = new HashMap<>();
    /// The history in each log that is still whole. Neither a compaction nor a defragmentation shortens a log.
    private final Map<SimulatedData, Long> logs = new HashMap<>();

    private final Map<Address, Duration> blockedUntil = new HashMap<>();
    private long live = 16_384;
    private long history;
    private long quota = 2L << 30;
    private boolean kubernetes;
    private Duration pause = Duration.ZERO;
    private int mostBlocked;
    private boolean isReplaying;
    private boolean defragmentsAtStart = true;

    SimulatedDatabases(Object lock, SimulatedWorld world, Clock clock) {
        this.lock = lock;
        this.world = world;
        this.clock = clock;
    }

    /// Gives every member a database of these bytes. NOSPACE is raised if that reaches the quota.
    public void fill(long liveBytes, long historyBytes, long freeBytes, long quotaBytes) {
        synchronized (lock) {
            live = liveBytes;
            history = historyBytes;
            quota = quotaBytes;
            world.hosts.forEach(host -> host.data.ifPresent(data -> logs.merge(data, historyBytes, Math::max)));
            world.endpoints().forEach(url -> resize(url.address(), live + history + freeBytes));
            raiseIfFull();
        }
    }

    /// The members' logs hold this much history, of which their databases were rid earlier.
    public void keepInLogs(long historyBytes) {
        synchronized (lock) {
            world.hosts.forEach(host -> host.data.ifPresent(data -> logs.put(data, historyBytes)));
        }
    }

    /// A client deletes keys with one request, until so many are left.
    public void deleteKeys(long left) {
        synchronized (lock) {
            world.leader()
                    .ifPresent(leader -> world.raft.commit(leader, data -> {
                        data.append(world.raft.nextNumber(), clock.now());
                        data.newest = data.newest.leaving(left);
                    }));
        }
    }

    public void skipDefragmentationAtStart() {
        synchronized (lock) {
            defragmentsAtStart = false;
        }
    }

    public void serveKubernetes() {
        synchronized (lock) {
            kubernetes = true;
        }
    }

    /// From now on a defragmentation takes this long, and its caller gets no answer.
    public void slowDown(Duration time) {
        synchronized (lock) {
            pause = time;
        }
    }

    public void leaveOnDisk(int number, long freeBytes) {
        synchronized (lock) {
            world.host(number).freeBytes = freeBytes;
        }
    }

    /// The most members that were ever blocked at once.
    public int mostBlocked() {
        synchronized (lock) {
            return mostBlocked;
        }
    }

    /// What a start does to the file. A new member replays a log that is whole, and so grows by all its history.
    void open(SimulatedMember member) {
        var settings = member.host.environment();
        if (member.data.index == 0) {
            world.raft.peersOf(member.data).stream()
                    .filter(SimulatedMember::leads)
                    .map(leader -> logs.getOrDefault(leader.data, 0L))
                    .filter(log -> log > 0)
                    .forEach(log -> {
                        logs.put(member.data, log);
                        files.put(member.data, live + log);
                        isReplaying = true;
                    });
        } else if ("1".equals(settings.get("ETCD_SNAPSHOT_COUNT"))) {
            logs.remove(member.data);
        } else if (defragmentsAtStart
                && (member.host.runs.isAtLeast(3, 5, 0)
                        ? settings.keySet().stream()
                                .anyMatch(name -> name.endsWith("_BOOTSTRAP_DEFRAG_THRESHOLD_MEGABYTES"))
                        : member.host.files.values().stream()
                                .anyMatch(text -> text.contains("etcdctl defrag --data-dir")))) {
            files.put(member.data, usedBytes());
        }
    }

    /// Adds what the log and the database have grown by to the size of the member's files.
    HostView measured(HostView view) {
        long grown = dataOn(view.address())
                .map(data -> logs.getOrDefault(data, 0L) + fileBytes(view.address()) - EMPTY_FILE)
                .orElse(0L);
        return grown > 0 && view instanceof HostView.Reached(var address, var evidence, var facts)
                ? new HostView.Reached(
                        address,
                        evidence,
                        new HostView.Facts(
                                facts.machineId(),
                                facts.bootId(),
                                facts.hostName(),
                                facts.skew(),
                                facts.owner(),
                                facts.data(),
                                facts.freeBytes(),
                                facts.memberBytes() + grown,
                                facts.etcdVersion(),
                                facts.tools(),
                                facts.symptoms(),
                                facts.toolVersions(),
                                facts.dependents()))
                : view;
    }

    long fileBytes(Address host) {
        return dataOn(host).map(files::get).orElse(Math.max(EMPTY_FILE, usedBytes()));
    }

    private void resize(Address host, long bytes) {
        dataOn(host).ifPresent(data -> files.put(data, bytes));
    }

    private Optional<SimulatedData> dataOn(Address address) {
        return world.at(address).flatMap(host -> host.data);
    }

    long usedBytes() {
        return live + history;
    }

    long quotaOf(SimulatedMember member) {
        return member.quota.orElse(quota);
    }

    boolean isBlocked(Address host) {
        return blockedUntil.containsKey(host);
    }

    Contents contents(Address host, Set<Vitals.Part> parts) {
        var keys = new Usage.Prefix(kubernetes ? "/registry/pods/" : "/service/", 40, live, history);
        return new Contents(
                Optional.of(kubernetes).filter(_ -> parts.contains(Vitals.Part.KUBERNETES)),
                Optional.<Usage>of(new Usage.Read(fileBytes(host), fileBytes(host) - usedBytes(), List.of(keys)))
                        .filter(_ -> parts.contains(Vitals.Part.USAGE)),
                dataOn(host)
                        .filter(_ -> parts.contains(Vitals.Part.KEY_HISTORY))
                        .map(data -> KeyHistory.read(
                                new KeyCount(data.revision, data.newest.keys),
                                data.compacted,
                                revision -> OptionalLong.of(data.newest.at(revision).keys))));
    }

    Outcome compact(SimulatedMember via, long revision) {
        via.leader.ifPresent(leader -> world.raft.commit(leader, data -> data.compacted = revision));
        world.acts.add("Compact " + revision);
        history = 0;
        return new Outcome.Done(List.of("compacted to revision " + revision));
    }

    Outcome defragment(SimulatedMember member, Duration deadline) {
        var host = member.host.address;
        if (member.isLearner()) {
            return new Outcome.Refused(host + " is a learner and does not accept this call.");
        }
        if (member.host.freeBytes < usedBytes()) {
            return new Outcome.Refused("The data disk of " + host + " is full.");
        }
        world.acts.add("Defragment " + host + (member.leads() ? " as leader" : ""));
        blockedUntil.put(host, clock.elapsed().plus(pause));
        mostBlocked = Math.max(mostBlocked, blockedUntil.size());
        settle();
        return isBlocked(host)
                ? new Outcome.Unknown(InjectedFailures.noAnswer(deadline))
                : new Outcome.Done(List.of("defragmented"));
    }

    /// A member that dies meanwhile keeps its old file.
    void settle() {
        if (isReplaying) {
            isReplaying = false;
            raiseIfFull();
        }
        blockedUntil
                .keySet()
                .removeIf(host -> world.at(host).filter(found -> found.running).isEmpty());
        for (var host : List.copyOf(blockedUntil.keySet())) {
            if (clock.elapsed().compareTo(blockedUntil.get(host)) >= 0) {
                blockedUntil.remove(host);
                resize(host, usedBytes());
            }
        }
    }

    /// What a write does on each member that applies it.
    void raiseIfFull() {
        world.hosts.stream()
                .flatMap(host -> host.process.stream())
                .filter(member -> fileBytes(member.host.address) >= quotaOf(member))
                .forEach(member -> member.leader.ifPresent(leader -> world.raft.commit(
                        leader,
                        data -> data.alarms =
                                SimulatedData.plus(data.alarms, new Alarm(member.data.member, Alarm.Kind.NOSPACE)))));
    }
}
