package dev.quorate.core.assessment.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.keys.OwnKeys;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests which members hold different data, judged from one look.
class DataComparisonTest {
    private static final DataHash RIGHT = new DataHash.Hashed(41, 7, 0x1c2d3e4fL);
    private static final DataHash WRONG = new DataHash.Hashed(41, 7, 0x0badf00dL);

    @Test
    void equal_hashes_prove_equal_data() {
        var same = compared(Scene.of(3), hashes(RIGHT, RIGHT, RIGHT));
        assertThat(same).isEqualTo(new DataComparison.Equal(3, 41, Optional.empty(), false));
        assertThat(((DataComparison.Equal) same).words()).isEqualTo("3 members hold the same data at revision 41");
    }

    @Test
    void the_odd_member_is_named_against_two_that_agree() {
        assertThat(compared(Scene.of(3), hashes(RIGHT, WRONG, RIGHT)))
                .isInstanceOfSatisfying(DataComparison.Different.class, different -> {
                    assertThat(different.odd()).extracting(Member::where).containsExactly("10.0.1.2");
                    assertThat(different.words())
                            .isEqualTo(
                                    "10.0.1.2 holds different data from the majority: 10.0.1.1, 10.0.1.3 at revision 41"
                                            + " with hash 1c2d3e4f; 10.0.1.2 at revision 41 with hash 0badf00d");
                    assertThat(different.needsChoice())
                            .as("its keys were not compared")
                            .isTrue();
                    assertThat(withKeys(different, 0, true, false).instead())
                            .endsWith("Ask `replace member 10.0.1.2`.");
                    assertThat(List.of(
                                    withKeys(different, 30, true, false),
                                    withKeys(different, 0, false, false),
                                    withKeys(different, 0, true, true)))
                            .allMatch(DataComparison.Different::needsChoice);
                });
    }

    private static DataComparison.Different withKeys(
            DataComparison.Different different, long missing, boolean isComplete, boolean isAfterBreak) {
        var own = Map.of(Scene.id(2), new OwnKeys(missing, 0, List.of(), isComplete, false));
        return new DataComparison.Different(different.groups(), different.voters(), own, isAfterBreak);
    }

    @Test
    void of_two_members_nobody_can_tell_who_is_right() {
        assertThat(compared(Scene.of(2), hashes(RIGHT, WRONG)))
                .isInstanceOfSatisfying(DataComparison.Different.class, different -> {
                    assertThat(different.odd()).isEmpty();
                    assertThat(different.words())
                            .startsWith("the members hold different data and no majority agrees: 10.0.1.1 at");
                    assertThat(different.instead()).startsWith("Do not remove or replace any member yet");
                });
    }

    /// A majority of those who answer is none where more of them are down.
    @Test
    void a_majority_is_one_of_all_voters() {
        var scene = Scene.of(5).silent(4).silent(5);
        assertThat(compared(scene, hashes(RIGHT, WRONG, RIGHT)))
                .isInstanceOfSatisfying(
                        DataComparison.Different.class,
                        different -> assertThat(different.odd()).isEmpty());
    }

    /// etcd-io/etcd#20339: the lone member kept a write that its log had lost, and nobody else has it.
    @Test
    void members_that_applied_the_same_log_and_lack_a_revision_have_other_data() {
        assertThat(compared(Scene.of(3).at(1, 42), Map.of()))
                .isInstanceOfSatisfying(DataComparison.Different.class, different -> {
                    assertThat(different.odd()).extracting(Member::where).containsExactly("10.0.1.1");
                    assertThat(different.words())
                            .isEqualTo("10.0.1.1 holds different data from the majority: 10.0.1.2, 10.0.1.3 at revision"
                                    + " 41; 10.0.1.1 at revision 42");
                    assertThat(different.instead()).startsWith("Do not remove or replace any member yet.");
                });
    }

    @Test
    void a_higher_revision_is_not_called_the_newer_data() {
        assertThat(compared(Scene.of(2).at(2, 42), Map.of()))
                .isInstanceOfSatisfying(
                        DataComparison.Different.class,
                        different -> assertThat(different.words())
                                .endsWith("10.0.1.2 at revision 42; 10.0.1.1 at revision 41"));
    }

    @Test
    void a_member_that_has_applied_less_of_the_log_is_only_late() {
        var late = Scene.of(3)
                .at(2, 30)
                .status(
                        2,
                        was -> new EndpointView.Status(
                                was.clusterId(),
                                was.memberId(),
                                was.version(),
                                was.leader(),
                                was.term(),
                                51,
                                40,
                                0,
                                0,
                                false,
                                30,
                                V2Store.OFF));
        assertThat(compared(late, Map.of())).isInstanceOf(DataComparison.Equal.class);
        assertThat(compared(late, hashes(RIGHT, new DataHash.Behind(), RIGHT)))
                .isEqualTo(new DataComparison.Open("10.0.1.2 has not applied everything yet"));
    }

    @Test
    void hashes_around_a_compaction_are_not_compared() {
        assertThat(compared(Scene.of(3), hashes(RIGHT, new DataHash.Hashed(41, 30, 5), RIGHT)))
                .isEqualTo(new DataComparison.Open("a compaction ran while the members were hashed"));
        assertThat(compared(Scene.of(3), hashes(RIGHT, new DataHash.Compacted(), RIGHT)))
                .isInstanceOf(DataComparison.Open.class);
    }

    @Test
    void where_there_are_no_hashes_the_words_say_so() {
        assertThat(compared(Scene.of(3), hashes(RIGHT, new DataHash.Unable("its etcd cannot hash its keys"), RIGHT)))
                .isInstanceOfSatisfying(
                        DataComparison.Equal.class,
                        equal -> assertThat(equal.words())
                                .isEqualTo("3 members have the same revision, 41; their hashes were not compared:"
                                        + " 10.0.1.2: its etcd cannot hash its keys"));
    }

    private static DataComparison compared(Scene scene, Map<MemberId, DataHash> hashes) {
        var seen = scene.state().withHashes(hashes);
        return DataComparison.of(seen, (ClusterHealth.Clear) ClusterHealth.of(seen));
    }

    private static Map<MemberId, DataHash> hashes(DataHash... hashes) {
        var all = new HashMap<MemberId, DataHash>();
        for (var number = 1; number <= hashes.length; number++) {
            all.put(Scene.id(number), List.of(hashes).get(number - 1));
        }
        return all;
    }
}
