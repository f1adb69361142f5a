package dev.quorate.core.rehearsal;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A member's running etcd, with what it holds only in memory. Guarded by its cluster.
final class SimulatedMember {
    final SimulatedHost host;
    final SimulatedMemberData data;
    /// The quota in the settings that it was started with.
    final Optional<Long> quota;
    /// The changes that were proposed here while there was no leader.
    final List<Change> pendingChanges = new ArrayList<>();
    /// How far each member has followed while this one led.
    final Map<MemberId, Long> matchIndexes = new HashMap<>();

    Optional<SimulatedMember> leader = Optional.empty();
    /// etcd answers no client until it has had a leader once.
    boolean isReady;

    private final String name;

    SimulatedMember(SimulatedHost host, SimulatedMemberData data) {
        this.host = host;
        this.data = data;
        var settings = host.environment();
        name = settings.getOrDefault("ETCD_NAME", "default");
        quota = Optional.ofNullable(settings.get("ETCD_QUOTA_BACKEND_BYTES"))
                .map(Long::valueOf)
                .map(bytes -> bytes < 0 ? Long.MAX_VALUE : bytes);
    }

    boolean isLeader() {
        return leader.equals(Optional.of(this));
    }

    boolean answersClients() {
        return isReady && host.isAnswering();
    }

    boolean isLearner() {
        return data.findMember(data.member).filter(Member::learner).isPresent();
    }

    boolean knowsAsRemoved(SimulatedMember other) {
        return data.cluster.equals(other.data.cluster) && data.removedIds.contains(other.data.member);
    }

    /// Puts its name and client URL into the leader's member list, once after each start.
    void publishAttributes(SimulatedMemberData leaderData) {
        if (!isReady) {
            leaderData
                    .findMember(data.member)
                    .ifPresent(
                            own -> leaderData.putMember(own.withName(name).withClientUrls(List.of(host.clientUrl()))));
        }
    }
}
