package dev.quorate.core.detect.survey;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.survey.Candidate.Condition;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Tells which cluster id gives way, where the members' logs have several.
///
/// - `displaced`: the hosts whose data the advised recovery sets aside
record ClusterIdRanking(ClusterState seen, List<Candidate> members, Supplier<List<Address>> displaced) {

    boolean isOutdated(Address host) {
        var all = members.stream().filter(Candidate::hasLog).toList();
        var logs = all.stream().filter(one -> !isDamagedRival(one, all)).toList();
        return all.stream()
                .filter(one -> one.host().equals(Optional.of(host)))
                .anyMatch(own -> !logs.contains(own) || logs.stream().anyMatch(rival -> givesWay(own, rival, logs)));
    }

    /// An unread volume is assumed to have the current cluster id. If it is damaged, that must not rule out older data
    /// that was read, because nobody can move its files aside before a run has given it a helper. Nor must unusable
    /// data that the recovery sets aside.
    private boolean isDamagedRival(Candidate one, List<Candidate> logs) {
        var host = one.host().orElseThrow();
        var isUnread = one.condition() == Condition.DAMAGED && seen.data(host).isEmpty();
        return logs.stream().anyMatch(other -> copyOrId(other).isOutdatedBy(copyOrId(one)))
                && (isUnread || (one.isObstacle() && displaced.get().contains(host)));
    }

    private boolean givesWay(Candidate own, Candidate rival, List<Candidate> logs) {
        var id = own.cluster().orElseThrow();
        var theirs = logs.stream()
                .filter(one -> one.cluster().equals(rival.cluster()))
                .toList();
        if (theirs.contains(own)) {
            return false;
        }
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.id().equals(id)) {
            var unique = new Copies(seen, health).unique();
            if (theirs.stream()
                    .anyMatch(one -> one.condition() == Condition.UNREAD
                            || unique.contains(one.host().orElseThrow()))) {
                return true;
            }
        }
        return logs.stream()
                .filter(one -> one.cluster().equals(Optional.of(id)))
                .allMatch(one -> theirs.stream().anyMatch(other -> copyOrId(one).isOutdatedBy(copyOrId(other))));
    }

    private Copy copyOrId(Candidate member) {
        return member.copy().orElseGet(() -> Copy.unread(member.cluster().orElseThrow(), seen.lineage()));
    }
}
