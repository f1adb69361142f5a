package dev.quorate.core.database;

import dev.quorate.core.cluster.versions.Version;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Reads what a restore test needs from a snapshot.
public final class SnapshotInspector {
    /// Those that etcd reads at every start.
    private static final List<String> STARTUP_BUCKETS =
            List.of("key", "meta", "lease", "alarm", "cluster", "members", "auth", "authUsers", "authRoles");

    private SnapshotInspector() {}

    /// Walks every page that holds data, in constant memory. Returns what is wrong, as a clause.
    public static Optional<String> findDamage(ByteSource file) throws IOException {
        if (EtcdDatabase.readLatestState(file) instanceof EtcdDatabase.Damaged(var why)) {
            return Optional.of(why);
        }
        try {
            var bolt = BoltFile.open(file);
            for (var name : STARTUP_BUCKETS) {
                var bucket = bolt.findBucket(name);
                if (bucket.isPresent()) {
                    bucket.get().walkBackward(new KeyOrderVerifier(file.size()));
                }
            }
            return Optional.empty();
        } catch (CorruptFileException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /// Demands that the keys descend, and that all values lie within the file.
    private static final class KeyOrderVerifier implements BoltBucket.Visitor {
        private final long fileSize;
        private byte[] followingKey = new byte[0];

        KeyOrderVerifier(long fileSize) {
            this.fileSize = fileSize;
        }

        @Override
        public void visit(BucketEntry entry) throws CorruptFileException {
            var key = new byte[entry.key().remaining()];
            entry.key().get(key);
            if (key.length == 0 || (followingKey.length > 0 && Arrays.compareUnsigned(key, followingKey) >= 0)) {
                throw new CorruptFileException("its keys are out of order at byte " + entry.valueOffset());
            }
            if (entry.endOffset() > fileSize) {
                throw new CorruptFileException("the value at byte " + entry.valueOffset() + " ends beyond the file");
            }
            followingKey = key;
        }
    }

    /// Returns the version that the members had agreed on. Its patch number is always 0. Until all members of a
    /// restored cluster have started, it records 3.0, which counts as none.
    public static Optional<Version> readVersion(ByteSource file) throws IOException {
        return EtcdDatabase.readVersion(BoltFile.open(file)).filter(version -> version.isAtLeast(3, 1, 0));
    }

    /// Returns the number that etcd raises with each change of a user or a role.
    public static long readAuthRevision(ByteSource file) throws IOException {
        var auth = BoltFile.open(file).findBucket("auth");
        return auth.isPresent() ? EtcdDatabase.readNumber(auth.get(), "authRevision") : 0;
    }

    /// Returns the offset of the byte that is 1 while etcd demands a login, if it is 1.
    public static OptionalLong findAuthFlagOffset(ByteSource file) throws IOException {
        var entry = BoltFile.open(file).findEntry("auth", "authEnabled");
        return entry.isPresent() && entry.get().readValue(2).equals(ByteBuffer.wrap(new byte[] {1}))
                ? OptionalLong.of(entry.get().valueOffset())
                : OptionalLong.empty();
    }
}
