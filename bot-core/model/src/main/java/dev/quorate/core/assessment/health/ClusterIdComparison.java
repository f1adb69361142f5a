package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.HostView.DataDirectory;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Lineage;

/// Compares a running cluster with data under another cluster id. Revisions say nothing here: a restore lets them jump
/// or go back. What counts is which id came later.
record ClusterIdComparison(ClusterState seen, ClusterHealth.Clear cluster) {
    Copies.Standing compareData(HostView host, DataDirectory data, ClusterId id) {
        var lineage = seen.lineage();
        var isLacking = lineage.knows(id)
                ? lineage.knows(cluster.id()) && !lineage.supersedes(cluster.id(), id)
                : isBootstrappedAgain(host);
        if (!isLacking) {
            return new Copies.Covered();
        }
        if (data.end().isEmpty() && data.database().isEmpty()) {
            return data.damaged() ? new Copies.Ruined() : new Copies.Unread();
        }
        return data.presence().isEmpty() ? new Copies.Covered() : new Copies.Apart(explainOtherId(id));
    }

    /// An unknown id is a stranger's, or that of a restore by hand. It counts only next to a cluster that came from
    /// this host's own static list, and is empty or has lost data.
    private boolean isBootstrappedAgain(HostView host) {
        return Lineage.foundedBy(host).filter(cluster.id()::equals).isPresent()
                && (cluster.presence(seen).isEmpty()
                        || seen.before().filter(this::hasLostDataSince).isPresent());
    }

    /// Whether the cluster has less than it had at this observation, under whichever id that was.
    boolean hasLostDataSince(Sighting earlier) {
        var lineage = seen.lineage();
        return earlier.cluster().equals(cluster.id())
                ? Copy.of(earlier, lineage).isAheadOf(Copy.of(cluster, seen))
                : lineage.had().contains(cluster.id()) && lineage.supersedes(earlier.cluster(), cluster.id());
    }

    private String explainOtherId(ClusterId id) {
        return "that data belongs to cluster " + id + ", while the healthy members belong to cluster " + cluster.id()
                + (seen.lineage().supersedes(id, cluster.id()) ? ", which is an earlier id" : "");
    }
}
