package dev.quorate.core.assessment.safety;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.cluster.versions.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What our guards say beyond the worked table, which has a test of its own. Voter 1 leads, the last ones
/// are dead.
class GuardTest {
    private static final Url NEW = Scene.peer(8);

    /// Builds the health without a look, because a look cannot see the cases without quorum.
    static ClusterHealth.Clear health(int voters, int healthy, String version) {
        var members = new ArrayList<Member>();
        var health = new TreeMap<MemberId, ClusterHealth.Health>();
        for (var number = 1; number <= voters; number++) {
            var id = Scene.id(number);
            members.add(
                    Member.of(id, "node" + number, List.of(Scene.peer(number)), List.of(Scene.client(number)), false));
            health.put(
                    id,
                    number <= healthy
                            ? new ClusterHealth.Healthy(
                                    new Evidence(Scene.AT, "here", Duration.ZERO),
                                    Version.parse(version).orElseThrow(),
                                    50)
                            : new ClusterHealth.Down("connection refused"));
        }
        return new ClusterHealth.Clear(Scene.CLUSTER, members, Scene.id(1), 7, 41, List.of(), health, Set.of());
    }

    private static String verdict(Change change, ClusterHealth.Clear now) {
        return Guard.objection(change, now, NEW).map(no -> no.reason().name()).orElse("ok");
    }

    @ParameterizedTest(name = "{0}, with the peer URL of member {1}: {2}")
    @CsvSource({"3.6.17,2,ETCD_REFUSES", "3.6.17,4,ok", "3.5.36,2,ok"})
    void a_leftover_entry_is_not_removed_where_that_would_crash_etcd(String version, int host, String expected) {
        var four = health(4, 3, version);
        var members = new ArrayList<>(four.members().subList(0, 3));
        members.add(Member.of(Scene.id(4), "old", List.of(Scene.peer(host)), List.of(Scene.client(host)), false));
        var now =
                new ClusterHealth.Clear(Scene.CLUSTER, members, Scene.id(1), 7, 41, List.of(), four.health(), Set.of());

        assertThat(verdict(new Change.RemoveMember(Scene.id(4)), now)).isEqualTo(expected);
    }

    @Test
    void the_last_voter_is_never_removed() {
        assertThat(verdict(new Change.RemoveMember(Scene.id(1)), health(1, 1, "3.4.23")))
                .isEqualTo("LOSES_QUORUM");
    }

    @ParameterizedTest(name = "{0} voters, {1} healthy: adding a voter is {2}")
    @CsvSource({
        "1,1,LOSES_QUORUM",
        "2,2,ok",
        "3,3,ok",
        "3,2,LOSES_QUORUM",
        "4,4,ok",
        "5,5,ok",
        "5,4,ETCD_REFUSES",
        "5,3,LOSES_QUORUM"
    })
    void a_voter_is_added_only_where_the_old_ones_outvote_it(int voters, int healthy, String verdict) {
        assertThat(verdict(new Change.AddVoter(NEW), health(voters, healthy, "3.4.23")))
                .isEqualTo(verdict);
    }

    @Test
    void the_leader_is_neither_stopped_nor_removed_before_the_lead_has_moved() {
        var now = health(5, 5, "3.4.23");
        assertThat(verdict(new Change.Stop(Scene.id(1)), now)).isEqualTo("LEADER");
        assertThat(verdict(new Change.RemoveMember(Scene.id(1)), now)).isEqualTo("LEADER");
        assertThat(verdict(new Change.MoveLeader(Scene.id(1), Scene.id(2)), now))
                .isEqualTo("ok");
    }

    @Test
    void a_leader_of_etcd_2_whose_lead_nothing_moves_is_stopped_where_it_can_be_spared_and_never_removed() {
        assertThat(verdict(new Change.Stop(Scene.id(1)), health(3, 3, "2.3.8"))).isEqualTo("ok");
        assertThat(verdict(new Change.Stop(Scene.id(1)), health(2, 2, "2.3.8"))).isEqualTo("OUTAGE");
        assertThat(verdict(new Change.RemoveMember(Scene.id(1)), health(5, 5, "2.3.8")))
                .isEqualTo("LEADER");
    }

    @Test
    void etcd_2_takes_no_learner_and_asks_less_than_we_do() {
        assertThat(verdict(new Change.AddLearner(NEW), health(3, 3, "2.3.8"))).isEqualTo("ETCD_REFUSES");
        assertThat(verdict(new Change.AddVoter(NEW), health(3, 3, "2.3.8"))).isEqualTo("ok");
        assertThat(verdict(new Change.AddVoter(NEW), health(1, 1, "2.3.8"))).isEqualTo("LOSES_QUORUM");
        assertThat(verdict(new Change.AddVoter(NEW), health(3, 2, "2.3.8"))).isEqualTo("LOSES_QUORUM");
    }

