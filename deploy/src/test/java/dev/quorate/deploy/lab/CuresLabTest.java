package dev.quorate.deploy.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The mild cures and the replacement by a new host, each after the diagnosis has named it.
@Tag("lab")
@Tag("advice")
final class CuresLabTest {
    private static final Kind KIND = Kind.of("etcd2", "bookworm");
    private static final String UNMOUNT = """
        sudo sh -ec 'systemctl stop etcd2; mkdir /srv/kv; mv /var/lib/etcd2/member /srv/kv/; chown etcd: /srv/kv
        echo "/srv/kv /var/lib/etcd2 none bind 0 0" >>/etc/fstab; systemctl start --no-block etcd2'\
        """;
    private static final String GIVE_TO_ROOT = """
        sudo sh -ec 'systemctl stop etcd2; chown -R root: /var/lib/etcd2/member
        ln -s /etc/hostname /var/lib/etcd2/member/link; systemctl start --no-block etcd2'\
        """;

    @AfterAll
    static void shut() throws InterruptedException {
        Lab.shut();
    }

    @Test
    void a_disk_and_an_owner_are_repaired_without_a_quorum() throws InterruptedException {
        try (var fixture = LabFixture.on(KIND, 3)) {
            Lab.on(2, UNMOUNT);
            Lab.on(3, GIVE_TO_ROOT);

            fixture.follows("mount disk on 10.0.1.2");
            fixture.follows("fix owner on 10.0.1.3");

            assertThat(Lab.on(3, "stat -c %U /etc/hostname").text())
                    .as("the target of the link")
                    .isEqualTo("root");
            fixture.endsWithVoters(1, 2, 3);
        }
    }

    @Test
    void each_fault_of_a_member_is_cured_by_the_plan_that_is_named() throws InterruptedException, IOException {
        try (var fixture = LabFixture.on(KIND, 4, "--spare", "1")) {
            var next = fixture.leader() == 1 ? 3 : 1;
            fixture.does("move leader to 10.0.1." + next, 1, 2, 3);
            assertThat(fixture.leader()).isEqualTo(next);

            Lab.hurt(2, "kill");
            Lab.hurt(3, "kill");
            fixture.follows("start member 10.0.1.2");
            fixture.follows("start member 10.0.1.3");

            Lab.hurt(2, "wrong-peer-url");
            fixture.follows("fix peer url of 10.0.1.2");

            Lab.hurt(2, "own-cluster");
            fixture.awaitsLeaderOn(1, 3);
            fixture.follows("replace member 10.0.1.2");

            Lab.hurt(2, "partition");
            fixture.awaitsLeaderOn(1, 3);
            fixture.follows("replace member 10.0.1.2 with 10.0.1.4");

            assertThat(fixture.etcd().members(1)).hasSize(3);
            fixture.etcd().awaitSameData(List.of(1, 3, 4));
        }
    }

    @Test
    void two_wiped_members_of_five_are_replaced_in_one_plan() throws InterruptedException, IOException {
        try (var fixture = LabFixture.on(KIND, 6, "--spare", "1")) {
            Lab.hurt(2, "wipe");
            Lab.hurt(4, "wipe");
            fixture.awaitsLeaderOn(1, 3, 5);

            fixture.does("replace member 10.0.1.2,10.0.1.4 with 10.0.1.2,10.0.1.6", 1, 3, 5);

            fixture.endsWithVoters(1, 2, 3, 5, 6);
        }
    }

    @Test
    void a_lone_voter_survives_an_add_that_never_started() throws InterruptedException {
        try (var fixture = LabFixture.on(KIND, 1)) {
            Lab.hurt(1, "add-absent-voter");

            assertThat(fixture.health()).contains("has never started");
            fixture.recovers("recover cluster from 10.0.1.1");

            fixture.endsWithVoters(1);
        }
    }
}
