package dev.quorate.core.assessment.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.fingerprint.Fingerprint;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What a look adds up to. Unknown counts as down, a contradiction as blindness.
class ClusterHealthTest {
    private static String why(ClusterHealth.Clear clear, int number) {
        return clear.health().get(Scene.id(number)) instanceof ClusterHealth.Down(var why) ? why : "healthy";
    }

    private static EndpointView.Status of(EndpointView.Status was, ClusterId cluster, MemberId leader, long term) {
        return was.withClusterId(cluster)
                .withLeader(leader)
                .withTerm(term)
                .withRevision(0)
                .withV2(V2Store.OFF);
    }

    @Test
    void three_that_agree_are_clear_and_healthy() {
        var clear = Scene.of(3).clear();
        assertThat(clear.quorum()).hasToString("3/3/2");
        assertThat(clear.leader()).isEqualTo(Scene.id(1));
        assertThat(clear.id()).isEqualTo(Scene.CLUSTER);
    }

    @Test
    void a_silent_voter_is_down_for_the_reason_that_its_endpoint_gave() {
        var clear = Scene.of(3).silent(2).clear();
        assertThat(clear.quorum()).hasToString("3/2/2");
        assertThat(why(clear, 2)).isEqualTo("connection refused");
    }

    @Test
    void lists_that_differ_make_blind_and_both_are_quoted() {
        var other = Scene.of(2).clear().members();
        var health = ClusterHealth.of(Scene.of(3)
                .reading(2, new EndpointView.Current(41, other, List.of()))
                .state());
        assertThat(health)
                .isInstanceOfSatisfying(
                        ClusterHealth.Blind.class,
                        blind -> assertThat(blind.reasons())
                                .hasSize(3)
                                .anySatisfy(reason -> assertThat(reason)
                                        .startsWith("http://10.0.1.2:2379 lists ")
                                        .contains("10.0.1.2:2380"))
                                .anySatisfy(reason -> assertThat(reason).contains("10.0.1.3:2380")));
    }

    @Test
    void a_role_that_differs_between_lists_makes_blind_too() {
        var other = Scene.of(2).learner(3).clear().members();
        assertThat(ClusterHealth.of(Scene.of(3)
                        .reading(2, new EndpointView.Current(41, other, List.of()))
                        .state()))
                .isInstanceOfSatisfying(
                        ClusterHealth.Blind.class,
                        blind -> assertThat(blind.reasons())
                                .anySatisfy(reason -> assertThat(reason)
                                        .startsWith("http://10.0.1.2:2379 lists ")
                                        .contains(Scene.id(1) + " at ", Scene.id(3) + " (learner) at "))
                                .anySatisfy(reason -> assertThat(reason)
                                        .startsWith("http://10.0.1.1:2379 lists ")
                                        .contains(Scene.id(3) + " at ")));
    }

    @Test
    void names_that_differ_between_lists_do_not_blind() {
        var renamed = Scene.of(2).with(3, "somebody", false).clear().members();
        assertThat(ClusterHealth.of(Scene.of(3)
                        .reading(2, new EndpointView.Current(41, renamed, List.of()))
                        .state()))
                .isInstanceOf(ClusterHealth.Clear.class);
    }

    @Test
    void two_cluster_ids_make_blind_even_without_a_list_from_the_stranger() {
        var health = ClusterHealth.of(Scene.of(3)
                .status(3, was -> of(was, new ClusterId(0xbadL), was.leader(), was.term()))
                .reading(3, EndpointView.NotCurrent.of("no quorum behind it"))
                .state());
        assertThat(health)
                .isInstanceOfSatisfying(
                        ClusterHealth.Blind.class,
                        blind -> assertThat(blind.reasons()).contains("http://10.0.1.3:2379 belongs to cluster bad."));
    }

    @Test
    void one_endpoint_that_denies_us_a_look_makes_blind_and_not_one_member_fewer() {
        var health = ClusterHealth.of(Scene.of(3)
                .silent(3, EndpointView.Silence.DENIED, "permission denied")
                .state());
        assertThat(health)
                .isEqualTo(new ClusterHealth.Blind(
                        List.of("http://10.0.1.3:2379 refuses my requests: permission denied.")));
    }

    @Test
    void nobody_answering_is_no_quorum_with_what_each_endpoint_said() {
        var health = ClusterHealth.of(Scene.of(2).silent(1).silent(2).state());
        assertThat(health)
                .isEqualTo(new ClusterHealth.NoQuorum(List.of(
                        "http://10.0.1.1:2379: connection refused", "http://10.0.1.2:2379: connection refused")));
    }

    @Test
    void answering_without_a_current_read_is_no_quorum() {
        var health = ClusterHealth.of(Scene.of(3)
                .silent(2)
                .silent(3)
                .reading(1, EndpointView.NotCurrent.of("it cannot read from a quorum"))
                .state());
        assertThat(health)
                .isInstanceOfSatisfying(
                        ClusterHealth.NoQuorum.class,
                        lost -> assertThat(lost.findings())
                                .first()
                                .isEqualTo("http://10.0.1.1:2379 answers, but it cannot read from a quorum"));
    }

    @Test
    void a_voter_that_cannot_read_from_the_quorum_is_down_although_it_answers() {
        var clear = Scene.of(3)
                .reading(3, EndpointView.NotCurrent.of("it cannot read from a quorum"))
                .clear();
        assertThat(why(clear, 3)).isEqualTo("it cannot read from a quorum");
        assertThat(clear.quorum()).hasToString("3/2/2");
    }

