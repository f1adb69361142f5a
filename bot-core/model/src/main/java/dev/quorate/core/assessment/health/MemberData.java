package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// How far the data of one healthy voter goes, as its own endpoint reports it.
///
/// - `revision`: read first
/// - `committed`, `applied`: the log's indexes, read next, so `revision` depends on no entry after `committed`
/// - `later`: the revision again, read last
public record MemberData(
        Member member,
        Url endpoint,
        long revision,
        long committed,
        long applied,
        long later,
        long bytes,
        Optional<DataHash> hash,
        V2Store v2) {

    /// The data of all healthy voters that answer.
    public static List<MemberData> of(ClusterState seen, ClusterHealth.Clear health) {
        return health.healthyVoters().stream()
                .flatMap(member -> seen.answeringAs(member.id()).stream()
                        .filter(EndpointView.Answered::isServing)
                        .map(view -> of(
                                member, view, Optional.ofNullable(seen.hashes().get(member.id())))))
                .toList();
    }

    private static MemberData of(Member member, EndpointView.Answered view, Optional<DataHash> hash) {
        var status = view.status();
        var first = status.revision();
        var later = ((EndpointView.Current) view.reading()).revision();
        var bytes = status.dbInUseBytes();
        return new MemberData(
                member,
                view.endpoint(),
                first,
                status.raftIndex(),
                status.appliedIndex(),
                later,
                bytes,
                hash,
                status.v2());
    }

    /// Returns the member with the highest revision, which includes every write that any member had acknowledged.
    public static Optional<MemberData> furthest(List<MemberData> all) {
        return all.stream().max(Comparator.comparingLong(MemberData::revision));
    }

    /// Checks whether this member has applied all log entries that produced the other's revision, yet has not reached
    /// that revision. Then it is not lagging: its data differs.
    public boolean lacks(MemberData other) {
        return applied >= other.committed && later < other.revision;
    }

    /// Groups the members so that none lacks data of another in its group. The highest revision comes first.
    public static List<List<MemberData>> groupByRevision(List<MemberData> all) {
        var groups = new ArrayList<List<MemberData>>();
        var left = new ArrayList<>(all);
        while (!left.isEmpty()) {
            var furthest = furthest(left).orElseThrow();
            var group = left.stream()
                    .filter(one -> one.equals(furthest) || !(one.lacks(furthest) || one.v2.conflictsWith(furthest.v2)))
                    .toList();
            groups.add(group);
            left.removeAll(group);
        }
        return groups;
    }
}
