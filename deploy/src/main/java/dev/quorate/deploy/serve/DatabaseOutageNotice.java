package dev.quorate.deploy.serve;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.port.store.Outbox;
import dev.quorate.core.run.Place;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.store.LeaderElection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Tells the rooms once that no bot can lead, because the shared database is away or refuses writes, and tells them
/// when that is over. Only the bot that has led last speaks, so that several bots do not repeat each other.
final class DatabaseOutageNotice {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseOutageNotice.class);

    /// A failover of the database takes less, and needs no word.
    private static final Duration GRACE = Duration.ofSeconds(20);

    private final List<Place> rooms;
    private final Clock clock;
    private Optional<Duration> dueAt = Optional.empty();
    private boolean isTold;

    DatabaseOutageNotice(Configuration configuration, Clock clock) {
        this.clock = clock;
        rooms = configuration.inventories().stream()
                .flatMap(cluster -> cluster.rooms().stream())
                .distinct()
                .map(room -> new Place(room, "announcement"))
                .toList();
    }

    void onTurnEnded() {
        dueAt = Optional.of(clock.elapsed().plus(GRACE));
    }

    /// Call it after each try to lead.
    void update(LeaderElection election, StorelessWatch storeless) {
        var failure = election.storeFailure();
        if (failure.isPresent()
                && !isTold
                && dueAt.filter(at -> clock.elapsed().compareTo(at) >= 0).isPresent()) {
            isTold = true;
            var text = "I cannot use my own database (not etcd's), because " + failure.get() + ".\n"
                    + "Until it is back I answer nothing here, and start no repair. `quorate diagnose` works on my"
                    + " machine.";
            rooms.forEach(room -> storeless.tell(room, new Notice.Answered(text)));
        } else if (failure.isEmpty()) {
            dueAt = Optional.empty();
            if (isTold) {
                tellOver(election.standbyStore().outbox());
            }
        }
    }

    private void tellOver(Outbox outbox) {
        var over = new Notice.Answered("My own database works again. If I did not answer a command, say it again.");
        try {
            outbox.put(
                    clock.now(),
                    rooms.stream().map(room -> new Outbox.Outgoing(room, over)).toList());
            isTold = false;
        } catch (StoreException e) {
            LOG.warn("the rooms have not heard that the store is back", e);
        }
    }
}
