package dev.quorate.runbooks.guards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Target;
import dev.quorate.runbooks.shrink.RemoveMember;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests how the members' etcd releases affect a plan.
final class VersionHazardsTest {
    private static Scene running(int voters, String version) {
        var scene = Scene.of(voters);
        for (var number = 1; number <= voters; number++) {
            scene.version(number, version);
        }
        return scene;
    }

    private static Planned removing(int number, Scene scene) {
        var ask = new Ask(
                "remove-member",
                Scene.NAME,
                Map.of("X", new Ask.ForMember(new Target("10.0.1." + number))),
                Optional.empty(),
                "alice");
        return new RemoveMember().plan(ask, scene.state());
    }

    @Test
    void while_nothing_is_wrong_another_release_comes_first() {
        assertThat(removing(2, running(3, "3.6.2")))
                .isInstanceOfSatisfying(
                        Refusal.class,
                        refusal -> assertThat(refusal.text())
                                .isEqualTo("I planned nothing for prod-eu. etcd 3.6.2 may panic at its next start"
                                        + " if a member that joined as a learner has been removed"
                                        + " (etcd-io/etcd#20340). The cluster is healthy, so there is time to"
                                        + " avoid this bug. First install the newest 3.6 release, one member at a"
                                        + " time. Then ask again."));
        assertThat(removing(2, running(3, "3.6.4"))).isInstanceOf(Plan.class);
    }

    @Test
    void with_a_dead_member_the_card_warns_instead() {
        assertThat(removing(2, running(3, "3.6.2").silent(2)))
                .isInstanceOfSatisfying(
                        Plan.class,
                        plan -> assertThat(plan.remarkTexts())
                                .contains("WARNING: etcd 3.6.2 may panic at its next start if a member that joined"
                                        + " as a learner has been removed (etcd-io/etcd#20340)."
                                        + " Install 3.6.4 or newer on every member before you restart one."));
    }

    @Test
    void a_learner_may_leave_at_any_time() {
        assertThat(removing(4, running(3, "3.6.2").learner(4).version(4, "3.6.2")))
                .isInstanceOf(Plan.class);
    }

    @Test
    void with_an_alarm_nobody_is_told_to_upgrade_first() {
        assertThat(removing(2, running(4, "3.6.2").alarm(Scene.id(2), Alarm.Kind.NOSPACE)))
                .isInstanceOf(Plan.class);
    }
}
