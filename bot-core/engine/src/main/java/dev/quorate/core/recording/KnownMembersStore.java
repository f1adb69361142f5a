package dev.quorate.core.recording;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.observe.access.KnownMembers;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.port.store.RevisionStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps each cluster's [KnownMembers] in the database, where a standby finds them. A copy in the bot's own folder
/// serves the commands of the shell, and the watch while the database is unreachable.
public final class KnownMembersStore {
    private static final Logger LOG = LoggerFactory.getLogger(KnownMembersStore.class);

    private final Outbox database;
    private final RevisionStore folder;
    private final Map<ClusterName, KnownMembers> saved = new ConcurrentHashMap<>();

    public KnownMembersStore(Outbox database, RevisionStore folder) {
        this.database = database;
        this.folder = folder;
    }

    /// Lets the cluster's observations go on from the stored list.
    public void restore(ClusterReader cluster) {
        var configured = cluster.names().configured();
        var text = copyToFolder(configured.name()).or(() -> folder.members(configured.name()));
        var known = KnownMembers.parse(text, configured);
        cluster.names().members().restore(known);
        // A list that began with other endpoints must be replaced, or it would return when the edit is undone.
        if (text.stream().allMatch(known.text()::equals)) {
            saved.put(configured.name(), known);
        }
    }

    /// Renews the copy in the bot's folder, and returns it, if the database has the list.
    public Optional<String> copyToFolder(ClusterName cluster) {
        try {
            var stored = database.metadata(HistoryMarks.OWNER, key(cluster));
            stored.ifPresent(text -> saveInFolder(cluster, text));
            return stored;
        } catch (AuditRecord.StoreException e) {
            LOG.warn("the members of {} cannot be read from the store: {}", cluster, e.getMessage());
            return Optional.empty();
        }
    }

    /// Follows the member list of an observation that has its lineage and its open runs, and stores any change.
    /// Returns the observation without former members.
    public ClusterState follow(ClusterState seen, ClusterReader cluster) {
        var members = cluster.names().members();
        var shown = members.retireFormerMembers(seen);
        if (!members.known().equals(saved.get(seen.name()))) {
            save(cluster);
        }
        return shown;
    }

    /// A failure is tried again with the next observation.
    private synchronized void save(ClusterReader cluster) {
        var name = cluster.inventory().name();
        var known = cluster.names().members().known();
        saveInFolder(name, known.text());
        try {
            database.markDelivered(HistoryMarks.OWNER, List.of(), Map.of(key(name), known.text()));
            saved.put(name, known);
        } catch (AuditRecord.StoreException e) {
            LOG.warn("the members of {} were not stored: {}", name, e.getMessage());
        }
    }

    private void saveInFolder(ClusterName cluster, String text) {
        if (!folder.members(cluster).equals(Optional.of(text))) {
            folder.saveMembers(cluster, text);
        }
    }

    private static String key(ClusterName cluster) {
        return "members/" + cluster;
    }
}
