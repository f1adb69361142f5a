package dev.quorate.core.observe;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.AsideCopy;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.DatabaseEnd;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Reads the revisions of the data directories that were set aside on the hosts. They may be the highest there are,
/// and clients may have seen them.
record SetAsideDataReader(ClusterReader cluster, Clock clock) {
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /// The names of data that an undo or the advice has moved out of the way of other data.
    private static final Pattern DISCARDED = Pattern.compile("/member\\.(restored-|older)[^/]*$");

    /// Only without a quorum, or if the cluster has lost data. Otherwise it has more than any of these copies.
    ClusterState addSetAsideCopies(ClusterState seen) throws InterruptedException {
        var isNeeded = seen.health() instanceof ClusterHealth.Clear health
                ? new Copies(seen, health).lost().isPresent()
                : seen.health() instanceof ClusterHealth.NoQuorum;
        return isNeeded
                ? seen.beside(BatchRunner.mapThrottled(seen.hosts(), host -> readCopies(host, seen)).stream()
                        .flatMap(List::stream)
                        .toList())
                : seen;
    }

    ClusterState addSetAsideCopy(Address host, String path, ClusterState seen) {

        return seen.beside(Stream.concat(seen.aside().stream(), readCopy(host, path, seen).stream())
                .toList());
    }

    private List<AsideCopy> readCopies(HostView host, ClusterState seen) {
        var copies = new ArrayList<AsideCopy>();
        for (var path : KeptCopies.pathsOn(host)) {
            seen.aside().stream()
                    .filter(copy ->
                            copy.host().equals(host.address()) && copy.path().equals(path))
                    .findFirst()
                    .or(() -> readCopy(host.address(), path, seen))
                    .ifPresent(copies::add);
        }
        return copies;
    }

    private Optional<AsideCopy> readCopy(Address host, String path, ClusterState seen) {
        return cluster.hosts()
                .readSetAsideDatabase(host, path, DEADLINE)
                .filter(stored -> !isDiscardedRestore(path, stored))
                .map(stored -> new StoredDataReader(cluster, clock).compareWithCluster(stored, seen))
                .map(stored -> new AsideCopy(host, path, stored));
    }

    /// Its revision was raised, so it would outrank the copies that have more writes. A restore gives its database
    /// one entry for each member, and any write adds another.
    private static boolean isDiscardedRestore(String path, DatabaseEnd stored) {
        return DISCARDED.matcher(path).find()
                && stored.index() > 0
                && stored.index() <= stored.members().size();
    }
}
