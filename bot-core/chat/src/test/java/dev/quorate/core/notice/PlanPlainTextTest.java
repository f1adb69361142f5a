package dev.quorate.core.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.plan.Plans;
import dev.quorate.core.run.SampleRuns;
import dev.quorate.core.text.Sha256;
import org.junit.jupiter.api.Test;

/// The plan as its file and the record show it.
class PlanPlainTextTest {
    private static String anonymous(String text) {
        var plan = Plans.replace();
        return text.replace(Sha256.of(plan.fingerprint().hex()).substring(0, 8), "STATE---");
    }

    @Test
    void the_plan_in_full_has_the_quorum_and_the_undo_of_every_step() {
        assertThat(anonymous(PlanPlainText.of(Plans.replace()))).isEqualTo("""
            replace member 10.0.1.2 in prod-eu - observed 02:11:40 UTC
            risk: destructive - 2 of 3 members up, can lose 0 -> at worst 2 of 3 members up, can lose 0 -> after 2 of 2 members up, can lose 0
            cluster prod-eu (181c969f82c4656), etcd 3.4.23, state STATE---
             1 Save a snapshot                                            3/2/2
             2 Stop and mask etcd2.service                                3/2/2            undo: start etcd on 10.0.1.2 again
             3 Remove member a1b2c3d4e5f60002                             3/2/2 -> 2/2/2   undo: not possible, because a removed member can only rejoin as a new one   POINT OF NO RETURN
             4 Set the data aside                                         2/2/2            undo: rename back
             5 Add a learner                                              2/2/2            undo: remove it again
             6 Write the drop-in                                          2/2/2            undo: delete it
             7 Wait until the learner has caught up                       2/2/2
            The numbers after each step are: voting members/healthy members/members needed for a quorum.
            ! during steps 1 to 7, losing 10.0.1.1 or 10.0.1.3 stops the cluster
            ! it is down: connection refused\
            """);
    }

    @Test
    void the_full_plan_shows_every_command_and_every_byte_of_every_file() {
        var card = Card.of(SampleRuns.progress(""), Scene.client(1));
        assertThat(PlanPlainText.listCommands(card))
                .contains("""
                     3 Remove member a1b2c3d4e5f60002
                         before: nothing else has changed
                         $ etcdctl --endpoints=http://10.0.1.1:2379 member remove a1b2c3d4e5f60002
                         $ etcdctl --endpoints=http://10.0.1.1:2379 member list
                         after (within 30 s): the member is removed
                    """, """
                         $ ssh 10.0.1.2 sudo install -D -m 0644 /dev/stdin /run/zz-quorate.conf <<'END'
                           [Service]
                           END
                    """)
                .contains("|| mv -T /var/lib/etcd2/member /var/lib/etcd2/member.quorate-1");
    }
}
