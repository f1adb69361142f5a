package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/// A client that counts: it writes one number after the other, at another host when one does not
/// acknowledge, and remembers which numbers were acknowledged and the longest time between two of them.
final class Counter implements AutoCloseable {
    private static final String PREFIX = "count/";
    private static final Duration PACE = Duration.ofMillis(10);

    private final Gateway gateway;
    private final List<Integer> hosts;
    private final Set<String> acknowledged = new ConcurrentSkipListSet<>();
    private final Thread thread = Thread.ofPlatform().unstarted(this::count);
    private volatile boolean over;
    private volatile Duration longestStall = Duration.ZERO;

    private Counter(Gateway gateway, List<Integer> hosts) {
        this.gateway = gateway;
        this.hosts = List.copyOf(hosts);
    }

    static Counter at(Gateway gateway, List<Integer> hosts) {
        var counter = new Counter(gateway, hosts);
        counter.thread.start();
        return counter;
    }

    private void count() {
        var stall = Duration.ZERO;
        var at = 0;
        for (var number = 0; !over; number++) {
            var key = PREFIX + "%06d".formatted(number);
            var began = System.nanoTime();
            var written = gateway.put(hosts.get(at), key, String.valueOf(number));
            // Time beyond the timeout and the pace is this thread's own delay, and no stall of the cluster.
            stall = stall.plus(PACE).plusNanos(Math.min(System.nanoTime() - began, Gateway.WRITE.toNanos()));
            longestStall = stall.compareTo(longestStall) > 0 ? stall : longestStall;
            if (written) {
                acknowledged.add(key);
                stall = Duration.ZERO;
            } else {
                at = (at + 1) % hosts.size();
            }
            pause();
        }
    }

    private static void pause() {
        try {
            Thread.sleep(PACE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /// Stops, and checks that this host's etcd has every acknowledged number.
    Duration endsWithEveryNumberAt(int host) throws InterruptedException, IOException {
        Await.until("more than 20 acknowledged numbers", () -> acknowledged.size() > 20);
        close();
        assertThat(thread.join(Await.DEADLINE)).as("the client has ended").isTrue();
        assertThat(gateway.keys(host, PREFIX)).containsAll(acknowledged);
        return longestStall;
    }

    @Override
    public void close() {
        over = true;
    }
}
