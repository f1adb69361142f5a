package dev.quorate.etcd;

import dev.quorate.contract.RealCluster;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;

/// A pool of three-member clusters, started ahead of the tests that break them. etcd refuses to add a member in its
/// first five seconds, and the pool waits only once for all clusters.
final class ClusterPool implements AutoCloseable {
    private static final int AHEAD = 6;

    private static final Duration GROWN_UP = Duration.ofSeconds(6);

    private final WallClock clock = new WallClock();
    private final BlockingQueue<Starting> ready = new LinkedBlockingQueue<>();
    private final List<RealCluster> taken = new ArrayList<>();
    private final ExecutorService starter = Executors.newSingleThreadExecutor();

    ClusterPool() {
        for (int count = 0; count < AHEAD; count++) {
            bear();
        }
    }

    private record Starting(RealCluster cluster, Instant born) {}

    private void bear() {
        ready.add(new Starting(RealCluster.start(3), clock.now()));
    }

    /// Returns the oldest cluster and starts another in its place.
    RealCluster take() throws InterruptedException {
        starter.execute(this::bear);
        var oldest = Await.next("a started cluster", ready);
        taken.add(oldest.cluster());
        clock.pause(Duration.between(clock.now(), oldest.born().plus(GROWN_UP)));
        return oldest.cluster();
    }

    /// Closes the cluster, so that no other test uses a broken one.
    void leave(RealCluster cluster) {
        taken.remove(cluster);
        cluster.close();
    }

    @Override
    public void close() {
        starter.close();
        taken.forEach(RealCluster::close);
        ready.forEach(cradle -> cradle.cluster().close());
    }
}
