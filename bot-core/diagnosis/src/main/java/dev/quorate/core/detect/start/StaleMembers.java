package dev.quorate.core.detect.start;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.members.Member;
import java.util.List;

/// The entries of one database that contradict the cluster's member list. etcd 3.6 would trust them.
///
/// - `learners`: the voters that the database still has as learners
public record StaleMembers(List<Member> learners, List<StoredMembers.One> removed) {
    public static StaleMembers of(List<StoredMembers.One> stored, ClusterHealth.Clear cluster) {
        var learners = stored.stream()
                .filter(StoredMembers.One::learner)
                .flatMap(one -> cluster.member(one.id()).filter(Member::voter).stream());
        var removed = stored.stream().filter(one -> cluster.member(one.id()).isEmpty());
        return new StaleMembers(learners.toList(), removed.toList());
    }
}
