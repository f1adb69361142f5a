package dev.quorate.core.snapshot;

import com.google.common.collect.Comparators;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads copies back from the off-site storage. That traffic may cost money, so it reads only a copy that has
/// changed, those that a new bot depends on, and now and then one more in turn.
final class OffSiteVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(OffSiteVerifier.class);
    private static final int SNAPSHOTS_PER_TURN = 24;
    private static final int BUFFER_BYTES = 64 << 10;

    private final SnapshotIndex index;
    private final OffSiteCaller calls;
    private final SnapshotNotifier notifier;
    private final Duration turnInterval;
    private final Set<String> copiesToVerify = new LinkedHashSet<>();
    private Optional<Map<String, String>> knownVersions = Optional.empty();
    private Duration nextTurnAt;
    /// Begins elsewhere after each restart.
    private long rotationIndex;

    OffSiteVerifier(SnapshotIndex index, SnapshotSchedule schedule, OffSiteCaller calls, SnapshotNotifier notifier) {
        this.index = index;
        this.calls = calls;
        this.notifier = notifier;
        turnInterval = Comparators.min(Duration.ofDays(1), schedule.every().multipliedBy(SNAPSHOTS_PER_TURN));
        nextTurnAt = index.clock().elapsed().plus(turnInterval);
        rotationIndex = index.clock().now().getEpochSecond();
    }

    void noteWritten(Snapshot snapshot, List<OffSiteStorage.ListedCopy> listed) {
        listed.stream()
                .filter(copy -> copy.snapshot().fileName().equals(snapshot.fileName()))
                .forEach(copy -> knownVersions.ifPresent(seen -> seen.put(snapshot.fileName(), copy.version())));
    }

    /// Reads one copy at most, and tells once of each that is known to be damaged.
    void verifyNext(List<OffSiteStorage.ListedCopy> listed, Cancellation cancel) throws Cancellation.Preempted {
        if (index.ports().storage().canDecrypt()) {
            queueCopies(listed);
            for (var name : copiesToVerify.stream().limit(1).toList()) {
                for (var copy : index.offSiteCatalog().findByName(name).stream().toList()) {
                    readBack(copy, cancel);
                }
                copiesToVerify.remove(name);
            }
        }
        var untold = index.scheduleState().offSite().orElseThrow().copies().stream()
                .filter(copy -> copy.is(Proof.Kind.DAMAGED) && !notifier.hasTold(noticeKey(copy)))
                .toList();
        if (!untold.isEmpty()) {
            var first = untold.getFirst();
            var file = index.ports().findSnapshot(first.fileName()).filter(one -> !one.is(Proof.Kind.DAMAGED));
            var keys = untold.stream().map(OffSiteVerifier::noticeKey).toList();
            notifier.tellOnceForAll(keys, notifier.text().damagedCopy(first, file.isPresent(), untold.size() - 1));
        }
    }

    private static String noticeKey(Snapshot copy) {
        return "damaged copy " + copy.fileName();
    }

    private void queueCopies(List<OffSiteStorage.ListedCopy> listed) {
        var now = new TreeMap<String, String>();
        listed.forEach(copy -> now.put(copy.snapshot().fileName(), copy.version()));
        if (knownVersions.isEmpty()) {
            var there = index.offSiteCatalog();
            Stream.of(there.bestToRestore(), there.latest())
                    .flatMap(Optional::stream)
                    .map(Snapshot::fileName)
                    .filter(name -> index.ports().findSnapshot(name).isEmpty())
                    .forEach(copiesToVerify::add);
        }
        knownVersions.ifPresent(before -> before.forEach((name, version) -> {
            if (!now.getOrDefault(name, version).equals(version)) {
                copiesToVerify.add(name);
            }
        }));
        knownVersions = Optional.of(now);
        if (index.clock().elapsed().compareTo(nextTurnAt) >= 0 && !now.isEmpty()) {
            nextTurnAt = index.clock().elapsed().plus(turnInterval);
            copiesToVerify.add(List.copyOf(now.keySet()).get(Math.floorMod(rotationIndex++, now.size())));
        }
    }

    /// A copy that cannot be read, as in an archive tier, must not stop new ones.
    private void readBack(Snapshot copy, Cancellation cancel) throws Cancellation.Preempted {
        try {
            calls.call(OffSiteCaller.transferDeadline(copy), cancel, watched -> verify(copy, watched));
        } catch (Cancellation.Preempted e) {
            throw e;
        } catch (IOException e) {
            LOG.warn("the copy of {} was not read back: {}", copy.fileName(), IoErrorText.describe(e));
        }
    }

    /// Damage goes into the copy's note, so that a restart does not forget it and another bot learns of it.
    private boolean verify(Snapshot copy, Cancellation cancel) throws IOException {
        try {
            if (!sha256(copy, cancel).equals(copy.sha256())) {
                throw new OffSiteStorage.DamagedCopy("it does not match its checksum");
            }
            return true;
        } catch (OffSiteStorage.DamagedCopy e) {
            index.noteDamagedCopy(copy.fileName(), IoErrorText.describe(e));
            if (!e.mayOnlyLackItsKey()) {
                var damaged = index.offSiteCatalog().findByName(copy.fileName()).orElse(copy);
                index.ports().storage().writeMetadata(damaged, cancel);
            }
            return false;
        }
    }

    private String sha256(Snapshot copy, Cancellation cancel) throws IOException {
        try (var bytes = index.ports().storage().open(copy.fileName(), cancel)) {
            var sum = Sha256.newDigest();
            var buffer = new byte[BUFFER_BYTES];
            for (var count = bytes.read(buffer); count >= 0; count = bytes.read(buffer)) {
                cancel.throwIfCanceled();
                sum.update(buffer, 0, count);
            }
            return Sha256.toHex(sum);
        }
    }
}
