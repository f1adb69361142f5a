package dev.quorate.deploy.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import dev.quorate.contract.OneEtcd;
import dev.quorate.core.changelog.ChangeLogFile;
import dev.quorate.core.changelog.ChangeLogFolder;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.snapshot.ChangeLogSettings;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.core.snapshot.SnapshotPorts;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.snapshot.SnapshotSchedule;
import dev.quorate.core.snapshot.SnapshotScheduler;
import dev.quorate.core.snapshot.SnapshotSource;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.etcd.EtcdApiRouter;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import dev.quorate.etcd.snapshot.SnapshotDirectory;
import dev.quorate.snapshot.AgeKeys;
import dev.quorate.snapshot.EncryptedChangeLogStorage;
import dev.quorate.snapshot.EncryptedStorage;
import dev.quorate.snapshot.EtcdPrograms;
import dev.quorate.snapshot.FileStorage;
import dev.quorate.snapshot.FolderFileStorage;
import dev.quorate.snapshot.LocalChangeReplayer;
import dev.quorate.snapshot.LocalRestoreTester;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/// The schedule with a change log, on real threads, files and etcd programs.
final class LoggingBot implements AutoCloseable {
    static final ClusterName PROD = new ClusterName("prod");

    final List<String> room = new CopyOnWriteArrayList<>();
    final Path offSite;
    Clock clock = new SystemClock();
    AgeKeys keys;
    Path store;
    Function<String, FileStorage> storage;
    int keep = 100;
    Duration every = Duration.ofHours(6);
    ChangeLogSettings settings = ChangeLogSettings.DEFAULT;
    List<Path> programs = OneEtcd.programs();
    Optional<EtcdAccess.Login> login = Optional.empty();

    private final Path home;
    private final List<Url> endpoints;
    private Optional<Running> running = Optional.empty();
    private int restores;

    private record Running(EtcdApiRouter etcd, ExecutorService threads, SnapshotScheduler scheduler) {}

    LoggingBot(Path home, List<Url> endpoints) throws IOException, GeneralSecurityException {
        this.home = home;
        this.endpoints = endpoints;
        store = home.resolve("store");
        offSite = Files.createDirectories(home.resolve("off-site"));
        storage = folder -> new FolderFileStorage(offSite, folder);
        var secret = new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded();
        keys = AgeKeys.of(new String(secret, StandardCharsets.US_ASCII), List.of());
    }

    void start() {
        var etcd = new EtcdApiRouter(
                new EtcdAccess(
                        Optional.empty(), login, store, new SharedEventLoops(), Optional.empty(), Optional::empty),
                clock);
        var threads = Executors.newCachedThreadPool();
        var tester = new LocalRestoreTester(home.resolve("drills"), new EtcdPrograms(programs), clock, Path.of("/"));
        var ports = new SnapshotPorts(
                PROD,
                Optional.of(new SnapshotSchedule(every, RetentionPolicy.keepLast(keep), Optional.of(settings))),
                new SnapshotSource(etcd, () -> endpoints),
                new SnapshotDirectory(store),
                tester,
                Optional.of(new EncryptedStorage(storage.apply("prod"), keys)),
                Optional.of(new SnapshotPorts.ChangeLogPorts(
                        log(),
                        new ChangeLogFolder(store.resolve(".fetched-changes")),
                        new LocalChangeReplayer(tester),
                        Optional.of(copiedChanges()))));
        var context =
                new SnapshotScheduler.Context(List::of, _ -> Lineage.UNKNOWN, _ -> false, (_, text) -> room.add(text));
        var scheduler = new SnapshotScheduler(List.of(ports), context, () -> !threads.isShutdown(), clock, threads);
        running = Optional.of(new Running(etcd, threads, scheduler));
        var _ = threads.submit(() -> {
            while (true) {
                scheduler.tick();
                clock.pause(Duration.ofMillis(100));
            }
        });
    }

    private EncryptedChangeLogStorage copiedChanges() {
        return new EncryptedChangeLogStorage(new EncryptedStorage(storage.apply("prod/changes"), keys));
    }

    Set<String> listCopiedChanges() throws IOException {
        return copiedChanges().list(Cancellation.NEVER).keySet();
    }

    ChangeLogFolder log() {
        return new ChangeLogFolder(store.resolve("changes"));
    }

    SnapshotScheduler scheduler() {
        return running.orElseThrow().scheduler();
    }

    ChangeLogState state() {
        return scheduler().scheduleState(PROD).changeLog();
    }

    List<Snapshot> snapshots() {
        return new SnapshotDirectory(store).snapshots();
    }

    /// Waits until the growing span has this revision.
    ChangeLogState.Span awaitLogged(long revision) {
        return Await.value(
                "revision " + revision + " in the change log",
                () -> state().spans().stream()
                        .filter(span -> span.isGrowing() && span.last().revision() == revision)
                        .findFirst());
    }

    /// Waits until the off-site storage has a snapshot, and all sealed files.
    void awaitCopies() {
        Await.until(
                "the copies",
                () -> snapshots().stream().anyMatch(one -> one.copy().isPresent())
                        && listCopiedChanges()
                                .containsAll(log().list().keySet().stream()
                                        .map(ChangeLogFile::name)
                                        .toList()));
    }

    SnapshotProvider.Result obtain(Object word) {
        return scheduler().obtain(PROD, word.toString(), _ -> {});
    }

    SnapshotProvider.Ready obtainReady(Object word) {
        var result = obtain(word);
        assertThat(result).isInstanceOf(SnapshotProvider.Ready.class);
        return (SnapshotProvider.Ready) result;
    }

    String obtainRefusal(Object word) {
        var result = obtain(word);
        assertThat(result).isInstanceOf(SnapshotProvider.Failed.class);
        return ((SnapshotProvider.Failed) result).refusal().text();
    }

    /// Restores the snapshot as an operator would, with etcd's own programs.
    OneEtcd startFrom(SnapshotProvider.Ready ready) throws IOException {
        var file = store.resolve(ready.fileName().orElseThrow(() -> new AssertionError("no replay: " + ready)));
        return OneEtcd.restoredFrom(file, home.resolve("restored-" + restores++));
    }

    Map<String, ModelClient.Stored> restoreKeys(SnapshotProvider.Ready ready, long revision) throws IOException {
        try (var etcd = startFrom(ready)) {
            return ModelClient.readKeys(etcd.url(), revision);
        }
    }

    @Override
    public void close() {
        running.ifPresent(bot -> {
            bot.threads().shutdownNow();
            Await.until("the bot's threads end", bot.threads()::isTerminated);
            bot.etcd().close();
        });
        running = Optional.empty();
    }
}
