package dev.quorate.core.backup;

import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.Url;
import dev.quorate.core.port.Brake;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Outcome;
import dev.quorate.core.port.SnapshotReader;
import java.io.IOException;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/// Takes one cluster's scheduled snapshots.
final class Taking {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);

    private final Backups backups;
    private final Clock clock;
    private final Consumer<Snapshot> onHeld;

    /// Each failure moves on to the next member, so that one sick member does not stop the schedule.
    private int failures;

    Taking(Backups backups, Clock clock, Consumer<Snapshot> onHeld) {
        this.backups = backups;
        this.clock = clock;
        this.onHeld = onHeld;
    }

    /// `last` is the newest sound snapshot so far.
    Snapshot take(Optional<Snapshot> last, Brake brake) throws IOException {
        brake.check();
        var members = backups.source().current();
        if (members.isEmpty()) {
            throw new IOException("no member answers me with a quorum");
        }
        var member = members.get(failures % members.size());
        if (member.status().version().generation() == Generation.V2) {
            throw new IOException("etcd 2 has no snapshots");
        }
        var bytes = member.status().dbBytes();
        // A repair begins with a snapshot of its own, which must fit as well.
        backups.needRoom(2 * bytes);
        if (last.isPresent()) {
            holdIfForked(last.get(), member.endpoint());
        }
        brake.check();
        // Hashes compare only between two compactions, and a long transfer may see one. So the hash comes first.
        var hash = backups.source().hash(member.endpoint(), member.status().revision());
        var saved = save(member.endpoint(), backups.keepingRoom(bytes, brake));
        var scheduled = saved.with(saved.provenance().scheduled(hash));
        backups.folder().note(scheduled);
        failures = 0;
        return scheduled;
    }

    /// A cluster that was wiped may have its old id, and a higher revision by now.
    private void holdIfForked(Snapshot last, Url endpoint) throws IOException {
        var lost = backups.folder()
                .lastChange(last)
                .filter(change -> Retention.canBeHeld(last) && backups.source().lacks(change, endpoint));
        if (lost.isPresent()) {
            var held =
                    Retention.held(last, "the write of revision " + lost.get().revision() + " was gone");
            backups.folder().note(held);
            onHeld.accept(held);
        }
    }

    private Snapshot save(Url endpoint, Brake brake) throws IOException {
        brake.check();
        var name = backups.prefix() + STAMP.format(clock.now()) + ".db";
        var watch = new Watch(endpoint, brake);
        var outcome = backups.source().save(name, endpoint, watch);
        if (outcome instanceof Outcome.Done) {
            return backups.named(name).orElseThrow(() -> new IOException(name + " was gone right after I saved it"));
        }
        failures++;
        if (watch.reason.isPresent()) {
            throw watch.reason.get();
        }
        throw new IOException(
                switch (outcome) {
                    case Outcome.Refused(var why) -> why;
                    case Outcome.NotNow(var why) -> why;
                    case Outcome.Unknown(var why) -> why;
                    case Outcome.Done _ -> "";
                });
    }

    /// A defragmentation that somebody else starts waits for our stream, and its member answers nobody meanwhile.
    private final class Watch implements SnapshotReader.Transfer {
        private final Url endpoint;
        private final Brake brake;
        private Duration looked = clock.elapsed();
        private Optional<IOException> reason = Optional.empty();

        Watch(Url endpoint, Brake brake) {
            this.endpoint = endpoint;
            this.brake = brake;
        }

        @Override
        public boolean goesOn(long bytes) {
            try {
                brake.check();
                if (clock.elapsed().minus(looked).compareTo(BETWEEN_LOOKS) >= 0) {
                    if (!backups.source().answers(endpoint)) {
                        throw new IOException(endpoint + " stopped answering, as in a defragmentation, so I let go");
                    }
                    looked = clock.elapsed();
                }
                return true;
            } catch (IOException e) {
                reason = Optional.of(e);
                return false;
            }
        }
    }
}