    @Test
    void two_generations_at_once_are_an_upgrade_under_way() {
        var mixed = Scene.of(3)
                .version(1, "2.3.8")
                .version(2, "2.3.8")
                .version(3, "3.0.17")
                .clear();
        assertThat(verdict(new Change.RemoveMember(Scene.id(2)), mixed)).isEqualTo("UPGRADE");
        assertThat(mixed.isAll(Generation.V2)).isFalse();
        assertThat(mixed.isAll(Generation.V3)).isFalse();
    }

    @Test
    void the_lead_moves_to_a_healthy_voter_only() {
        var now = health(5, 4, "3.4.23");
        assertThat(verdict(new Change.MoveLeader(Scene.id(1), Scene.id(5)), now))
                .isEqualTo("LEADER");
        assertThat(verdict(new Change.MoveLeader(Scene.id(1), Scene.id(77)), now))
                .isEqualTo("LEADER");
    }

    @Test
    void nothing_changes_while_nobody_leads() {
        var all = health(3, 3, "3.4.23");
        var now = all.withLeader(MemberId.NOBODY).withAgreeing(Set.of());
        assertThat(verdict(new Change.AddLearner(NEW), now)).isEqualTo("NO_QUORUM");
    }

    @ParameterizedTest(name = "a raised {0} alarm stops every change")
    @ValueSource(strings = {"CORRUPT", "UNKNOWN"})
    void an_alarm_stops_every_change(String kind) {
        var now = Scene.of(3)
                .silent(3)
                .alarm(MemberId.NOBODY, Alarm.Kind.valueOf(kind))
                .clear();
        var objection = Guard.objection(new Change.RemoveMember(Scene.id(3)), now, NEW);
        assertThat(objection).map(Guard.Objection::reason).contains(Guard.Reason.ALARM);
        assertThat(objection).map(Guard.Objection::why).get().asString().contains(kind, "the whole cluster");
    }

    /// If a majority is proven to agree, only the member that differs may leave.
    @Test
    void of_a_corrupt_cluster_the_odd_member_may_leave() {
        var scene = Scene.of(3).alarm(MemberId.NOBODY, Alarm.Kind.CORRUPT);
        var right = new DataHash.Hashed(41, 0, 1);
        var wrong = new DataHash.Hashed(41, 0, 2);
        var seen = scene.state().withHashes(Map.of(Scene.id(1), right, Scene.id(2), right, Scene.id(3), wrong));
        var now = (ClusterHealth.Clear) ClusterHealth.of(seen);
        assertThat(verdict(new Change.RemoveMember(Scene.id(3)), now)).isEqualTo("ok");
        assertThat(verdict(new Change.RemoveMember(Scene.id(2)), now)).isEqualTo("ALARM");
        assertThat(verdict(new Change.AddLearner(NEW), now)).isEqualTo("ALARM");
        assertThat(Guard.objection(new Change.AddLearner(NEW), now, NEW))
                .map(refused -> refused.remedy().inOneLine())
                .get()
                .asString()
                .contains("Ask `replace member 10.0.1.3`");
    }

    @Test
    void a_full_database_stops_adds_and_lets_a_dead_voter_go() {
        var full = Scene.of(3).alarm(Scene.id(2), Alarm.Kind.NOSPACE);
        assertThat(verdict(new Change.AddLearner(NEW), full.clear())).isEqualTo("ALARM");
        assertThat(verdict(new Change.AddVoter(NEW), full.clear())).isEqualTo("ALARM");
        assertThat(verdict(new Change.MoveLeader(Scene.id(1), Scene.id(2)), full.clear()))
                .isEqualTo("ok");
        assertThat(verdict(new Change.RemoveMember(Scene.id(3)), full.silent(3).clear()))
                .isEqualTo("ok");
    }

    @Test
    void half_done_adds_are_taken_back_in_any_order() {
        var now = Scene.of(5).unstarted(6).unstarted(7).learner(8).learner(9).clear();
        for (var number = 6; number <= 9; number++) {
            assertThat(verdict(new Change.RemoveMember(Scene.id(number)), now))
                    .as("member %s", number)
                    .isEqualTo("ok");
        }
        assertThat(verdict(new Change.RemoveMember(Scene.id(5)), now)).isNotEqualTo("ok");
    }

    @Test
    void nobody_is_added_before_our_last_new_member_is_a_voter() {
        var ours = Scene.of(3).with(8, "", true).silent(8).clear();
        assertThat(verdict(new Change.AddVoter(NEW), ours)).isEqualTo("UNFINISHED");
        assertThat(verdict(new Change.AddLearner(NEW), ours)).isEqualTo("UNFINISHED");
        assertThat(verdict(
                        new Change.AddVoter(Scene.peer(7)),
                        Scene.of(3).learner(8).clear()))
                .isEqualTo("UNFINISHED");
    }

