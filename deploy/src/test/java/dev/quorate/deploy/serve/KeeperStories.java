package dev.quorate.deploy.serve;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import dev.quorate.contract.OneEtcd;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.Disk;
import dev.quorate.core.port.SnapshotFolder;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.snapshot.RetentionPolicy;
import dev.quorate.core.snapshot.SnapshotPorts;
import dev.quorate.core.snapshot.SnapshotProvider;
import dev.quorate.core.snapshot.SnapshotSchedule;
import dev.quorate.core.snapshot.SnapshotScheduler;
import dev.quorate.core.snapshot.SnapshotSource;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.etcd.EtcdApiRouter;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import dev.quorate.etcd.snapshot.SnapshotDirectory;
import dev.quorate.snapshot.AgeKeys;
import dev.quorate.snapshot.EncryptedStorage;
import dev.quorate.snapshot.EtcdPrograms;
import dev.quorate.snapshot.FolderFileStorage;
import dev.quorate.snapshot.LocalRestoreTester;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// The keeper with a real etcd, real files and a clock that is turned by hand.
abstract class KeeperStories {
    static final ClusterName PROD = new ClusterName("prod");

    @TempDir
    Path home;

    final SettableClock clock = new SettableClock(Instant.now().truncatedTo(ChronoUnit.SECONDS));
    final List<String> room = new ArrayList<>();
    final List<RunProgress> open = new ArrayList<>();
    boolean leads = true;
    List<Path> programs = List.of();
    Optional<Disk.Space> disk = Optional.empty();
    AgeKeys keys;
    OneEtcd etcd;
    EtcdApiRouter port;
    SnapshotDirectory folder;
    SnapshotScheduler snapshotScheduler;
    Runnable round;

    @BeforeEach
    void start() throws Exception {
        var secret = new X25519KeyPairGenerator().generateKeyPair().getPrivate().getEncoded();
        keys = AgeKeys.of(new String(secret, StandardCharsets.US_ASCII), List.of());
        etcd = new OneEtcd(home.resolve("etcd"));
        etcd.ctl("put", "first", "1");
        Files.createDirectories(home.resolve("second"));
        bot("store");
    }

    @AfterEach
    void stop() {
        port.close();
        etcd.close();
    }

    void restart(String store) {
        port.close();
        bot(store);
    }

    private void bot(String store) {
        folder = new SnapshotDirectory(home.resolve(store));
        port = new EtcdApiRouter(
                new EtcdAccess(
                        Optional.empty(),
                        Optional.empty(),
                        folder.path(),
                        new SharedEventLoops(),
                        Optional.empty(),
                        Optional::empty),
                clock);
        snapshotScheduler = new SnapshotScheduler(
                List.of(new SnapshotPorts(
                        PROD,
                        Optional.of(new SnapshotSchedule(
                                Duration.ofHours(6), RetentionPolicy.keepLast(2), Optional.empty())),
                        new SnapshotSource(port, () -> List.of(etcd.url())),
                        withDisk(folder),
                        new LocalRestoreTester(home.resolve("drills"), new EtcdPrograms(programs), clock, Path.of("/")),
                        Optional.of(new EncryptedStorage(new FolderFileStorage(home.resolve("second"), "prod"), keys)),
                        Optional.empty())),
                new SnapshotScheduler.Context(
                        () -> open, _ -> Lineage.UNKNOWN, _ -> false, (_, text) -> room.add(text)),
                () -> leads,
                clock,
                Runnable::run);
        round = snapshotScheduler::tick;
    }

    private SnapshotFolder withDisk(SnapshotFolder real) {
        return (SnapshotFolder) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {SnapshotFolder.class},
                (_, method, arguments) -> method.getName().equals("space") && disk.isPresent()
                        ? disk.get()
                        : invoke(method, real, arguments));
    }

    private static Object invoke(Method method, Object real, Object[] arguments) throws Throwable {
        try {
            return method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    void after(Duration time) {
        clock.advance(time);
        round.run();
    }

    void periods(int count) {
        IntStream.range(0, count).forEach(_ -> after(Duration.ofHours(6)));
    }

    Snapshot newest() {
        return folder.snapshots().getFirst();
    }

    List<String> headlines() {
        return room.stream().map(text -> text.lines().findFirst().orElseThrow()).toList();
    }

    SnapshotProvider.Result obtain(String word) throws InterruptedException {
        return snapshotScheduler.obtain(PROD, word, _ -> {});
    }

    SnapshotCatalog catalog() {
        return new SnapshotCatalog(
                folder.snapshots(),
                snapshotScheduler.scheduleState(PROD).offSite(),
                ChangeLogState.OFF,
                Lineage.UNKNOWN,
                clock.now());
    }
}
