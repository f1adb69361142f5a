package dev.quorate.core.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.RecordedSnapshotUses;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.planning.ClusterIdGuard;
import dev.quorate.core.recording.PastRun.Kind;
import dev.quorate.core.run.RunState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Which ids belong to a cluster, and which of them came later.
final class LineageReaderTest {
    private static final ClusterId FIRST = Scene.CLUSTER;
    private static final ClusterId RESTORED = new ClusterId(0xb);
    private static final ClusterId BY_HAND = new ClusterId(0xc);
    private static final List<Address> HOSTS = List.of(Scene.address(1));
    private static final PastRun.Stops NO_STOPS = new PastRun.Stops(Map.of(), List.of(), List.of(), Map.of());

    private static PastRun done(Kind kind, ClusterId id) {
        return new PastRun(
                RecordedSnapshotUses.NONE,
                kind,
                id,
                Optional.empty(),
                Optional.empty(),
                RunState.DONE,
                true,
                true,
                0,
                HOSTS,
                List.of(),
                false,
                Scene.AT,
                "run",
                new PastRun.Keeps(),
                NO_STOPS);
    }

    private static Lineage of(Optional<ClusterId> pinned, PastRun... runs) {
        return LineageReader.derive(List.of(runs), pinned, Optional.empty(), StoredTrail.parse(""));
    }

    @Test
    void a_plan_for_an_id_that_came_back_does_not_make_it_the_current_one() {
        var lineage = of(
                Optional.empty(), done(Kind.ORDINARY, FIRST), done(Kind.RESTORE, RESTORED), done(Kind.ORDINARY, FIRST));

        assertThat(lineage.supersedes(RESTORED, FIRST)).isTrue();
        assertThat(lineage.own()).containsOnly(FIRST, RESTORED);
    }

    @Test
    void after_a_recovery_under_the_earlier_id_neither_data_counts_as_given_up() {
        var lineage = of(
                Optional.empty(), done(Kind.ORDINARY, FIRST), done(Kind.RESTORE, RESTORED), done(Kind.RECOVERY, FIRST));

        assertThat(lineage.supersedes(RESTORED, FIRST)).isFalse();
        assertThat(lineage.supersedes(FIRST, RESTORED)).isFalse();
    }

    @Test
    void a_restore_that_was_cut_off_gives_nothing_up_and_its_revision_and_its_hosts_count() {
        var cut = new PastRun(
                RecordedSnapshotUses.NONE,
                Kind.RESTORE,
                RESTORED,
                Optional.of(FIRST),
                Optional.empty(),
                RunState.FAILED,
                true,
                false,
                77,
                HOSTS,
                List.of(),
                false,
                Scene.AT,
                "run",
                new PastRun.Keeps(),
                NO_STOPS);

        var lineage = of(Optional.empty(), cut);

        assertThat(lineage.supersedes(FIRST, RESTORED)).isTrue();
        assertThat(lineage.accepts(RESTORED)).isTrue();
        assertThat(lineage.reached()).isEqualTo(77);
        assertThat(lineage.heldDown()).containsExactlyElementsOf(HOSTS);
        assertThat(of(Optional.empty(), cut, done(Kind.RECOVERY, FIRST)).heldDown())
                .isEmpty();
    }

    @Test
    void a_restore_connects_its_id_with_a_pinned_one_that_no_plan_has() {
        var token = of(Optional.of(BY_HAND), done(Kind.ORDINARY, FIRST)).token("quorate-1");
        var restore = new PastRun(
                RecordedSnapshotUses.NONE,
                Kind.RESTORE,
                RESTORED,
                Lineage.replacedWith(token),
                Optional.empty(),
                RunState.DONE,
                true,
                true,
                0,
                HOSTS,
                List.of(),
                false,
                Scene.AT,
                "run",
                new PastRun.Keeps(),
                NO_STOPS);

        var lineage = of(Optional.of(BY_HAND), done(Kind.ORDINARY, FIRST), restore);

        assertThat(lineage.had()).containsExactly(FIRST, BY_HAND, RESTORED);
        assertThat(lineage.own()).containsOnly(BY_HAND, RESTORED);
    }

    @Test
    void the_id_from_before_a_restore_by_hand_is_accepted_only_next_to_a_log_of_the_pinned_one() {
        var lineage = of(Optional.of(BY_HAND), done(Kind.ORDINARY, FIRST));
        var withLog =
                Scene.of(3).silent(1).host(1, host -> host.wal = Optional.of(new WalIdentity(Scene.id(1), BY_HAND)));

        assertThat(ClusterIdGuard.findRefusal(withLog.state().withLineage(lineage)))
                .isEmpty();
        assertThat(ClusterIdGuard.findRefusal(Scene.of(3).state().withLineage(lineage)))
                .map(Refusal::why)
                .contains("Its endpoints belong to cluster " + FIRST + ", but I expect c.");
    }
}
