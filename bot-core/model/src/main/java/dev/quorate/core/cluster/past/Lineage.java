package dev.quorate.core.cluster.past;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.keys.Clients;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Genesis;
import dev.quorate.core.cluster.members.MemberId;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The history of a cluster's ids. A restore gives a cluster another id, and an earlier id can come back: from an old
/// disk, or when hosts with empty disks bootstrap from their static list.
///
/// - `had`: the ids under which it has served, oldest first. An id that it returned to on purpose is listed again
/// - `own`: the ids that need no further proof: the pinned one, or else that of the latest plan, and all that the
///   bot's restores connect with it. Empty if any cluster is accepted
/// - `reached`: the highest revision that it is known to have had, under any id
/// - `heldDown`: the hosts of replacements, recoveries and restores that did not finish, and those that have yet to
///   join a cluster made from a learner's database. They seem retired, and are not
/// - `setAside`: the id that each restore has replaced, by the suffix under which it set the old data aside
/// - `continuity`: whether it still serves the history that the bot has seen
/// - `oldestKeys`: the first keys of that history, in hex, each with the revision that created it
/// - `stops`: the hosts of the members that `stop member` has stopped, and no later plan has started or emptied
/// - `clients`: the programs that use it, as last read
/// - `v2`: the v2 store of the history that the bot has seen
/// - `trail`: where its data was
@Copyable
public record Lineage(
        List<ClusterId> had,
        Set<ClusterId> own,
        long reached,
        Set<Address> heldDown,
        Map<String, ClusterId> setAside,
        RecordedSnapshotUses snapshots,
        Continuity continuity,
        Map<String, Long> oldestKeys,
        Map<Address, PlannedStop> stops,
        Clients clients,
        V2Store v2,
        DataTrail trail)
        implements LineageBuilder.With {
    public static final Lineage UNKNOWN = new Lineage(
            List.of(),
            Set.of(),
            0,
            Set.of(),
            Map.of(),
            RecordedSnapshotUses.NONE,
            Continuity.unchecked(),
            Map.of(),
            Map.of(),
            Clients.UNKNOWN,
            V2Store.OFF,
            DataTrail.NONE);

    /// What etcd takes if no `initial-cluster-token` is set.
    private static final String DEFAULT_TOKEN = "etcd-cluster";

    private static final String PREDECESSOR_INFIX = "-after-";

    public Lineage {
        had = List.copyOf(had);
        own = Set.copyOf(own);
        heldDown = Set.copyOf(heldDown);
        setAside = Map.copyOf(setAside);
        oldestKeys = Map.copyOf(oldestKeys);
        stops = Map.copyOf(stops);
    }

    public Lineage withNoticed(List<RecordedSnapshotUses.NoticedDeletion> notes) {
        var known = snapshots.withNoticed(notes);
        return withSnapshots(known);
    }

    /// The id of the data in this directory, if a restore has set it aside there.
    public Optional<ClusterId> clusterSetAsideIn(String path) {
        return Optional.ofNullable(setAside.get(path.substring(path.lastIndexOf('.') + 1)));
    }

    /// A cluster of which only this id is known.
    public static Lineage of(ClusterId id) {
        return Lineage.UNKNOWN.withHad(List.of(id)).withOwn(Set.of(id));
    }

    /// Whether a cluster with this id may be worked on.
    public boolean accepts(ClusterId id) {
        return own.isEmpty() || own.contains(id);
    }

    public boolean knows(ClusterId id) {
        return had.contains(id) || own.contains(id);
    }

    /// The id that it should have now.
    public Optional<ClusterId> current() {
        return had.isEmpty() ? Optional.empty() : Optional.of(had.getLast());
    }

    /// Whether the data under `earlier` was given up for that under `later`, and never taken up again. A restore that
    /// did not get as far as serving is earlier than everything.
    public boolean supersedes(ClusterId later, ClusterId earlier) {
        return knows(earlier) && had.lastIndexOf(earlier) < had.indexOf(later);
    }

    /// Adds the ids that the static lists of its hosts give. The audit record need not have them: the list may have
    /// been rewritten, or the cluster restored before the bot first saw it.
    public Lineage withFoundersIn(List<HostView> hosts) {
        var founded = hosts.stream()
                .filter(host -> logOn(host).filter(this::knows).isPresent())
                .flatMap(host -> foundedBy(host).stream())
                .filter(id -> !knows(id))
                .distinct();
        return withHad(Stream.concat(founded, had.stream()).toList());
    }

    /// Adds what an observation has seen. Without an audit record, that is all there is to know.
    public Lineage withSighting(Sighting sighting) {
        var ids = had.isEmpty() ? List.of(sighting.cluster()) : had;
        return withHad(ids).withReached(Math.max(reached, sighting.revision()));
    }

    /// The token for a restore. It names the id that the restore replaces, which the audit record would otherwise
    /// lack if only the configuration has it.
    public String token(String unique) {
        return unique + current().map(id -> PREDECESSOR_INFIX + id.hex()).orElse("");
    }

    /// The id that the restore with this token replaced, if the token names it.
    public static Optional<ClusterId> replacedWith(String token) {
        var at = token.lastIndexOf(PREDECESSOR_INFIX);
        return at < 0 ? Optional.empty() : ClusterId.parse(token.substring(at + PREDECESSOR_INFIX.length()));
    }

    /// The ids that it is known by, the current one first: `7de2 or 6c85`.
    public String words() {
        var byHex = Comparator.comparing(ClusterId::hex);
        return Stream.concat(had.reversed().stream(), own.stream().sorted(byHex))
                .filter(own::contains)
                .distinct()
                .map(ClusterId::hex)
                .collect(Collectors.joining(" or "));
    }

    /// The cluster whose log lies on this host.
    public static Optional<ClusterId> logOn(HostView host) {
        return host.wal().map(WalIdentity::cluster);
    }

    /// The cluster that this host would bootstrap if its disk were empty.
    public static Optional<ClusterId> foundedBy(HostView host) {
        return genesisOf(host).map(Genesis::clusterId);
    }

    /// Whether a host's static list gives this id. Such a member was not added: it is listed since the cluster began.
    public static boolean isFounder(MemberId member, List<HostView> hosts) {
        return hosts.stream()
                .flatMap(host -> genesisOf(host).stream())
                .anyMatch(genesis -> genesis.memberIds().containsValue(member));
    }

    private static Optional<Genesis> genesisOf(HostView host) {
        return host.unit().flatMap(unit -> {
            var token = unit.setting("ETCD_INITIAL_CLUSTER_TOKEN").orElse(DEFAULT_TOKEN);
            return unit.setting("ETCD_INITIAL_CLUSTER").flatMap(list -> Genesis.of(token, Genesis.parseFounders(list)));
        });
    }
}