    @Test
    void a_learner_that_does_not_answer_is_not_promoted() {
        var promote = new Change.Promote(NEW);
        assertThat(verdict(promote, Scene.of(4).learner(8).clear())).isEqualTo("ok");
        assertThat(verdict(promote, Scene.of(4).learner(8).silent(8).clear())).isEqualTo("SPENDS_VOTE");
        assertThat(verdict(promote, Scene.of(3).silent(3).learner(8).clear())).isEqualTo("ok");
    }

    @Test
    void a_learner_of_somebody_else_stops_every_change_but_its_own_removal() {
        var now = Scene.of(3).learner(4).clear();
        assertThat(verdict(new Change.Stop(Scene.id(2)), now)).isEqualTo("UNFINISHED");
        assertThat(verdict(new Change.RemoveMember(Scene.id(4)), now)).isEqualTo("ok");
        assertThat(Guard.objection(new Change.Promote(Scene.peer(4)), now, Scene.peer(4)))
                .isEmpty();
    }

    @Test
    void a_voter_that_never_started_stops_every_change_but_its_own_removal() {
        var now = Scene.of(3).unstarted(4).clear();
        assertThat(verdict(new Change.MoveLeader(Scene.id(1), Scene.id(2)), now))
                .isEqualTo("UNFINISHED");
        assertThat(verdict(new Change.RemoveMember(Scene.id(4)), now)).isEqualTo("ok");
    }

    @Test
    void a_member_may_join_in_the_middle_of_an_upgrade() {
        assertThat(verdict(
                        new Change.AddLearner(NEW),
                        Scene.of(3).version(2, "3.5.30").clear()))
                .isEqualTo("ok");
        assertThat(verdict(
                        new Change.AddLearner(NEW),
                        Scene.of(3).version(2, "3.4.45").clear()))
                .isEqualTo("ok");
    }

    @Test
    void a_dead_voter_may_leave_in_the_middle_of_an_upgrade_and_a_healthy_one_may_not() {
        var upgrading = Scene.of(4).version(2, "3.5.30").silent(4);
        assertThat(verdict(new Change.RemoveMember(Scene.id(4)), upgrading.clear()))
                .isEqualTo("ok");
        assertThat(verdict(
                        new Change.RemoveMember(Scene.id(3)),
                        Scene.of(4).version(2, "3.5.30").clear()))
                .isEqualTo("UPGRADE");
        assertThat(verdict(
                        new Change.RemoveMember(Scene.id(5)),
                        upgrading.learner(5).clear()))
                .isEqualTo("ok");
    }

    @Test
    void an_objection_is_a_whole_sentence_with_its_figures() {
        assertThat(Guard.objection(new Change.RemoveMember(Scene.id(2)), health(3, 2, "3.4.23"), NEW))
                .isEqualTo(Optional.of(new Guard.Objection(
                        Guard.Reason.LOSES_QUORUM,
                        "The cluster would lose quorum: only 1 of 2 members would be up, and a quorum needs 2.",
                        "Bring 10.0.1.3 back first, then ask again. To see why it is down, ask `diagnose 10.0.1.3`.")));
    }

    private static String instead(Change change, Scene scene) {
        return Guard.objection(change, scene.clear(), NEW)
                .orElseThrow()
                .remedy()
                .inOneLine();
    }

    @Test
    void an_objection_says_what_to_ask_for_instead() {
        var removal = new Change.RemoveMember(Scene.id(3));
        var add = new Change.AddLearner(NEW);
        var takeOut = "Ask `remove member " + Scene.id(4) + "`";
        assertThat(instead(removal, Scene.of(3).learner(4).silent(3))).contains(takeOut);
        assertThat(instead(add, Scene.of(3).unstarted(4))).contains(takeOut);
        assertThat(instead(add, Scene.of(3).alarm(Scene.id(1), Alarm.Kind.NOSPACE)))
                .contains("`free space`");
        assertThat(instead(add, Scene.of(3).alarm(Scene.id(1), Alarm.Kind.CORRUPT)))
                .startsWith("I see no majority with the same data");
        assertThat(instead(removal, Scene.of(3).silent(2))).startsWith("Bring 10.0.1.2 back first");
    }

    @Test
    void what_changes_nothing_and_what_heals_is_never_objected_to() {
        var lost = health(3, 1, "3.4.23");
        assertThat(verdict(new Change.None(), lost)).isEqualTo("ok");
        assertThat(verdict(new Change.Start(Scene.peer(3)), lost)).isEqualTo("ok");
    }

    @Test
    void a_refusal_in_a_healthy_cluster_names_a_way_other_than_the_diagnosis() {
        var lone = Scene.of(1).clear();
        assertThat(Stream.of(
                        Guard.objection(new Change.RemoveMember(Scene.id(1)), lone, NEW),
                        Guard.objection(new Change.AddVoter(NEW), lone, NEW),
                        Guard.objection(
                                new Change.Stop(Scene.id(1)),
                                Scene.of(3).leads(1).clear(),
                                NEW)))
                .allSatisfy(objection ->
                        assertThat(objection.orElseThrow().remedy().inOneLine()).doesNotContain("diagnose"));
    }
}
