package dev.quorate.runbooks.snapshot;

import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.KeyChange;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// A watch on one process that serves [ModelData].
final class ModelWatch implements ChangeWatch {
    private final ClusterId cluster;
    private final Supplier<Optional<ModelData>> member;
    private final Listener listener;
    private final long openedAt;
    private long next;

    interface Listener {
        /// The changes from the revision `first` up to `data` are about to be sent. There may be none.
        void beforeSending(long first, ModelData data) throws Compacted;
    }

    BooleanSupplier isSlow = () -> false;

    /// `member` is empty once the connection is broken.
    ModelWatch(ClusterId cluster, Supplier<Optional<ModelData>> member, Listener listener) throws IOException {
        this.cluster = cluster;
        this.member = member;
        this.listener = listener;
        openedAt = read().revision;
    }

    private ModelData read() throws IOException {
        return member.get().orElseThrow(() -> new IOException("connection refused"));
    }

    @Override
    public ClusterId cluster() {
        return cluster;
    }

    @Override
    public long revision() {
        return openedAt;
    }

    @Override
    public Shared compareWith(KeyChange change) throws IOException {
        return read().allChanges().anyMatch(change::equals) ? Shared.YES : Shared.NO;
    }

    @Override
    public void start(long revision) {
        next = revision;
    }

    @Override
    public List<KeyChange> poll() throws IOException {
        var data = read();
        var first = next;
        listener.beforeSending(first, data);
        next = data.revision + 1;
        return first > data.revision
                ? List.of()
                : data.allChanges().filter(one -> one.revision() >= first).toList();
    }

    @Override
    public OptionalLong pollRevision() throws IOException {
        return isSlow.getAsBoolean() ? OptionalLong.empty() : OptionalLong.of(read().revision);
    }

    @Override
    public Future<Long> readLeaseTtl(long lease) {
        return CompletableFuture.completedFuture(60L);
    }

    @Override
    public void close() {}
}
