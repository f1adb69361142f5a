package dev.quorate.core.backup;

import dev.quorate.core.cluster.EndpointView;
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

/// Takes one cluster's scheduled snapshots.
final class Taking {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);

    private final Backups ports;
    private final Clock clock;
    private final KnownSnapshots known;
    private final Told notifier;

    /// Each failure moves on to the next member, so that one sick member does not stop the schedule.
    private int failures;

    Taking(KnownSnapshots known, Told notifier) {
        this.known = known;
        this.notifier = notifier;
        ports = known.ports();
        clock = known.clock();
    }

    Snapshot take(Brake cancel) throws IOException {
        cancel.check();
        var check = new MajorityCheck(ports, clock, cancel);
        var seen = check.look(known.lineage());
        if (seen.answered().stream().anyMatch(view -> view.status().version().generation() == Generation.V2)) {
            throw new IOException("etcd 2 has no snapshots");
        }
        var bytes = seen.answered().stream()
                .mapToLong(view -> view.status().dbBytes())
                .max()
                .orElseThrow();
        // A repair begins with a snapshot of its own, which must fit as well.
        ports.needRoom(2 * bytes);
        var last = known.onDisk().sound().filter(Snapshot::isScheduled).findFirst();
        var differed = last.flatMap(one -> one.provenance().agreement())
                .filter(then -> !then.differing().isEmpty());
        // Hashes compare only between two compactions, and a long transfer may see one. So they come first.
        var candidates = check.candidates(seen, differed.isPresent());
        var chosen = candidates.get(failures % candidates.size());
        var endpoint = chosen.member().endpoint();
        var hash = chosen.hash()
                .or(() -> ports.source().hash(endpoint, chosen.member().status().revision()));
        if (last.isPresent()) {
            holdIfForked(last.get(), chosen.member());
        }
        var saved = save(endpoint, ports.keepingRoom(bytes, cancel));
        known.update(saved, noted -> known.afterAllCopies(noted).scheduled(hash).compared(chosen.agreement()));
        failures = 0;
        notifier.compared(chosen);
        return saved;
    }

    /// A cluster that was wiped may have its old id, and a higher revision by now.
    private void holdIfForked(Snapshot last, EndpointView.Answered member) throws IOException {
        var id = member.status().clusterId();
        var lost = ports.folder()
                .lastChange(last)
                .filter(_ -> last.provenance().held().isEmpty()
                        && last.provenance().cluster().orElse(id).equals(id))
                .filter(change -> ports.source().lacks(change, member.endpoint()));
        if (lost.isPresent()) {
            var why = "the write of revision " + lost.get().revision() + " was gone";
            known.update(last, noted -> noted.heldBecause(why));
            notifier.say(notifier.text().held(last.with(last.provenance().heldBecause(why))));
        }
    }

    private Snapshot save(Url endpoint, Brake cancel) throws IOException {
        cancel.check();
        var name = ports.prefix() + STAMP.format(clock.now()) + ".db";
        var watch = new Watch(endpoint, cancel);
        var outcome = ports.source().save(name, endpoint, watch);
        if (outcome instanceof Outcome.Done) {
            return ports.named(name).orElseThrow(() -> new IOException(name + " was gone right after I saved it"));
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
        private final Brake cancel;
        private Duration looked = clock.elapsed();
        private Optional<IOException> reason = Optional.empty();

        Watch(Url endpoint, Brake cancel) {
            this.endpoint = endpoint;
            this.cancel = cancel;
        }

        @Override
        public boolean goesOn(long bytes) {
            try {
                cancel.check();
                if (clock.elapsed().minus(looked).compareTo(BETWEEN_LOOKS) >= 0) {
                    if (!ports.source().answers(endpoint)) {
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
