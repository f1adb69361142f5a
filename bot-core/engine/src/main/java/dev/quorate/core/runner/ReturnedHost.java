package dev.quorate.core.runner;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.DataTrail.Retirement;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.recording.Machine;
import java.util.Optional;

/// Decides whether the etcd on a retired host is still the one that people have agreed to stop. `seen` must have the
/// cluster's lineage.
record ReturnedHost(Address host, Retirement retirement, ClusterState seen) {
    enum Identity {
        OLD_INSTALLATION,
        OTHER_MACHINE,
        OTHER_INSTALLATION,
        MEMBER_AGAIN,
        UNKNOWN
    }

    /// `known` is the machine on which the host's member last served.
    Identity judge(Optional<Machine> known) {
        var before = known.orElse(null);
        var view = seen.host(host).orElse(null);
        if (before == null || !(view instanceof HostView.Reached(_, _, var facts))) {
            return Identity.UNKNOWN;
        }
        var rest = withoutRetiredHosts();
        var isIntact = ClusterHealth.of(rest) instanceof ClusterHealth.Clear health
                && seen.lineage().accepts(health.id())
                && new Copies(rest, health).lost().isEmpty();
        if (isIntact && !ClusterHealth.of(rest).isKnownNonMember(host)) {
            return Identity.MEMBER_AGAIN;
        }
        if (!before.id().equals(facts.machineId())) {
            return Identity.OTHER_MACHINE;
        }
        var now = Machine.of(view);
        if (now.isEmpty() || !new RetiredHosts(seen).isRetiredByPlan(host)) {
            return Identity.UNKNOWN;
        }
        if (!now.get().equals(before) || !hasOnlyKnownPeers() || !hasOwnData(view)) {
            return Identity.OTHER_INSTALLATION;
        }
        return isIntact || servesNewDataApartFrom(rest) ? Identity.OLD_INSTALLATION : Identity.UNKNOWN;
    }

    /// While the cluster is down or has lost its data, the host may be joining it, or its old data may be the best that
    /// serves. Only a cluster that it has founded is certainly neither.
    private boolean servesNewDataApartFrom(ClusterState rest) {
        return seen.isServingAt(host)
                && hasNewData(host, retirement, seen)
                && rest.answered().stream()
                        .flatMap(answer -> answer.listedMembers().stream())
                        .noneMatch(member -> member.isAt(host));
    }

    /// The cluster as it is without this host, and without the others that have come back with it.
    ClusterState withoutRetiredHosts() {
        return seen.withoutEndpointsOn(seen.addresses().stream()
                .filter(other -> other.equals(host) || new RetiredHosts(seen).isRetiredByPlan(other))
                .toList());
    }

    boolean isLocked() {
        return seen.unit(host).stream().anyMatch(unit -> unit.isStartLocked() && unit.stopped());
    }

    /// Whether etcd has founded a cluster on this host since its retirement.
    static boolean hasNewData(Address host, Retirement retirement, ClusterState seen) {
        var isUnknownCluster =
                seen.wal(host).stream().anyMatch(log -> !seen.lineage().knows(log.cluster()));
        return isUnknownCluster || seen.isFoundedAfter(retirement.at(), host);
    }

    /// An etcd that works with hosts outside the configuration has become part of another cluster.
    private boolean hasOnlyKnownPeers() {
        return seen.findAnswerAt(host).stream()
                .filter(answer -> answer.isServing() && hasNewData(host, retirement, seen))
                .flatMap(answer -> answer.listedMembers().stream())
                .allMatch(member -> seen.addresses().stream().anyMatch(member::isAt));
    }

    /// The old installation has no data, the cluster's, or what its own settings found. Other data was put there. A
    /// restore by hand can have a founder's ids, but it has more revisions than its new log has entries.
    private boolean hasOwnData(HostView view) {
        var isRestored = hasNewData(host, retirement, seen)
                && seen.findAnswerAt(host).stream()
                        .anyMatch(answer ->
                                answer.status().revision() > answer.status().raftIndex() + 1);
        return !isRestored
                && Lineage.logOn(view).stream()
                        .allMatch(id -> seen.lineage().knows(id)
                                || Lineage.foundedBy(view).equals(Optional.of(id)));
    }
}
