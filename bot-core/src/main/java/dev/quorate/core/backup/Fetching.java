package dev.quorate.core.backup;

import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.port.Brake;
import dev.quorate.core.port.SecondPlace;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings snapshots back from the second place.
record Fetching(Backups backups, SecondPlace place) {
    private static final Logger LOG = LoggerFactory.getLogger(Fetching.class);

    /// Returns the newest and the furthest of these copies, as far as they are ahead of all that the bot has.
    /// The newest may be of a cluster that has lost its data, so the last one before a loss comes with it.
    List<Snapshot> ahead(List<Snapshot> copies) {
        var own = backups.folder().snapshots().stream()
                .filter(one -> !one.is(Proof.Kind.DAMAGED))
                .toList();
        var listed = copies.stream().map(Fetching::asFetched).toList();
        var newest = best(listed, own, Comparator.comparing(Snapshot::at));
        var furthest = best(listed, own, Comparator.comparingLong(Snapshot::revision));
        var beforeLoss = newest.flatMap(
                        _ -> new Retention(listed).toHold().stream().findFirst())
                .filter(held -> backups.named(held.fileName()).isEmpty());
        var byName = new LinkedHashMap<String, Snapshot>();
        Stream.of(newest, furthest, beforeLoss)
                .flatMap(Optional::stream)
                .forEach(one -> byName.put(one.fileName(), one));
        return List.copyOf(byName.values());
    }

    private static Snapshot asFetched(Snapshot copy) {
        var fetched = Provenance.by(Provenance.Maker.FETCH);
        return copy.with(copy.proof().map(fetched::with).orElse(fetched));
    }

    private static Optional<Snapshot> best(List<Snapshot> copies, List<Snapshot> own, Comparator<Snapshot> order) {
        return copies.stream().max(order).filter(best -> own.stream().allMatch(one -> order.compare(best, one) > 0));
    }

    /// What the place says of the keys is dropped, so the bot drills the snapshot itself.
    void fetch(Snapshot copy, Brake brake) throws IOException {
        if (!place.canOpen()) {
            throw new IOException("I have only the public key. Set `key-file` under `copy-to`, and reload me");
        }
        backups.needRoom(copy.bytes());
        var fetched = Provenance.by(Provenance.Maker.FETCH).copiedTo(place.name());
        try (var bytes = place.open(copy.fileName(), brake)) {
            backups.folder()
                    .receive(
                            copy.with(copy.provenance()
                                    .held()
                                    .map(fetched::heldBecause)
                                    .orElse(fetched)),
                            bytes,
                            backups.keepingRoom(0, brake));
        }
        LOG.info("fetched {} from {}", copy.fileName(), place.name());
    }
}
