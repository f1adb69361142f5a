package dev.quorate.core.assessment.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Lineage;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Five endpoints and no quorum. The stopped members' databases list three voters.
class TrustedMemberListTest {
    private static StoredMembers.One entry(int id, String host) {
        return new StoredMembers.One(Scene.id(id), false, "http://" + host + ":2380");
    }

    private static Scene storing(List<StoredMembers.One> entries) {
        var scene = Scene.of(5);
        for (var number = 1; number <= 5; number++) {
            scene.silent(number);
        }
        return scene.host(
                1, host -> host.database = Optional.of(DatabaseEnd.of(40, 50).withMembersAndLearners(entries)));
    }

    private static List<String> voters(Scene scene) {
        return TrustedMemberList.voterHosts(scene.state()).stream()
                .map(Address::value)
                .sorted()
                .toList();
    }

    @Test
    void names_in_the_list_are_matched_by_the_logs_on_the_hosts() {
        var scene = storing(List.of(entry(1, "a.internal"), entry(2, "b.internal"), entry(3, "c.internal")));

        assertThat(voters(scene)).containsExactly("10.0.1.1", "10.0.1.2", "10.0.1.3");
    }

    @Test
    void a_name_that_fits_no_host_counts_while_a_host_is_out_of_sight() {
        var scene = storing(List.of(entry(1, "a.internal"), entry(2, "b.internal"), entry(3, "c.internal")))
                .host(3, host -> host.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", "Look."));

        assertThat(voters(scene)).containsExactly("10.0.1.1", "10.0.1.2", "10.0.1.3");
    }

    @Test
    void entries_that_a_database_has_kept_of_removed_members_do_not_count() {
        var zombie = new StoredMembers.One(new MemberId(77), false, "http://10.0.1.2:2380");
        var elsewhere = new StoredMembers.One(new MemberId(78), false, "http://10.9.9.9:2380");
        var scene =
                storing(List.of(zombie, elsewhere, entry(1, "10.0.1.1"), entry(2, "10.0.1.2"), entry(3, "10.0.1.3")));

        assertThat(TrustedMemberList.of(scene.state()).members())
                .map(Member::id)
                .containsExactlyInAnyOrder(Scene.id(1), Scene.id(2), Scene.id(3));
    }

    @Test
    void a_disk_of_another_cluster_does_not_say_who_the_members_are() {
        var stranger = new MemberId(77);
        var scene = storing(List.of(entry(1, "10.0.1.1"), entry(2, "10.0.1.2"), entry(3, "10.0.1.3")))
                .host(4, host -> {
                    host.wal = Optional.of(new WalIdentity(stranger, new ClusterId(99)));
                    host.database = Optional.of(DatabaseEnd.of(9000, 9100)
                            .withMembersAndLearners(
                                    List.of(new StoredMembers.One(stranger, false, "http://10.0.1.4:2380"))));
                });

        assertThat(TrustedMemberList.of(scene.state().withLineage(Lineage.of(Scene.CLUSTER)))
                        .members())
                .map(Member::id)
                .containsExactlyInAnyOrder(Scene.id(1), Scene.id(2), Scene.id(3));
    }

    @Test
    void the_list_of_a_restored_snapshot_is_not_the_new_cluster_s() {
        var scene = storing(List.of(new StoredMembers.One(new MemberId(77), false, "http://10.0.1.1:2380")));

        assertThat(TrustedMemberList.of(scene.state()).members()).isEmpty();
        assertThat(voters(scene)).hasSize(5);
    }
}
