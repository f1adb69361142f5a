package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.keys.KeyHistory;
import dev.quorate.core.cluster.keys.Usage;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.ToLongFunction;

/// The members' database files: what fills them, and how compacting and defragmenting change that. As in etcd, a
/// defragmentation outlasts its caller, and its member keeps voting. Guarded by its cluster.
class SimulatedDatabaseFiles {
    static final long EMPTY_FILE_BYTES = 20_480;

    final SimulationState world;
    final Clock clock;
    final Map<SimulatedMemberData, Long> fileSizes = new HashMap<>();

    long live = 16_384;
    long history;
    long quota = 2L << 30;
    boolean holdsKubernetes;
    List<Clients.PatroniScope> patroniScopes = List.of();
    Duration defragPause = Duration.ZERO;
    int mostBlocked;
    /// Counts the keys up to a change.
    ToLongFunction<SimulatedRevision> keyCounter = change -> change.keyCount;

    private final Map<Address, Duration> blockedUntil = new HashMap<>();

    SimulatedDatabaseFiles(SimulationState world, Clock clock) {
        this.world = world;
        this.clock = clock;
    }

    long fileBytes(Address host) {
        return dataOn(host).map(fileSizes::get).orElse(Math.max(EMPTY_FILE_BYTES, usedBytes()));
    }

    void setFileSize(Address host, long bytes) {
        dataOn(host).ifPresent(data -> fileSizes.put(data, bytes));
    }

    Optional<SimulatedMemberData> dataOn(Address address) {
        return world.findHost(address).flatMap(host -> host.data);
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

    Contents readContents(Address host, Set<Vitals.Part> parts) {
        var keys = new Usage.Prefix(holdsKubernetes ? "/registry/pods/" : "/service/", 40, live, history);
        return new Contents(
                Optional.of(holdsKubernetes).filter(_ -> parts.contains(Vitals.Part.KUBERNETES)),
                Optional.<Usage>of(new Usage.Read(fileBytes(host), fileBytes(host) - usedBytes(), List.of(keys)))
                        .filter(_ -> parts.contains(Vitals.Part.USAGE)),
                dataOn(host)
                        .filter(_ -> parts.contains(Vitals.Part.KEY_HISTORY))
                        .map(data -> KeyHistory.read(
                                KeyCount.of(data.revision, keyCounter.applyAsLong(data.newestChange)),
                                data.compactRevision,
                                revision -> OptionalLong.of(
                                        keyCounter.applyAsLong(data.newestChange.atRevision(revision))))),
                parts.contains(Vitals.Part.CLIENTS)
                        ? Optional.of(new Clients(holdsKubernetes, patroniScopes, false, false))
                        : Optional.empty(),
                Optional.empty());
    }

    CallOutcome compact(SimulatedMember via, long revision) {
        via.leader.ifPresent(leader -> world.raft.commit(leader, data -> data.compactRevision = revision));
        world.appliedActions.add("Compact " + revision);
        history = 0;
        return new CallOutcome.Done(List.of("compacted to revision " + revision));
    }

    CallOutcome defragment(SimulatedMember member, Duration deadline) {
        var host = member.host.address;
        if (member.isLearner()) {
            return new CallOutcome.Refused(host + " is a learner and does not accept this call.");
        }
        if (member.host.freeBytes < usedBytes()) {
            return new CallOutcome.Refused("The data disk of " + host + " is full.");
        }
        world.appliedActions.add("Defragment " + host + (member.isLeader() ? " as leader" : ""));
        blockedUntil.put(host, clock.elapsed().plus(defragPause));
        mostBlocked = Math.max(mostBlocked, blockedUntil.size());
        finishPendingWork();
        return isBlocked(host)
                ? new CallOutcome.Unknown(SimulatedEtcdApi.describeTimeout(deadline))
                : new CallOutcome.Done(List.of("defragmented"));
    }

    /// A member that dies meanwhile keeps its old file.
    void finishPendingWork() {
        blockedUntil
                .keySet()
                .removeIf(host ->
                        world.findHost(host).filter(found -> found.running).isEmpty());
        for (var host : List.copyOf(blockedUntil.keySet())) {
            if (clock.elapsed().compareTo(blockedUntil.get(host)) >= 0) {
                blockedUntil.remove(host);
                setFileSize(host, usedBytes());
            }
        }
    }

    /// What a write does on each member that applies it.
    void raiseNoSpaceIfFull() {
        world.hosts.stream()
                .flatMap(host -> host.process.stream())
                .filter(member -> fileBytes(member.host.address) >= quotaOf(member))
                .forEach(member -> member.leader.ifPresent(leader -> world.raft.commit(
                        leader,
                        data -> data.alarms = SimulatedMemberData.appendDistinct(
                                data.alarms, new Alarm(member.data.member, Alarm.Kind.NOSPACE)))));
    }
}