    @Test
    void a_voter_that_never_started_counts_in_quorum_and_is_down() {
        var clear = Scene.of(3).unstarted(4).clear();
        assertThat(clear.quorum()).hasToString("4/3/3");
        assertThat(why(clear, 4)).isEqualTo("it has never started");
    }

    @Test
    void a_learner_is_no_voter_and_healthy_without_a_linearizable_read() {
        var clear = Scene.of(3).learner(4).clear();
        assertThat(clear.quorum()).hasToString("3/3/2");
        assertThat(clear.learners()).extracting(Member::id).containsExactly(Scene.id(4));
        assertThat(why(clear, 4)).isEqualTo("healthy");
    }

    /// The member answered Status before the election ended, and the read after it.
    @Test
    void who_knew_no_leader_yet_and_reads_from_a_quorum_is_healthy() {
        var scene = Scene.of(3);
        for (var number = 1; number <= 3; number++) {
            scene.status(number, was -> of(was, was.clusterId(), MemberId.NOBODY, was.term()));
        }
        assertThat(scene.clear().quorum()).hasToString("3/3/2");
    }

    @Test
    void a_member_that_follows_another_leader_or_an_older_term_is_down() {
        var stale = Scene.of(3)
                .status(3, was -> of(was, was.clusterId(), was.leader(), 6))
                .clear();
        assertThat(why(stale, 3)).isEqualTo("it reports a different leader or Raft term than the other members");
        var lost = Scene.of(3)
                .status(2, was -> of(was, was.clusterId(), MemberId.NOBODY, 6))
                .clear();
        assertThat(why(lost, 2)).isEqualTo("it reports a different leader or Raft term than the other members");
    }

    @Test
    void a_member_that_takes_itself_for_another_role_is_down() {
        var clear = Scene.of(3)
                .status(3, was -> was.withLearner(true).withRevision(0).withV2(V2Store.OFF))
                .clear();
        assertThat(why(clear, 3)).isEqualTo("it disagrees with the cluster about whether it is a learner");
    }

    @Test
    void a_listed_member_that_no_endpoint_answers_as_is_down() {
        var wanderer = Member.of(
                Scene.id(7),
                "node7",
                List.of(new Url("http", "10.9.9.9", 2380)),
                List.of(new Url("http", "10.9.9.9", 2379)),
                false);
        var clear = Scene.of(3).member(7, wanderer).silent(7).clear();
        assertThat(why(clear, 7)).isEqualTo("no configured endpoint is at its address, so I did not ask it");
        assertThat(clear.quorum()).hasToString("4/3/3");
    }

    @Test
    void a_member_whose_endpoint_answers_as_another_one_is_down() {
        var successor = Member.of(Scene.id(7), "node3", List.of(Scene.peer(3)), List.of(Scene.client(3)), false);
        assertThat(why(Scene.of(3).member(3, successor).clear(), 7))
                .isEqualTo("none of the configured endpoints answers as this member");
    }

    @Test
    void who_answers_with_an_older_term_is_down_wherever_it_is_in_the_list() {
        for (var newest = 1; newest <= 3; newest++) {
            var clear = Scene.of(3)
                    .status(newest, was -> of(was, was.clusterId(), was.leader(), 8))
                    .clear();
            assertThat(clear.term()).isEqualTo(8);
            assertThat(clear.healthyVoters()).extracting(Member::id).containsExactly(Scene.id(newest));
        }
    }

    @Test
    void a_picture_with_another_leader_or_without_a_member_is_otherwise_the_same() {
        var clear = Scene.of(3).clear();
        assertThat(clear.withLeader(Scene.id(2)).leader()).isEqualTo(Scene.id(2));
        assertThat(clear.withLeader(Scene.id(2)).withLeader(clear.leader())).isEqualTo(clear);
        var less = clear.without(Scene.id(3));
        assertThat(less.members()).extracting(Member::id).containsExactly(Scene.id(1), Scene.id(2));
        assertThat(less.health()).containsOnlyKeys(Scene.id(1), Scene.id(2));
        assertThat(less.quorum()).hasToString("2/2/2");
    }

    /// A minority cannot elect a leader. If one member can read, a leader exists.
    @Test
    void most_of_the_endpoints_that_do_not_read_may_be_electing() {
        var electing = EndpointView.NotCurrent.of("no leader");
        var two = Scene.of(4).reading(1, electing).reading(2, electing).silent(4);
        assertThat(two.silent(3).state().mayBeElecting()).isFalse();
        assertThat(Scene.of(3)
                        .reading(1, electing)
                        .reading(2, electing)
                        .silent(3)
                        .state()
                        .mayBeElecting())
                .isTrue();
        assertThat(Scene.of(3).reading(1, electing).silent(3).state().mayBeElecting())
                .isFalse();
        assertThat(Scene.of(3).state().mayBeElecting()).isFalse();
    }

    @Test
    void a_later_view_of_a_host_takes_the_place_of_its_old_one() {
        var before = Scene.of(3).state();
        var later = Scene.of(3).host(2, SceneHost::fenced).state().hosts().get(1);
        var after = before.replaceHost(later);
        assertThat(after.hosts())
                .containsExactly(before.hosts().get(0), later, before.hosts().get(2));
        assertThat(Fingerprint.of(after).differences(Fingerprint.of(before)))
                .extracting(Fingerprint.Difference::subject)
                .containsOnly("10.0.1.2");
    }

    @Test
    void the_answer_with_the_newest_term_and_the_highest_revision_is_believed() {
        var clear = Scene.of(3)
                .reading(2, new EndpointView.Current(44, Scene.of(3).clear().members(), List.of()))
                .clear();
        assertThat(clear.revision()).isEqualTo(44);
        assertThat(clear.term()).isEqualTo(7);
    }
}
