package dev.quorate.core.backup;

import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.KeyCount;
import dev.quorate.core.cluster.Proof;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.port.Brake;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.RestoreDrill;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;

/// Drills a snapshot, and says what that proves.
record Proving(Backups backups, Clock clock) {
    /// A restored member also has a log, in files of 64 MB.
    private static final long LOG_BYTES = 192L << 20;

    /// `hindrance` is why a drill that should have run did not, as a clause.
    record Verdict(Proof proof, Optional<String> hindrance) {}

    Verdict of(Snapshot snapshot, Brake brake) throws IOException {
        var damage = backups.drill().damage(snapshot, brake);
        if (damage.isPresent()) {
            return verdict(Proof.Kind.DAMAGED, damage.get());
        }
        try {
            var result = backups.drill()
                    .restore(
                            snapshot,
                            snapshot.provenance()
                                    .hash()
                                    .map(DataHash.Hashed::revision)
                                    .orElse(0L),
                            new Room(snapshot.bytes(), brake));
            return switch (result) {
                case RestoreDrill.Served served -> judged(snapshot, served, brake);
                case RestoreDrill.Rejected(var why) -> verdict(Proof.Kind.DAMAGED, why);
                case RestoreDrill.NoProgram(var why) -> new Verdict(read(snapshot, why, brake), Optional.empty());
            };
        } catch (Brake.GaveWay e) {
            throw e;
        } catch (IOException e) {
            brake.check();
            var why = Causes.clause(e);
            return new Verdict(read(snapshot, why, brake), Optional.of(why));
        }
    }

    /// Retention needs the number of keys, to notice that somebody has deleted them.
    private Proof read(Snapshot snapshot, String why, Brake brake) throws IOException {
        var keys = backups.drill().keys(snapshot, brake);
        return proof(
                Proof.Kind.READ, why, keys.stream().mapToLong(KeyCount::keys).findFirst(), keys);
    }

    private Proof proof(Proof.Kind kind, String detail, OptionalLong keys, Optional<KeyCount> inFile) {
        return new Proof(
                kind,
                clock.now(),
                detail,
                keys,
                inFile.map(KeyCount::unleased).orElse(OptionalLong.empty()),
                inFile.map(KeyCount::permanent).orElse(OptionalLong.empty()));
    }

    private Verdict judged(Snapshot snapshot, RestoreDrill.Served served, Brake brake) throws IOException {
        if (served.revision() < snapshot.revision()) {
            return verdict(
                    Proof.Kind.DAMAGED,
                    "restored, it has revision " + served.revision() + " and not " + snapshot.revision());
        }
        var source = snapshot.provenance().hash();
        var comparable = source.flatMap(
                theirs -> served.hash().filter(ours -> ours.compactRevision() == theirs.compactRevision()));
        if (comparable.isPresent() && !comparable.equals(source)) {
            return verdict(Proof.Kind.DAMAGED, "restored, its hash differs from that of the member that sent it");
        }
        var hash = comparable.isPresent()
                ? "same hash as the member"
                : served.hash().isPresent() ? "hash not compared, because of a compaction" : "no hash to compare";
        return new Verdict(
                proof(
                        Proof.Kind.RESTORED,
                        "etcd " + served.version() + ", " + keys(served) + hash,
                        served.keys(),
                        backups.drill().keys(snapshot, brake)),
                Optional.empty());
    }

    private static String keys(RestoreDrill.Served served) {
        return served.keys().stream()
                .mapToObj(keys -> keys + (keys == 1 ? " key, " : " keys, "))
                .findFirst()
                .orElse("");
    }

    private Verdict verdict(Proof.Kind kind, String detail) {
        return new Verdict(new Proof(kind, clock.now(), detail), Optional.empty());
    }

    /// Demands space for the whole copy and for a repair's snapshot before the copy is made. From then on it demands
    /// only what a run needs.
    private final class Room implements Brake {
        private final Brake brake;
        private long wanted;

        Room(long bytes, Brake brake) {
            this.brake = brake;
            wanted = 2 * bytes + LOG_BYTES;
        }

        @Override
        public void check() throws IOException {
            brake.check();
            backups.needRoom(wanted);
            wanted = 0;
        }
    }
}
