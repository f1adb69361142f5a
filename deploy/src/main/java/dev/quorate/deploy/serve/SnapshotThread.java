package dev.quorate.deploy.serve;

import dev.quorate.core.engine.Engine;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.snapshot.SnapshotPorts;
import dev.quorate.core.snapshot.SnapshotScheduler;
import dev.quorate.deploy.config.Configuration;
import dev.quorate.deploy.wiring.SnapshotWiring;
import dev.quorate.snapshot.LocalRestoreTester;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the schedule of snapshots. It uses platform threads, because it hashes and encrypts for minutes, and a virtual
/// thread would occupy a carrier that the runs need.
final class SnapshotThread implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotThread.class);
    private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final List<SnapshotWiring> wirings;
    private final SnapshotScheduler snapshotScheduler;
    private final Clock clock;
    private final ExecutorService threads = Executors.newThreadPerTaskExecutor(
            Thread.ofPlatform().daemon().name("snapshots").factory());

    SnapshotThread(
            Configuration configuration,
            List<ReadOnlyCluster> clusters,
            Engine engine,
            BooleanSupplier leads,
            Clock clock) {
        this.clock = clock;
        wirings = configuration.clusters().stream()
                .map(cluster -> new SnapshotWiring(configuration.store().folder(), cluster, clock))
                .toList();
        var snapshots = new ArrayList<SnapshotPorts>();
        try {
            for (var at = 0; at < clusters.size(); at++) {
                snapshots.add(wirings.get(at).createPorts(clusters.get(at)));
            }
        } catch (IOException e) {
            throw new StartupException(String.valueOf(e.getMessage()), e);
        }
        snapshotScheduler = engine.attachSnapshots(context -> new SnapshotScheduler(
                snapshots, context, () -> !threads.isShutdown() && leads.getAsBoolean(), clock, threads));
    }

    void start() {
        threads.execute(this::run);
    }

    private void run() {
        wirings.forEach(SnapshotThread::cleanRestoreTestFolder);
        try {
            while (!threads.isShutdown()) {
                snapshotScheduler.tick();
                clock.pause(TICK_INTERVAL);
            }
        } catch (RejectedExecutionException e) {
            LOG.debug("the schedule was closed in the middle of a tick", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void cleanRestoreTestFolder(SnapshotWiring wiring) {
        try {
            LocalRestoreTester.deleteLeftovers(wiring.restoreTestFolder());
        } catch (IOException e) {
            LOG.warn("the files of an earlier restore test in {} cannot be removed", wiring.restoreTestFolder(), e);
        }
    }

    /// Waits, so that after a reload there are not two transfers.
    @Override
    public void close() {
        threads.shutdownNow();
        if (!Deadline.afterExactly(STOP_TIMEOUT).awaitTermination(threads)) {
            LOG.warn("shutting down while a snapshot is still in progress");
        }
    }
}
