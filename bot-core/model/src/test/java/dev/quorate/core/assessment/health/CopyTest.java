package dev.quorate.core.assessment.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.AsideCopy;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.Provenance;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CopyTest {
    private static final ClusterId RESTORED = new ClusterId(0x7de2L);
    private static final Lineage RESTORED_ONCE = Lineage.UNKNOWN
            .withHad(List.of(Scene.CLUSTER, RESTORED))
            .withOwn(Set.of(Scene.CLUSTER, RESTORED))
            .withSetAside(Map.of("quorate-20261122T021140Z", Scene.CLUSTER));

    private static Copy stopped(long term, long index, long revision, long applied) {
        var end = new LogEnd(term, index, index, term, false);
        return stored(
                HostView.DataDirectory.of("/var/lib/etcd", true, "700", "etcd", List.of("member"), Optional.empty())
                        .withLogAndDatabase(Optional.of(end), Optional.of(DatabaseEnd.of(revision, applied))));
    }

    private static Copy stored(HostView.DataDirectory data) {
        return Copy.of(data, Lineage.UNKNOWN).orElseThrow();
    }

    private static Copy under(ClusterId id, long revision) {
        return Copy.atRevision(Optional.of(id), revision, RESTORED_ONCE);
    }

    private static Copy running(long revision, long index) {
        return Copy.of(
                new EndpointView.Status(
                        Scene.CLUSTER,
                        Scene.id(1),
                        Version.parse("3.5.16").orElseThrow(),
                        MemberId.NOBODY,
                        9,
                        index,
                        index,
                        0,
                        0,
                        false,
                        revision,
                        V2Store.OFF),
                Lineage.UNKNOWN);
    }

    @Test
    void an_empty_cluster_whose_log_has_grown_by_itself_has_less() {
        assertThat(stopped(2, 299, 290, 299).isAheadOf(running(1, 5000))).isTrue();
        assertThat(running(1, 5000).isAheadOf(stopped(2, 299, 290, 299))).isFalse();
    }

    /// One member flushed its database to disk a moment later than the other.
    @Test
    void within_one_history_the_longer_log_has_more_whatever_the_databases_say() {
        var longer = stopped(5, 300, 90, 280);
        var shorter = stopped(5, 299, 95, 290);
        assertThat(longer.isAheadOf(shorter)).isTrue();
        assertThat(shorter.isAheadOf(longer)).isFalse();
    }

    @Test
    void within_one_history_the_later_term_has_more() {
        assertThat(stopped(6, 290, 90, 280).isAheadOf(stopped(5, 300, 95, 290))).isTrue();
    }

    @Test
    void a_member_that_lags_has_less_than_the_running_ones() {
        assertThat(stopped(2, 100, 90, 100).isAheadOf(running(700, 800))).isFalse();
        assertThat(running(700, 800).isAheadOf(stopped(2, 100, 90, 100))).isTrue();
    }

    @Test
    void a_copy_is_not_further_than_itself() {
        assertThat(running(7, 20).isAheadOf(running(7, 20))).isFalse();
    }

    /// The member runs but does not answer, so only its database was read.
    @Test
    void a_silent_member_has_at_least_what_is_in_its_database() {
        var data = HostView.DataDirectory.of("/d", true, "700", "etcd", List.of("member"), Optional.empty())
                .withLogAndDatabase(Optional.empty(), Optional.of(DatabaseEnd.of(201, 209)));
        var silent = stored(data);
        assertThat(silent.isAheadOf(running(1, 7))).isTrue();
        assertThat(running(1, 7).isAheadOf(silent)).isFalse();
        assertThat(running(400, 420).isAheadOf(silent)).isTrue();
    }

    /// etcd 2 has no revisions, and a database may be unreadable.
    @Test
    void without_revisions_the_log_decides() {
        var end = new LogEnd(3, 50, 50, 3, false);
        var data = HostView.DataDirectory.of("/d", true, "700", "etcd", List.of("member"), Optional.empty());
        var unknown = stored(data.withLogAndDatabase(Optional.of(end), Optional.empty()));
        assertThat(unknown.isAheadOf(running(0, 40))).isTrue();
        assertThat(unknown.words()).isEqualTo("Raft index 50");
        assertThat(Copy.of(data, Lineage.UNKNOWN)).isEmpty();
    }

    @Test
    void a_database_with_a_lower_revision_is_not_ahead_by_its_index() {
        var data = HostView.DataDirectory.of("/d", true, "700", "etcd", List.of("member"), Optional.empty())
                .withLogAndDatabase(Optional.empty(), Optional.of(DatabaseEnd.of(1, 5000)));
        assertThat(stored(data).isAheadOf(stopped(2, 299, 290, 299))).isFalse();
    }

    @Test
    void the_long_log_of_an_empty_member_has_nothing_to_lose_and_would_win_an_election() {
        var empty = stopped(2, 5000, 1, 5000);
        var full = stopped(2, 299, 290, 299);
        assertThat(full.lacksCommittedOf(empty)).isFalse();
        assertThat(empty.lacksCommittedOf(full)).isTrue();
        assertThat(empty.overrules(full)).isTrue();
        assertThat(stopped(2, 3, 1, 3).overrules(full)).isFalse();
    }

    @Test
    void the_restored_cluster_is_ahead_of_the_one_that_it_replaced_whatever_their_revisions() {
        assertThat(under(RESTORED, 40).isAheadOf(under(Scene.CLUSTER, 900))).isTrue();
        assertThat(under(Scene.CLUSTER, 900).isAheadOf(under(RESTORED, 40))).isFalse();
        assertThat(under(Scene.CLUSTER, 900).lacksCommittedOf(under(RESTORED, 40)))
                .isTrue();
        assertThat(under(Scene.CLUSTER, 900).isAheadOf(under(RESTORED, 1))).isTrue();
    }

    @Test
    void what_a_restore_has_set_aside_or_left_behind_is_not_offered_again() {
        var given = AsideCopy.of(Scene.address(1), "/var/lib/etcd/member.quorate-20261122T021140Z", 900);
        var unknown = AsideCopy.of(Scene.address(2), "/var/lib/etcd/member.old", 800);
        var before = Snapshot.of(Scene.AT, "/s/before.db", 1, "", 700)
                .withProvenance(Provenance.OF_A_PLAN.from(Scene.CLUSTER));
        var copies =
                List.of(Copy.of(given, RESTORED_ONCE), Copy.of(before, RESTORED_ONCE), Copy.of(unknown, RESTORED_ONCE));

        assertThat(copies)
                .filteredOn(copy -> copy.isAheadOf(under(RESTORED, 40)))
                .containsExactly(copies.getLast());
        assertThat(copies).allMatch(copy -> copy.isAheadOf(under(Scene.CLUSTER, 40)));
    }

    @Test
    void a_snapshot_counts_only_where_its_revision_is_certainly_higher() {
        var lagging = stopped(5, 300, 90, 280);
        assertThat(under(Scene.CLUSTER, 110).isAheadOf(lagging)).isFalse();
        assertThat(lagging.isAheadOf(under(Scene.CLUSTER, 100))).isFalse();
        assertThat(under(Scene.CLUSTER, 111).isAheadOf(lagging)).isTrue();
    }

    @Test
    void the_furthest_comes_first_and_the_unknown_last() {
        var copies = Map.of("short", stopped(5, 299, 95, 290), "long", stopped(5, 300, 90, 280));
        assertThat(Copy.furthestFirst(
                        List.of("unread", "short", "long"), name -> Optional.ofNullable(copies.get(name))))
                .containsExactly("long", "short", "unread");
    }
}
