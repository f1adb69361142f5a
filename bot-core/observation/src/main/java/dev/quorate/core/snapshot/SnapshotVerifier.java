package dev.quorate.core.snapshot;

import dev.quorate.core.changelog.UninterruptibleWrite;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.snapshots.Proof;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IoErrorText;
import dev.quorate.core.port.RestoreTester;
import dev.quorate.core.port.SnapshotFolder;
import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Runs the restore test of a snapshot, and judges its result.
record SnapshotVerifier(SnapshotPorts ports, Clock clock) {
    /// A restored member also has a log, in files of 64 MB.
    static final long WAL_BYTES = 192L << 20;

    /// So many tests in a row may run out of memory, or end with the bot, before no more are tried.
    private static final int MAX_UNFINISHED_TESTS = 3;

    /// `hindrance` is why a restore test that should have run did not, as a clause.
    record Verdict(Proof proof, Optional<String> hindrance) {}

    Verdict verify(Snapshot snapshot, Cancellation cancel) throws IOException {
        var damage = ports.tester().findDamage(snapshot, cancel);
        if (damage.isPresent()) {
            return verdict(Proof.Kind.DAMAGED, damage.get());
        }
        var suspended = whySuspended();
        if (suspended.isPresent() || unfinishedTests().contains(snapshot.fileName())) {
            var why = suspended.isPresent() ? "restore tests are suspended" : "its restore test never ended";
            return new Verdict(resultWithoutRestore(snapshot, why, cancel), suspended);
        }
        try {
            return switch (restore(snapshot, cancel)) {
                case RestoreTester.Restored restored -> judgeRestored(snapshot, restored, cancel);
                case RestoreTester.Rejected(var why) -> verdict(Proof.Kind.DAMAGED, why);
                case RestoreTester.NoEtcdBinary(var why) ->
                    new Verdict(resultWithoutRestore(snapshot, why, cancel), Optional.empty());
            };
        } catch (Cancellation.Preempted e) {
            throw e;
        } catch (IOException e) {
            cancel.throwIfCanceled();
            var why = IoErrorText.describe(e);
            return new Verdict(resultWithoutRestore(snapshot, why, cancel), Optional.of(why));
        }
    }

    /// Says why no restore test is run any more, as a clause.
    Optional<String> whySuspended() {
        return Optional.of(MAX_UNFINISHED_TESTS
                        + " restore tests in a row ran out of memory or ended with a crash of Quorate, so I have"
                        + " suspended them. Raise Quorate's memory limit, then delete "
                        + ports.folder().path().resolve(SnapshotFolder.StateFile.UNFINISHED_TESTS.fileName()))
                .filter(_ -> unfinishedTests().size() >= MAX_UNFINISHED_TESTS);
    }

    private Set<String> unfinishedTests() {
        return ports.folder().readStateFile(SnapshotFolder.StateFile.UNFINISHED_TESTS);
    }

    /// The attempt is noted first, because the kernel may kill the bot along with the test.
    private RestoreTester.Result restore(Snapshot snapshot, Cancellation cancel) throws IOException {
        var before = unfinishedTests();
        var begun = new HashSet<>(before);
        begun.add(snapshot.fileName());
        try {
            noteUnfinished(begun);
            long hashAt =
                    snapshot.provenance().hash().map(DataHash.Hashed::revision).orElse(0L);
            var result = ports.tester().restore(snapshot, hashAt, new DiskSpaceGuard(snapshot.bytes(), cancel));
            noteUnfinished(Set.of());
            return result;
        } catch (RestoreTester.OutOfMemory e) {
            throw e;
        } catch (IOException e) {
            noteUnfinished(before);
            throw e;
        }
    }

    private void noteUnfinished(Set<String> fileNames) throws IOException {
        UninterruptibleWrite.run(
                () -> ports.folder().writeStateFile(SnapshotFolder.StateFile.UNFINISHED_TESTS, fileNames));
    }

    /// Retention needs the number of keys, to notice that somebody has deleted them.
    private Proof resultWithoutRestore(Snapshot snapshot, String why, Cancellation cancel) throws IOException {
        var keys = ports.tester().countKeys(snapshot, cancel);
        var total = keys.stream().mapToLong(KeyCount::keys).findFirst();
        return toResult(Proof.Kind.READ, why, total, keys);
    }

    private Proof toResult(Proof.Kind kind, String detail, OptionalLong keys, Optional<KeyCount> inFile) {
        return new Proof(
                kind,
                clock.now(),
                detail,
                keys,
                inFile.map(KeyCount::unleased).orElse(OptionalLong.empty()),
                inFile.map(KeyCount::permanent).orElse(OptionalLong.empty()));
    }

    private Verdict judgeRestored(Snapshot snapshot, RestoreTester.Restored restored, Cancellation cancel)
            throws IOException {
        if (restored.revision() < snapshot.revision()) {
            var why = "the restored data has revision " + restored.revision() + " instead of " + snapshot.revision();
            return verdict(Proof.Kind.DAMAGED, why);
        }
        var source = snapshot.provenance().hash();
        var comparable = source.flatMap(
                theirs -> restored.hash().filter(ours -> ours.compactRevision() == theirs.compactRevision()));
        if (comparable.isPresent() && !comparable.equals(source)) {
            return verdict(
                    Proof.Kind.DAMAGED,
                    "the hash of the restored data differs from that of the member that sent the snapshot");
        }
        var hash = comparable.isPresent()
                ? "same hash as the member"
                : restored.hash().isPresent() ? "hash not compared, because of a compaction" : "no hash to compare";
        var detail = "etcd " + restored.version() + ", " + hash;
        var inFile = ports.tester().countKeys(snapshot, cancel);
        return new Verdict(toResult(Proof.Kind.RESTORED, detail, restored.keys(), inFile), Optional.empty());
    }

    private Verdict verdict(Proof.Kind kind, String detail) {
        return new Verdict(Proof.of(kind, clock.now(), detail), Optional.empty());
    }

    /// Demands space for the whole copy and for a repair's snapshot before the copy is made. From then on it demands
    /// only what a run needs.
    private final class DiskSpaceGuard implements Cancellation {
        private final Cancellation cancel;
        private long requiredBytes;

        DiskSpaceGuard(long bytes, Cancellation cancel) {
            this.cancel = cancel;
            requiredBytes = 2 * bytes + WAL_BYTES;
        }

        @Override
        public void throwIfCanceled() throws IOException {
            cancel.throwIfCanceled();
            ports.requireSpace(requiredBytes);
            requiredBytes = 0;
        }
    }
}
