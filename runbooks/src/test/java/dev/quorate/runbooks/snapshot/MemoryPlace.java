package dev.quorate.runbooks.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.OffSiteStorage;
import dev.quorate.core.snapshot.SnapshotMetadata;
import dev.quorate.core.testing.SettableClock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/// A second place that can stall, fill up, forbid deleting, and have files lost or spoiled.
final class MemoryPlace implements OffSiteStorage {
    final Map<String, ListedCopy> copies = new ConcurrentHashMap<>();
    final Set<String> spoiled = ConcurrentHashMap.newKeySet();
    volatile State state = State.WORKING;
    volatile boolean allowsListing = true;
    /// Runs before each call, and may block it without asking the brake.
    volatile Runnable beforeCall = () -> {};
    private final SettableClock clock;
    private final AtomicInteger versions = new AtomicInteger();

    enum State {
        WORKING,
        STALLED,
        FULL,
        LOCKED
    }

    MemoryPlace(SettableClock clock) {
        this.clock = clock;
    }

    boolean hasSound(String name) {
        return copies.containsKey(name) && !spoiled.contains(name);
    }

    void spoil(String name) {
        spoiled.add(name);
        copies.computeIfPresent(
                name,
                (_, copy) -> new ListedCopy(copy.snapshot(), copy.storedBytes(), "v" + versions.incrementAndGet()));
    }

    private void enter(Cancellation cancellation, State... refusing) throws IOException {
        beforeCall.run();
        cancellation.throwIfCanceled();
        for (var waits = 0; state == State.STALLED; waits++) {
            assertThat(waits).as("a call has a deadline").isLessThan(1000);
            clock.advance(Duration.ofSeconds(20));
            cancellation.throwIfCanceled();
        }
        if (List.of(refusing).contains(state)) {
            throw new IOException("it is " + state);
        }
    }

    @Override
    public String name() {
        return "/second";
    }

    @Override
    public boolean put(Snapshot snapshot, Cancellation cancellation) throws IOException {
        enter(cancellation, State.FULL);
        store(snapshot, "v" + versions.incrementAndGet());
        spoiled.remove(snapshot.fileName());
        return true;
    }

    @Override
    public void writeMetadata(Snapshot snapshot, Cancellation cancellation) throws IOException {
        enter(cancellation, State.FULL, State.LOCKED);
        store(snapshot, Objects.requireNonNull(copies.get(snapshot.fileName())).version());
    }

    private void store(Snapshot snapshot, String version) throws IOException {
        var noted = SnapshotMetadata.parse(SnapshotMetadata.forCopy(snapshot).toBytes())
                .toSnapshot(snapshot.fileName(), Provenance.Maker.FETCH)
                .orElseThrow();
        copies.put(noted.fileName(), new ListedCopy(noted, noted.bytes() + 200, version));
    }

    @Override
    public List<ListedCopy> list(Set<String> wanted, Cancellation cancellation) throws IOException {
        enter(cancellation);
        if (!allowsListing) {
            throw new IOException("access denied");
        }
        return List.copyOf(copies.values());
    }

    @Override
    public boolean canDecrypt() {
        return true;
    }

    @Override
    public InputStream open(String fileName, Cancellation cancellation) throws IOException {
        enter(cancellation);
        if (!copies.containsKey(fileName)) {
            throw new NoSuchFileException(fileName);
        }
        return new ByteArrayInputStream(
                (spoiled.contains(fileName) ? "rot" : fileName).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void delete(String fileName, Cancellation cancellation) throws IOException {
        enter(cancellation, State.LOCKED);
        copies.remove(fileName);
    }
}
