package dev.quorate.runbooks.snapshot;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.keys.KeyCount;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.ForwardingEtcdReader;
import dev.quorate.core.port.RestoreTester;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/// Three members whose data is a revision and a number of keys. It remembers what each snapshot really holds, and so
/// also serves as the restore test.
final class CountingCluster implements SnapshotReader, ForwardingEtcdReader, RestoreTester {
    static final List<Url> ENDPOINTS = List.of(Scene.client(1), Scene.client(2), Scene.client(3));

    /// The oldest first.
    final List<Truth> taken = new CopyOnWriteArrayList<>();
    final List<String> restoreTests = new CopyOnWriteArrayList<>();
    final List<Url> hashed = new CopyOnWriteArrayList<>();
    final Set<Url> odd = new HashSet<>();
    final Set<Url> down = new HashSet<>();
    MemoryFolder folder = new MemoryFolder();
    ClusterId id = Scene.CLUSTER;
    long revision = 1_000_000;
    long keys = 1000;
    long bytes = 1 << 20;
    /// What happens in the middle of a restore test.
    Cancellation duringTest = Cancellation.NEVER;
    private final SettableClock clock;
    private final ClusterState scene = Scene.of(3).leads(3).state();

    record Truth(String name, Duration elapsed, long revision, long keys, ClusterId id, boolean isOdd) {}

    CountingCluster(SettableClock clock) {
        this.clock = clock;
    }

    Truth truth(String name) {
        return taken.reversed().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public Optional<Boolean> readLoginRequired(Url endpoint, Duration deadline) {
        return Optional.of(false);
    }

    @Override
    public EtcdReader etcd() {
        throw new AssertionError("the schedule needs no other read");
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        var view = scene.answered().get(ENDPOINTS.indexOf(endpoint));
        var was = view.status();
        return down.contains(endpoint)
                ? EndpointView.Silent.of(endpoint, view.evidence(), EndpointView.Silence.REFUSED, "connection refused")
                : new EndpointView.Answered(
                        endpoint,
                        view.evidence(),
                        new EndpointView.Status(
                                id,
                                was.memberId(),
                                was.version(),
                                was.leader(),
                                was.term(),
                                revision,
                                revision,
                                bytes,
                                bytes,
                                false,
                                revision,
                                V2Store.OFF),
                        new EndpointView.Current(
                                revision, ((EndpointView.Current) view.reading()).members(), List.of()));
    }

    @Override
    public DataHash readHash(Url endpoint, long at, Duration deadline) {
        hashed.add(endpoint);
        return new DataHash.Hashed(at, 0, odd.contains(endpoint) ? 13 : 7);
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        var name = call.fileName();
        var sum = Sha256.of(name);
        taken.add(new Truth(name, clock.elapsed(), revision, keys, id, odd.contains(via)));
        folder.files.put(
                name,
                Snapshot.of(clock.now(), "/snapshots/" + name, bytes, sum, revision)
                        .withProvenance(Provenance.OF_A_PLAN
                                .from(id)
                                .withSequence(Provenance.Sequence.next(folder.snapshots(), clock.now(), sum))));
        return new CallOutcome.Done(List.of());
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        throw new IOException("this cluster has only a number of keys");
    }

    @Override
    public Optional<String> findDamage(Snapshot snapshot, Cancellation cancellation) {
        return Optional.empty();
    }

    @Override
    public Optional<KeyCount> countKeys(Snapshot snapshot, Cancellation cancellation) {
        var count = truth(snapshot.fileName()).keys();
        return Optional.of(new KeyCount(snapshot.revision(), count, OptionalLong.of(count), OptionalLong.of(count)));
    }

    @Override
    public Result restore(Snapshot snapshot, long hashAt, Cancellation cancellation) throws IOException {
        var truth = truth(snapshot.fileName());
        restoreTests.add(truth.name());
        duringTest.throwIfCanceled();
        return new Restored(
                new Version(3, 6, 7),
                truth.revision(),
                OptionalLong.of(truth.keys()),
                Optional.of(new DataHash.Hashed(hashAt, 0, truth.isOdd() ? 13 : 7)));
    }
}
