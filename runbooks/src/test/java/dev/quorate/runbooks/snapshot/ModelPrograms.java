package dev.quorate.runbooks.snapshot;

import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeReplayer;
import dev.quorate.core.port.RestoreTester;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.OptionalLong;

/// The etcd programs that test and replay the snapshots of a [ModelFolder].
record ModelPrograms(ModelFolder folder, boolean hasEtcd) implements RestoreTester, ChangeReplayer {
    @Override
    public Optional<String> findDamage(Snapshot snapshot, Cancellation cancel) {
        return Optional.empty();
    }

    @Override
    public Optional<KeyCount> countKeys(Snapshot snapshot, Cancellation cancel) {
        return Optional.of(folder.dataOf(snapshot.sha256()).count());
    }

    @Override
    public Result restore(Snapshot snapshot, long hashAt, Cancellation cancel) {
        if (!hasEtcd) {
            return new NoEtcdBinary("I lack etcd or etcdctl 3.6 for a restore test");
        }
        var held = folder.dataOf(snapshot.sha256());
        return new Restored(
                new Version(3, 6, 7), held.revision, OptionalLong.of(held.keys.size()), Optional.of(held.hash()));
    }

    @Override
    public int replay(Snapshot base, ChangeSupply changes, SnapshotReceiver receiver, Cancellation cancel)
            throws IOException {
        var made = folder.dataOf(base.sha256()).replay(changes);
        receiver.receive(
                base.bytes(), folder.register(base.fileName() + made.hash(), made), InputStream.nullInputStream());
        return 0;
    }

    @Override
    public DataHash.Hashed hash(Snapshot base, ChangeSupply changes, long compactRevision, Cancellation cancel)
            throws IOException {
        var made = folder.dataOf(base.sha256()).replay(changes).hash();
        return new DataHash.Hashed(made.revision(), compactRevision, made.hash());
    }
}
