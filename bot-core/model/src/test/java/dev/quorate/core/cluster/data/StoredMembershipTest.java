package dev.quorate.core.cluster.data;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.StoredMembers.One;
import dev.quorate.core.cluster.data.StoredMembership.ConfChange;
import dev.quorate.core.cluster.data.StoredMembership.ConfChange.Kind;
import dev.quorate.core.cluster.data.StoredMembership.ConfState;
import dev.quorate.core.cluster.data.StoredMembership.RaftSnapshot;
import dev.quorate.core.cluster.versions.Version;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// Each database has applied the log up to index 100.
final class StoredMembershipTest {
    private static One voter(int number) {
        return new One(Scene.id(number), false, Scene.peer(number).toString());
    }

    private static One learner(int number) {
        return new One(Scene.id(number), true, Scene.peer(number).toString());
    }

    private static DatabaseEnd database(String version, One... members) {
        return DatabaseEnd.of(40, 100)
                .withClusterVersion(Version.parse(version))
                .withMembersAndLearners(List.of(members));
    }

    @Test
    void the_log_has_the_promotion_and_the_peer_url_that_3_5_did_not_save() {
        var moved = new One(Scene.id(1), false, "http://10.0.9.1:2380");
        var log = List.of(
                new ConfChange(1, Kind.ADD, voter(1)),
                new ConfChange(5, Kind.ADD, learner(2)),
                new ConfChange(6, Kind.PROMOTE, voter(2)),
                new ConfChange(7, Kind.UPDATE, moved));

        assertThat(new StoredMembership(database("3.5.0", voter(1), learner(2)), new RaftSnapshot(0, List.of()), 1, log)
                        .membersAtCommit(100))
                .containsExactly(moved, voter(2));
    }

    @Test
    void raft_s_own_roles_correct_a_database_unless_they_are_from_before_a_restore() {
        var stale = database("3.5.0", voter(1), learner(2), learner(3), voter(4));

        assertThat(StoredMembership.correctRoles(
                                new ConfState(Set.of(Scene.id(1), Scene.id(2)), Set.of(Scene.id(3))), stale)
                        .members())
                .containsExactly(voter(1), voter(2), learner(3));
        assertThat(StoredMembership.correctRoles(new ConfState(Set.of(Scene.id(9)), Set.of()), stale))
                .isEqualTo(stale);
    }

    @Test
    void what_a_restore_of_3_4_left_does_not_count_once_the_log_since_the_snapshot_is_read() {
        var restored = database("3.4.0", voter(1), voter(2));
        var snapshot = new RaftSnapshot(10, List.of(voter(1)));

        assertThat(new StoredMembership(restored, snapshot, 11, List.of()).membersAtCommit(100))
                .containsExactly(voter(1));
        assertThat(new StoredMembership(restored, snapshot, 50, List.of()).membersAtCommit(100))
                .containsExactly(voter(1), voter(2));
        assertThat(new StoredMembership(restored, snapshot, 50, List.of()).needsEarlierEntries(100))
                .isTrue();
        assertThat(new StoredMembership(database("3.4.0", voter(1)), snapshot, 50, List.of()).needsEarlierEntries(100))
                .isFalse();
    }

    @Test
    void from_3_6_on_the_database_counts_and_then_the_committed_log() {
        var log = List.of(new ConfChange(101, Kind.PROMOTE, voter(2)), new ConfChange(102, Kind.REMOVE, voter(1)));

        assertThat(new StoredMembership(
                                database("3.6.0", voter(1), learner(2)),
                                new RaftSnapshot(10, List.of(voter(7))),
                                1,
                                log)
                        .membersAtCommit(101))
                .containsExactly(voter(1), voter(2));
    }

    @Test
    void changes_that_etcd_refused_have_no_effect() {
        var log = List.of(
                new ConfChange(1, Kind.ADD, voter(1)),
                new ConfChange(2, Kind.ADD, new One(Scene.id(8), false, voter(1).peerUrl())),
                new ConfChange(3, Kind.ADD, learner(2)),
                new ConfChange(4, Kind.ADD, learner(3)));

        assertThat(new StoredMembership(database("3.5.0", voter(1), learner(2)), new RaftSnapshot(0, List.of()), 1, log)
                        .membersAtCommit(100))
                .containsExactly(voter(1), learner(2));
    }
}
