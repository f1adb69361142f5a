package dev.quorate.core.cluster.snapshots;

import java.time.Instant;
import java.util.OptionalLong;

/// The result and the time of the last restore test of a snapshot.
///
/// - `detail`: a clause for people: what was compared, why it was only read, or what is wrong
/// - `keys`: how many keys the restored etcd served, or the file holds
/// - `unleasedKeys`: those without a lease
/// - `permanentKeys`: those that go neither with a lease nor with a Kubernetes namespace
public record Proof(
        Kind kind,
        Instant at,
        String detail,
        OptionalLong keys,
        OptionalLong unleasedKeys,
        OptionalLong permanentKeys) {

    /// For a test that has counted no keys.
    public static Proof of(Kind kind, Instant at, String detail) {
        return new Proof(kind, at, detail, OptionalLong.empty(), OptionalLong.empty(), OptionalLong.empty());
    }

    public enum Kind {
        /// A real etcd was restored from it, started, and served its data.
        RESTORED("restored"),
        /// Its checksum fits and its pages are a database. No etcd has started from it.
        READ("read"),
        DAMAGED("damaged");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }
}
