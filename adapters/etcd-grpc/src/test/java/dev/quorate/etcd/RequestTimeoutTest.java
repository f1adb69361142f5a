package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.quorate.contract.EtcdBinary;
import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Measures etcd's own request timeout, on which our deadlines for changes are based.
@Tag("long")
@Tag("adapters")
final class RequestTimeoutTest {
    private static final Duration ELECTION = Duration.ofSeconds(2);

    @TempDir
    private Path snapshots;

    static List<Path> binaries() {
        return EtcdBinary.all();
    }

    @ParameterizedTest
    @MethodSource("binaries")
    void it_is_five_seconds_and_two_election_timeouts(Path binary) throws InterruptedException {
        var clock = new WallClock();
        var slow = List.of("--heartbeat-interval=100", "--election-timeout=" + ELECTION.toMillis());
        try (var cluster = RealCluster.start(binary, 2, slow);
                var etcd = new GrpcEtcd(
                        new EtcdAccess(
                                Optional.empty(),
                                Optional.empty(),
                                snapshots,
                                new SharedEventLoops(),
                                Optional.empty(),
                                Optional::empty),
                        clock)) {
            var endpoint = cluster.endpoints().getFirst();
            Await.until("it reads", () -> isCurrent(etcd, endpoint));
            cluster.killMember(1);
            // Waits until the member has noticed; an earlier request would end with the leader change.
            clock.pause(ELECTION.multipliedBy(3));
            var begun = clock.elapsed();
            // Our own timeout is out of reach, so it is etcd that ends the read.
            assertThat(assertTimeoutPreemptively(
                            Await.DEADLINE, () -> etcd.observe(endpoint, Await.DEADLINE.multipliedBy(2))))
                    .isInstanceOfSatisfying(
                            EndpointView.Answered.class,
                            seen -> assertThat(seen.reading()).isInstanceOf(EndpointView.NotCurrent.class));
            assertThat(clock.elapsed().minus(begun)).isGreaterThanOrEqualTo(Duration.ofMillis(8_900));
        }
    }

    private static boolean isCurrent(GrpcEtcd etcd, Url endpoint) {
        return etcd.observe(endpoint, Await.DEADLINE) instanceof EndpointView.Answered seen
                && seen.reading() instanceof EndpointView.Current;
    }
}
