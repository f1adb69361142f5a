package dev.quorate.core.cluster;

import dev.quorate.core.cluster.HostView.DataDirectory;

/// Compares a running cluster with data under another cluster id. Revisions say nothing here: a restore lets them jump
/// or go back. What counts is which id came later.
record OtherId(ClusterState seen, ClusterHealth.Clear cluster) {
    /// `isOlder`: whether the data was last written before that of all healthy members was created.
    Copies.Standing standing(HostView host, DataDirectory data, ClusterId id, boolean isOlder) {
        var lineage = seen.lineage();
        var isLacking = lineage.knows(id)
                ? lineage.knows(cluster.id()) && !lineage.supersedes(cluster.id(), id)
                : isOlder
                        && Lineage.foundedBy(host).filter(cluster.id()::equals).isPresent();
        if (!isLacking) {
            return new Copies.Covered();
        }
        if (data.end().isEmpty() && data.database().isEmpty()) {
            return data.damaged() ? new Copies.Ruined() : new Copies.Unread();
        }
        return data.database().filter(stored -> stored.revision() <= 1).isPresent()
                ? new Copies.Covered()
                : new Copies.Apart(why(id));
    }

    /// Whether the cluster has less than it had at this sighting, under whichever id that was.
    boolean hasLost(Sighting then) {
        var lineage = seen.lineage();
        if (then.cluster().equals(cluster.id())) {
            return then.revision() > cluster.revision();
        }
        return lineage.had().contains(cluster.id()) && lineage.supersedes(then.cluster(), cluster.id());
    }

    private String why(ClusterId id) {
        return "its data is of cluster " + id + ", while the healthy members answer as " + cluster.id()
                + (seen.lineage().supersedes(id, cluster.id()) ? ", an earlier id" : "");
    }
}
