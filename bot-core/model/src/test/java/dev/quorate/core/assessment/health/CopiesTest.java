package dev.quorate.core.assessment.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.ScenePod;
import dev.quorate.core.cluster.data.DataTimes;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.pods.PodFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class CopiesTest {
    private static final Address DOWN = Scene.address(1);

    private static Copies copies(Scene scene) {
        return new Copies(scene.state(), scene.clear());
    }

    /// Its index is 51 (Scene), its log grows by itself.
    private static Scene cluster(long revision) {
        return Scene.of(3).leads(2).silent(1).host(1, SceneHost::crashLoops).revision(revision);
    }

    @Test
    void two_empty_members_outvote_the_one_that_has_the_data() {
        var copies = copies(cluster(1).host(1, host -> host.holds(298, 40, Shared.UNKNOWN)));
        assertThat(copies.standing(DOWN)).isInstanceOf(Copies.Further.class);
        assertThat(copies.unique()).containsExactly(DOWN);
        assertThat(copies.words(DOWN))
                .isEqualTo(
                        "the running cluster has revision 1, while 10.0.1.1 has revision 298 (last written 01:32 UTC)");
    }

    @Test
    void a_dead_member_that_lags_has_nothing_of_its_own() {
        var copies = copies(cluster(700).host(1, host -> host.holds(298, 40, Shared.YES)));
        assertThat(copies.standing(DOWN)).isInstanceOf(Copies.Covered.class);
        assertThat(copies.unique()).isEmpty();
    }

    /// A healthy cluster has compacted the newest change of a member that died long ago.
    @Test
    void what_was_compacted_since_is_covered() {
        var copies = copies(cluster(700)
                .host(1, host -> host.holds(298, 40, Shared.UNKNOWN))
                .host(2, CopiesTest::bornLongAgo)
                .host(3, CopiesTest::bornToday));
        assertThat(copies.standing(DOWN)).isInstanceOf(Copies.Covered.class);
    }

    @Test
    void a_pod_that_has_run_since_before_the_last_write_is_of_the_same_cluster() {
        Function<Instant, Copies.Standing> besidePodsSince = since -> {
            var pod = ScenePod.of("uid", "etcd", new PodFacts.Running(since), ScenePod.NO_REPAIR);
            return copies(cluster(700)
                            .host(1, host -> host.holds(298, 40, Shared.UNKNOWN))
                            .host(2, host -> host.owner = pod)
                            .host(3, host -> host.owner = pod))
                    .standing(DOWN);
        };
        assertThat(besidePodsSince.apply(Instant.EPOCH)).isInstanceOf(Copies.Covered.class);
        assertThat(besidePodsSince.apply(Scene.AT)).isInstanceOf(Copies.Unsure.class);
    }

    @Test
    void an_empty_cluster_in_which_clients_wrote_on_is_another_one() {
        var copies = copies(cluster(700).host(1, host -> host.holds(298, 40, Shared.NO)));
        assertThat(copies.words(DOWN))
                .isEqualTo("the running cluster has revision 700, while 10.0.1.1 has revision 298 (last written 01:32"
                        + " UTC), and the cluster has a different write at or before that revision");
    }

    @Test
    void so_is_one_whose_members_were_all_begun_later() {
        var copies = copies(cluster(700)
                .host(1, host -> host.holds(298, 40, Shared.UNKNOWN))
                .host(2, CopiesTest::bornToday)
                .host(3, CopiesTest::bornToday));
        assertThat(copies.standing(DOWN))
                .isEqualTo(new Copies.Apart("the data of the healthy members was created after that last write"));
    }

    /// A member flushes its database to disk later than its log.
    @Test
    void an_entry_that_it_knows_to_be_committed_must_be_in_the_cluster() {
        var copies = copies(cluster(298).host(1, host -> host.holds(298, 900, Shared.YES)));
        assertThat(copies.standing(DOWN)).isInstanceOf(Copies.Further.class);
        assertThat(copies.words(DOWN))
                .contains("revision 298 and Raft index ", "10.0.1.1 has revision 298 and Raft index 900");
    }

    /// This happens when a leader dies before the others have its last entries.
    @Test
    void what_was_never_committed_is_no_loss() {
        var copies = copies(cluster(298).host(1, host -> {
            host.holds(298, 40, Shared.YES);
            host.end = Optional.of(new LogEnd(2, 900, 40, 2, false));
        }));
        assertThat(copies.standing(DOWN)).isInstanceOf(Copies.Covered.class);
    }

    @Test
    void a_wiped_member_has_nothing_and_a_damaged_log_leaves_the_database() {
        assertThat(copies(cluster(1).host(1, SceneHost::wiped)).standing(DOWN)).isInstanceOf(Copies.Covered.class);
        assertThat(copies(cluster(1).host(1, host -> host.damaged = true)).standing(DOWN))
                .isInstanceOf(Copies.Ruined.class);
        assertThat(copies(cluster(1).host(1, host -> {
                            host.holds(298, 40, Shared.UNKNOWN);
                            host.damaged = true;
                        }))
                        .standing(DOWN))
                .isInstanceOf(Copies.Further.class);
        assertThat(copies(cluster(1)).standing(DOWN)).isInstanceOf(Copies.Unread.class);
    }

    private static void bornLongAgo(SceneHost host) {
        host.times = Optional.of(new DataTimes(Scene.AT, Optional.of(Instant.EPOCH.plusSeconds(1))));
    }

    private static void bornToday(SceneHost host) {
        host.times = Optional.of(new DataTimes(Scene.AT, Optional.of(Scene.AT.minus(Duration.ofMinutes(8)))));
    }

    @Test
    void a_copy_that_was_read_after_the_cluster_is_not_ahead_of_it() {
        var scene = cluster(120).host(1, host -> host.holds(211, 40, Shared.UNKNOWN));
        var seen = scene.state();
        var later = new Evidence(Scene.AT.plusSeconds(3), "ssh", Duration.ZERO);
        var copies = new Copies(
                seen.replaceHost(
                        new HostView.Reached(DOWN, later, seen.facts(DOWN).orElseThrow())),
                scene.clear());

        assertThat(copies.standing(DOWN)).isInstanceOf(Copies.Unread.class);
        assertThat(copies.unique()).isEmpty();
        assertThat(copies.seemsBehind()).isTrue();
    }

    /// The files of a silent member are read after the cluster has answered.
    @Test
    void data_under_a_later_id_is_lacking_whenever_it_was_read() {
        var restored = new ClusterId(0xb);
        var look = Scene.of(3)
                .silent(1)
                .host(1, host -> {
                    host.wal = Optional.of(new WalIdentity(Scene.id(1), restored));
                    host.holds(7, 12, Shared.UNKNOWN);
                })
                .state();
        var host = Scene.address(1);
        var later = new Evidence(Scene.AT.plusSeconds(2), "ssh", Duration.ZERO);
        var seen = look.replaceHost(
                new HostView.Reached(host, later, look.facts(host).orElseThrow()));
        var health = (ClusterHealth.Clear) ClusterHealth.of(seen);
        var ids = Set.of(Scene.CLUSTER, restored);

        assertThat(new Copies(
                                seen.withLineage(Lineage.UNKNOWN
                                        .withHad(List.of(Scene.CLUSTER, restored))
                                        .withOwn(ids)),
                                health)
                        .unique())
                .containsExactly(host);
        assertThat(new Copies(
                                seen.withLineage(Lineage.UNKNOWN
                                        .withHad(List.of(restored, Scene.CLUSTER))
                                        .withOwn(ids)),
                                health)
                        .unique())
                .isEmpty();
        assertThat(new Copies(seen.withLineage(Lineage.of(Scene.CLUSTER)), health).unique())
                .isEmpty();
    }
}
