package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataPresence;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.Lineage;

/// Decides what a restore has made of the data on each host.
public record RestoredData(ClusterState seen) {
    /// Whether this host holds a log from before a restore, while the restored cluster serves. It can never rejoin.
    public boolean holdsOutdatedLog(Address host) {
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                && seen.clusterIdOn(host)
                        .filter(id -> seen.lineage().supersedes(clear.id(), id))
                        .isPresent();
    }

    /// Whether a restore has replaced the data on this host, whether or not the restored cluster serves.
    public boolean holdsDataFromBeforeRestore(Address host) {
        return seen.host(host)
                .flatMap(Lineage::logOn)
                .flatMap(own ->
                        seen.lineage().current().filter(now -> seen.lineage().supersedes(now, own)))
                .isPresent();
    }

    /// Whether this host holds a restored snapshot that has never served, and so has no write of its own. The log of a
    /// running etcd may be unread, but a restore gives its database one entry for each member.
    public boolean holdsUnusedRestore(Address host) {
        var data = seen.data(host).filter(found -> found.wal().isPresent()).orElse(null);
        var stored = seen.database(host)
                .filter(found -> DataPresence.ofDatabase(found.revision()).hasData())
                .orElse(null);
        if (data == null || stored == null || seen.findAnswerAt(host).isPresent()) {
            return false;
        }
        return data.end().isPresent()
                ? data.end().get().term() <= 1
                : stored.index() > 0 && stored.index() <= seen.endpoints().size();
    }

    /// Whether a cluster without quorum has such a restore on this host, under an id that cannot be its own: the bot
    /// expects another, or a member's log has another. That data is only a copy of somebody's file.
    public boolean holdsForeignRestore(Address host) {
        var id = seen.clusterIdOn(host).orElse(null);
        if (id == null || seen.lineage().knows(id) || !holdsUnusedRestore(host)) {
            return false;
        }
        var hasRival = seen.addresses().stream()
                .filter(other -> seen.clusterIdOn(other)
                        .filter(theirs -> !theirs.equals(id))
                        .isPresent())
                .anyMatch(other -> !holdsUnusedRestore(other) && !new RetiredHosts(seen).seemsRetired(other));
        return (hasRival || !seen.lineage().accepts(id)) && ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum;
    }
}
