package dev.quorate.core.observe;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the revisions of the data directories that were set aside on the hosts, or that etcd has left. They may
/// be the highest there are, and clients may have seen them.
record SetAsideDataReader(ClusterReader cluster, Clock clock) {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /// The names of data that an undo or the advice has moved out of the way of other data.
    private static final Pattern DISCARDED = Pattern.compile("/member\\.(restored-|older)[^/]*$");

    /// Only without a quorum, or if the cluster has lost data. Otherwise it has more than any of these copies.
    ClusterState addSetAsideCopies(ClusterState seen) throws InterruptedException {
        var isNeeded = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? new Copies(seen, health).lost().isPresent()
                : ClusterHealth.of(seen) instanceof ClusterHealth.NoQuorum;
        return isNeeded
                ? seen.withAside(BatchRunner.mapThrottled(seen.hosts(), host -> readCopies(host, seen)).stream()
                        .flatMap(List::stream)
                        .toList())
                : seen;
    }

    ClusterState addSetAsideCopy(Address host, String path, ClusterState seen) {

        return seen.withAside(Stream.concat(seen.aside().stream(), readCopy(host, path, seen).stream())
                .toList());
    }

    private List<AsideCopy> readCopies(HostView host, ClusterState seen) {
        var kept = new KeptCopies(seen);
        var at = host.address();
        var copies = new ArrayList<AsideCopy>();
        for (var path : KeptCopies.pathsOn(host)) {
            kept.findAt(at, path).or(() -> readCopy(at, path, seen)).ifPresent(copies::add);
        }
        for (var folder : kept.listEarlierFolders(host)) {
            var path = folder + "/member";
            kept.findAt(at, path)
                    .or(() -> readCopy(at, path, seen))
                    .or(() -> isEmpty(host, folder) ? Optional.of(AsideCopy.of(at, path, 1)) : Optional.empty())
                    .ifPresent(copies::add);
        }
        return copies;
    }

    /// Whether it is seen to have no data, as at revision 1. A folder whose disk is not mounted may have some.
    private boolean isEmpty(HostView host, String folder) {
        var wal = host.unit().flatMap(HostView.UnitFacts::walDirectory).orElse("");
        var focus = new HostFocus(host.address(), "", folder, wal);
        return cluster.hosts()
                .observe(host.address(), Optional.of(focus), DEADLINE)
                .seen()
                .filter(facts -> facts.symptoms().absentMounts().isEmpty())
                .flatMap(HostView.Facts::data)
                .filter(data -> data.path().equals(folder) && !data.hasMember())
                .isPresent();
    }

    private Optional<AsideCopy> readCopy(Address host, String path, ClusterState seen) {
        return cluster.hosts()
                .readSetAsideDatabase(host, path, DEADLINE)
                .filter(stored -> !isDiscardedRestore(path, stored))
                .map(stored -> new StoredDataReader(cluster, clock).compareWithCluster(stored, seen))
                .map(stored -> AsideCopy.of(host, path, stored));
    }

    /// Its revision was raised, so it would outrank the copies that have more writes. A restore gives its database
    /// one entry for each member, and any write adds another.
    private static boolean isDiscardedRestore(String path, DatabaseEnd stored) {
        return DISCARDED.matcher(path).find()
                && stored.index() > 0
                && stored.index() <= stored.members().size();
    }
}
