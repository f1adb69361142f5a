package dev.quorate.core.backup;

import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Provenance;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.port.Brake;
import dev.quorate.core.port.SecondPlace;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings snapshots back from the second place.
record Fetching(Backups backups, SecondPlace place) {
    private static final Logger LOG = LoggerFactory.getLogger(Fetching.class);

    /// Returns the newest and the furthest of these copies, as far as they are ahead of all that the bot has.
    List<Snapshot> ahead(List<Snapshot> copies) {
        var own = backups.folder().snapshots().stream()
                .filter(one -> !one.is(Proof.Kind.DAMAGED))
                .toList();
        return Stream.of(Comparator.comparing(Snapshot::at), Comparator.comparingLong(Snapshot::revision))
                .flatMap(order -> copies.stream()
                        .max(order)
                        .filter(best -> own.stream().allMatch(one -> order.compare(best, one) > 0))
                        .stream())
                .distinct()
                .toList();
    }

    void fetch(Snapshot copy, Brake brake) throws IOException {
        if (!place.canOpen()) {
            throw new IOException("I have only the public key. Set `key-file` under `copy-to`, and reload me");
        }
        backups.needRoom(copy.bytes());
        try (var bytes = place.open(copy.fileName(), brake)) {
            backups.folder()
                    .receive(
                            copy.with(Provenance.by(Provenance.Maker.FETCH).copiedTo(place.name())),
                            bytes,
                            backups.keepingRoom(0, brake));
        }
        LOG.info("fetched {} from {}", copy.fileName(), place.name());
    }
}
