package dev.quorate.core.detect;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copy;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.KeptCopies;
import dev.quorate.core.cluster.Snapshot;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Chooses what a cluster without quorum is rebuilt from: the furthest data on a host, or a snapshot that has more.
public record LastResort(ClusterState seen) {
    /// The hosts that cannot take part as they are.
    List<Address> away() {
        return seen.hosts().stream()
                .map(HostView::address)
                .filter(host -> GoneHost.isAway(host, seen) || isDismantled(host))
                .toList();
    }

    /// The hosts that a recovery or a restore must be told to leave out.
    private List<Address> silent() {
        return away().stream().filter(host -> GoneHost.isAway(host, seen)).toList();
    }

    /// Whether the host answers, has a member's endpoint, and has nothing any more that could start etcd.
    private boolean isDismantled(Address host) {
        return seen.facts(host)
                        .filter(facts -> facts.owner() instanceof HostView.Nobody)
                        .isPresent()
                && seen.voterHosts().contains(host);
    }

    /// Returns the host with the furthest data. A recovery is refused while any host has more, also one whose log is
    /// damaged. Data that could not be read comes last, and among equals a voter comes first.
    public Optional<Address> survivor() {
        return survivors().stream().findFirst();
    }

    /// The furthest first.
    List<Address> survivors() {
        var away = away();
        var hosts = Stream.concat(seen.voterHosts().stream().sorted(), seen.addresses().stream())
                .distinct()
                .filter(host -> !seen.isRetired(host) && !away.contains(host) && mayHaveData(host))
                .toList();
        return Copy.furthestFirst(hosts, host -> Copy.on(host, seen));
    }

    private boolean mayHaveData(Address host) {
        return Copy.on(host, seen)
                .map(copy -> !copy.isEmpty() || isNeverWritten())
                .orElseGet(() -> seen.data(host)
                        .filter(data -> data.wal().isPresent() && !data.damaged())
                        .isPresent());
    }

    private boolean isNeverWritten() {
        return seen.lineage().reached() <= 1
                && seen.catalog().all().stream().allMatch(snapshot -> snapshot.revision() <= 1);
    }

    /// Returns the snapshot to restore: the furthest one, if it has more than every host.
    Optional<Snapshot> snapshot(Optional<Address> survivor) {
        return survivor.isEmpty()
                ? seen.catalog().bestToRestore()
                : survivor.flatMap(host -> Copy.on(host, seen))
                        .flatMap(copy -> new KeptCopies(seen)
                                .snapshotsAheadOf(copy).stream().findFirst());
    }

    public BotCommand recovery(Address survivor) {
        return BotCommand.recover(survivor).losing(silent());
    }

    public BotCommand restore(Snapshot snapshot) {
        var catalog = seen.catalog();
        return (catalog.latest().filter(catalog::isOnDisk).equals(Optional.of(snapshot))
                        ? BotCommand.RESTORE_LATEST
                        : BotCommand.restore(snapshot))
                .losing(silent());
    }
}
