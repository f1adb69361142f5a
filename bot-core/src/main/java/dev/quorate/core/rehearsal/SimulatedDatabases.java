package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.Contents;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Usage;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Outcome;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The members' database files: what fills them, and how compacting and defragmenting change that. As in etcd, a
/// defragmentation outlasts its caller, and its member keeps voting. Each method locks the cluster.
public final class SimulatedDatabases {
    private static final long EMPTY_FILE = 20_480;

    private final Object lock;
    private final SimulatedWorld world;
    private final Clock clock;
    private final Map<Address, Long> files = new HashMap<>();
    private final Map<Address, Duration> blockedUntil = new HashMap<>();
    private long live = 16_384;
    private long history;
    private long quota = 2L << 30;
    private boolean kubernetes;
    private Duration pause = Duration.ZERO;
    private int mostBlocked;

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
            world.endpoints().forEach(url -> files.put(url.address(), live + history + freeBytes));
            raiseIfFull();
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

    long fileBytes(Address host) {
        return files.getOrDefault(host, Math.max(EMPTY_FILE, usedBytes()));
    }

    long usedBytes() {
        return live + history;
    }

    long quota() {
        return quota;
    }

    boolean isBlocked(Address host) {
        return blockedUntil.containsKey(host);
    }

    Contents contents(Address host, Set<Vitals.Part> parts) {
        var keys = new Usage.Prefix(kubernetes ? "/registry/pods/" : "/service/", 40, live, history);
        return new Contents(
                Optional.of(kubernetes).filter(_ -> parts.contains(Vitals.Part.KUBERNETES)),
                Optional.<Usage>of(new Usage.Read(fileBytes(host), fileBytes(host) - usedBytes(), List.of(keys)))
                        .filter(_ -> parts.contains(Vitals.Part.USAGE)));
    }

    Outcome compact(long revision) {
        world.acts.add("Compact " + revision);
        history = 0;
        return new Outcome.Done(List.of("compacted to revision " + revision));
    }

    Outcome defragment(Member member, Duration deadline) {
        var host = member.peerUrls().getFirst().address();
        if (member.learner()) {
            return new Outcome.Refused(host + " is a learner and does not accept this call.");
        }
        if (world.at(host).orElseThrow().freeBytes < usedBytes()) {
            return new Outcome.Refused("The data disk of " + host + " is full.");
        }
        world.acts.add("Defragment " + host + (member.id().equals(world.raft.leader) ? " as leader" : ""));
        blockedUntil.put(host, clock.elapsed().plus(pause));
        mostBlocked = Math.max(mostBlocked, blockedUntil.size());
        settle();
        return isBlocked(host)
                ? new Outcome.Unknown(InjectedFailures.noAnswer(deadline))
                : new Outcome.Done(List.of("defragmented"));
    }

    /// A member that dies meanwhile keeps its old file.
    void settle() {
        blockedUntil
                .keySet()
                .removeIf(host -> world.at(host).filter(found -> found.running).isEmpty());
        for (var host : List.copyOf(blockedUntil.keySet())) {
            if (clock.elapsed().compareTo(blockedUntil.get(host)) >= 0) {
                blockedUntil.remove(host);
                files.put(host, usedBytes());
            }
        }
    }

    /// What a write does on each member that applies it.
    void raiseIfFull() {
        world.raft.members.values().stream()
                .filter(member -> world.answers(member)
                        && fileBytes(member.peerUrls().getFirst().address()) >= quota)
                .map(member -> new Alarm(member.id(), Alarm.Kind.NOSPACE))
                .filter(alarm -> !world.raft.alarms.contains(alarm))
                .forEach(world.raft.alarms::add);
    }
}
