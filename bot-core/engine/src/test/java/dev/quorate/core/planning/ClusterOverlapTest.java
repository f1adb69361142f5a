package dev.quorate.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Url;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class ClusterOverlapTest {
    private static final Url ELSEWHERE = new Url("http", "192.0.2.1", 2379);

    private static Scene withoutLogin() {
        return Scene.of(3).withoutHost(1).withoutHost(2).withoutHost(3);
    }

    private static Scene down(Consumer<SceneHost> each) {
        return Scene.of(3)
                .silent(1)
                .silent(2)
                .silent(3)
                .host(1, each)
                .host(2, each)
                .host(3, each);
    }

    private static ClusterOverlap of(Scene one, Scene other, Url socket) {
        return ClusterOverlap.compare(
                new ClusterOverlap.Entry(one.state(), Set.of(Scene.client(1))),
                new ClusterOverlap.Entry(other.state(), Set.of(socket)));
    }

    @Test
    void the_same_machines_are_one_etcd_through_any_addresses_and_without_a_quorum() {
        assertThat(of(down(SceneHost::fenced), down(SceneHost::fenced), ELSEWHERE))
                .isEqualTo(new ClusterOverlap.Same("both have the etcd on 10.0.1.1"));
    }

    @Test
    void clones_that_share_all_but_their_boot_ids_are_apart() {
        assertThat(of(down(_ -> {}), down(host -> host.bootId += "'"), ELSEWHERE))
                .isEqualTo(new ClusterOverlap.Distinct());
    }

    @Test
    void two_etcds_on_the_same_hosts_are_apart() {
        var events = down(host -> {
            host.dataPath = "/var/lib/events";
            host.wal = host.wal.map(log -> new WalIdentity(log.member(), new ClusterId(7)));
        });

        assertThat(of(down(_ -> {}), events, new Url("http", "10.0.1.1", 2381)))
                .isEqualTo(new ClusterOverlap.Distinct());
    }

    @Test
    void a_cluster_that_lost_every_disk_does_not_wait_for_a_stranger() {
        var stranger = withoutLogin().host(4, host -> host.bootId += "'");

        assertThat(of(down(SceneHost::wiped), stranger, ELSEWHERE)).isEqualTo(new ClusterOverlap.Distinct());
    }

    @Test
    void a_spare_that_two_clusters_share_does_not_make_them_one() {
        Consumer<SceneHost> spare = host -> host.wal = Optional.empty();

        assertThat(of(
                        down(_ -> {}).host(4, spare),
                        down(host -> host.bootId += "'").host(4, spare),
                        ELSEWHERE))
                .isEqualTo(new ClusterOverlap.Distinct());
    }

    @Test
    void without_a_login_one_resolved_endpoint_proves_it() {
        assertThat(of(withoutLogin(), withoutLogin(), Scene.client(1)))
                .isEqualTo(new ClusterOverlap.Same("both have the endpoint http://10.0.1.1:2379"));
    }

    @Test
    void without_a_login_twins_differ_in_their_revision_or_leader_or_cannot_be_told_apart() {
        var first = withoutLogin().leads(1).revision(100).state();
        var last = withoutLogin().leads(1).revision(200).state();

        assertThat(ClusterOverlap.haveDiverged(
                        first, withoutLogin().leads(1).revision(150).state(), last))
                .isFalse();
        assertThat(ClusterOverlap.haveDiverged(
                        first, withoutLogin().leads(1).revision(201).state(), last))
                .isTrue();
        assertThat(ClusterOverlap.haveDiverged(
                        first, withoutLogin().leads(2).revision(150).state(), last))
                .isTrue();
        assertThat(of(withoutLogin(), withoutLogin(), ELSEWHERE)).isEqualTo(new ClusterOverlap.Unsure());
    }
}
