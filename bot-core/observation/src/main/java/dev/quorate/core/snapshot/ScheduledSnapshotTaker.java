package dev.quorate.core.snapshot;

import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Capability;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.core.text.Utc;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// Takes one cluster's scheduled snapshots.
final class ScheduledSnapshotTaker {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

    private final SnapshotPorts ports;
    private final Clock clock;
    private final SnapshotIndex index;
    private final SnapshotNotifier notifier;

    /// Each failure moves on to the next member, so that one sick member does not stop the schedule.
    private int failures;

    interface RoomMaker {
        void makeRoom(long missingBytes) throws IOException;
    }

    ScheduledSnapshotTaker(SnapshotIndex index, SnapshotNotifier notifier) {
        this.index = index;
        this.notifier = notifier;
        ports = index.ports();
        clock = index.clock();
    }

    Snapshot take(RoomMaker disk, Cancellation cancel) throws IOException {
        cancel.throwIfCanceled();
        var check = new SnapshotSourceChooser(ports, clock, cancel);
        var lineage = index.lineage();
        var seen = check.observe(lineage);
        if (seen.answered().stream().anyMatch(view -> !view.status().version().has(Capability.SNAPSHOTS))) {
            throw new IOException("etcd 2 has no snapshots");
        }
        var bytes = seen.answered().stream()
                .mapToLong(view -> view.status().dbBytes())
                .max()
                .orElseThrow();
        // A repair begins with a snapshot of its own, which must fit as well.
        disk.makeRoom(2 * bytes - ports.folder().space().spareBytes());
        ports.requireSpace(2 * bytes);
        var last = index.diskCatalog().undamaged().filter(Snapshot::isScheduled).findFirst();
        var differed = last.flatMap(one -> one.provenance().agreement())
                .filter(then -> !then.differing().isEmpty());
        // Hashes compare only between two compactions, and a long transfer may see one. So they come first.
        var candidates = check.findCandidates(seen, differed.isPresent());
        var chosen = candidates.get(failures % candidates.size());
        var endpoint = chosen.member().endpoint();
        var hash = chosen.hash()
                .or(() -> ports.source()
                        .readHash(endpoint, chosen.member().status().revision()));
        if (last.isPresent()) {
            holdIfHistoryDiffers(last.get(), chosen.member());
        }
        var saved = save(endpoint, ports.cancelIfDiskLow(bytes, cancel));
        index.updateMetadata(
                saved,
                noted -> index.withNextSequence(noted)
                        .scheduled(hash)
                        .withAgreement(chosen.agreement())
                        .withHistory(new Provenance.History(
                                false, lineage.snapshots().settled(), Optional.empty())));
        failures = 0;
        notifier.reportAgreement(chosen);
        return saved;
    }

    /// A cluster that was wiped may have its old id, and a higher revision by now.
    private void holdIfHistoryDiffers(Snapshot last, EndpointView.Answered member) throws IOException {
        var id = member.status().clusterId();
        var lost = ports.folder()
                .lastChange(last)
                .filter(_ -> last.provenance().held().isEmpty()
                        && last.provenance().cluster().orElse(id).equals(id))
                .filter(change -> ports.source().lacksChange(change, member.endpoint()));
        if (lost.isPresent()) {
            var why = "the write of revision " + lost.get().revision() + " is no longer in the cluster";
            index.updateMetadata(last, noted -> noted.heldBeforeBreak(why));
            notifier.reportHold(last.withProvenance(last.provenance().heldBeforeBreak(why)));
        }
    }

    private Snapshot save(Url endpoint, Cancellation cancel) throws IOException {
        cancel.throwIfCanceled();
        var name = ports.scheduledPrefix() + Utc.forFileName(clock.now()) + ".db";
        var watchdog = new TransferWatchdog(endpoint, cancel);
        var outcome = ports.source().save(name, endpoint, watchdog);
        if (outcome instanceof CallOutcome.Done) {
            return ports.findSnapshot(name)
                    .orElseThrow(() -> new IOException(name + " was gone right after I saved it"));
        }
        failures++;
        if (watchdog.reason.isPresent()) {
            throw watchdog.reason.get();
        }
        throw new IOException(
                switch (outcome) {
                    case CallOutcome.Refused(var why) -> why;
                    case CallOutcome.NotNow(var why) -> why;
                    case CallOutcome.Unknown(var why) -> why;
                    case CallOutcome.Done _ -> "";
                });
    }

    /// A defragmentation that somebody else starts waits for our stream, and its member answers nobody meanwhile.
    private final class TransferWatchdog implements SnapshotReader.TransferListener {
        private final Url endpoint;
        private final Cancellation cancel;
        private Duration lastCheck = clock.elapsed();
        private Optional<IOException> reason = Optional.empty();

        TransferWatchdog(Url endpoint, Cancellation cancel) {
            this.endpoint = endpoint;
            this.cancel = cancel;
        }

        @Override
        public boolean shouldContinue(long bytes) {
            try {
                cancel.throwIfCanceled();
                if (clock.elapsed().minus(lastCheck).compareTo(CHECK_INTERVAL) >= 0) {
                    if (!ports.source().isAnswering(endpoint)) {
                        throw new IOException(endpoint
                                + " stopped answering, perhaps because of a defragmentation, so I canceled the"
                                + " transfer");
                    }
                    lastCheck = clock.elapsed();
                }
                return true;
            } catch (IOException e) {
                reason = Optional.of(e);
                return false;
            }
        }
    }
}
