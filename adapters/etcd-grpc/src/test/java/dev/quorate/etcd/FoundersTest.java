package dev.quorate.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.contract.RealCluster;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Answered;
import dev.quorate.core.cluster.endpoints.EndpointView.Current;
import dev.quorate.core.cluster.members.Genesis;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.SharedEventLoops;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares the ids that we predict with those that a real etcd chooses at its first start.
@Tag("programs")
final class FoundersTest {
    private final WallClock clock = new WallClock();

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void a_new_cluster_has_the_ids_that_were_foretold(int size) {
        try (var cluster = RealCluster.start(size);
                var etcd = new GrpcEtcd(
                        new EtcdAccess(
                                Optional.empty(),
                                Optional.empty(),
                                cluster.directory().resolve("snapshots"),
                                new SharedEventLoops(),
                                Optional.empty(),
                                Optional::empty),
                        clock)) {
            var answered = whole(etcd, cluster);
            var genesis = Genesis.of(cluster.token(), cluster.founders()).orElseThrow();
            assertThat(answered.status().clusterId()).isEqualTo(genesis.clusterId());
            assertThat(((Current) answered.reading())
                            .members().stream().collect(Collectors.toMap(Member::name, Member::id)))
                    .isEqualTo(genesis.memberIds());
        }
    }

    /// Returns the first response in which every member has a name.
    private static Answered whole(GrpcEtcd etcd, RealCluster cluster) {
        return (Answered) Await.value(
                "every member has a name",
                () -> Optional.of(etcd.observe(cluster.endpoints().getFirst(), Await.DEADLINE))
                        .filter(FoundersTest::isWhole));
    }

    private static boolean isWhole(EndpointView view) {
        return view instanceof Answered(_, _, _, Current(_, var members, _))
                && members.stream().noneMatch(member -> member.name().isEmpty());
    }
}
