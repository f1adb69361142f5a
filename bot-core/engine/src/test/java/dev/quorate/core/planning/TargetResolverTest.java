package dev.quorate.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Target;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TargetResolverTest {
    private final Scene scene = Scene.of(3);

    @Test
    void an_endpoint_names_its_member_although_no_url_has_that_address() throws InterruptedException {
        scene.member(2, Member.of(Scene.id(2), "b", List.of(Scene.peer(9)), List.of(Scene.client(9)), false));
        assertThat(meant("10.0.1.2")).isEqualTo(Scene.id(2));

        scene.silent(2);
        assertThat(meant("10.0.1.2:2379")).isEqualTo(Scene.id(2));
        assertThat(meant("10.0.1.2")).isEqualTo(Scene.id(2));
    }

    @Test
    void tunnels_on_one_address_are_told_apart_by_their_ports() throws InterruptedException {
        for (var number : List.of(1, 2, 3)) {
            scene.endpoint(
                    number,
                    view -> view instanceof EndpointView.Answered(_, var evidence, var status, var reading)
                            ? new EndpointView.Answered(
                                    new Url("http", "127.0.0.1", 12_000 + number), evidence, status, reading)
                            : view);
        }

        assertThat(meant("127.0.0.1:12003")).isEqualTo(Scene.id(3));
        assertThat(names().resolveForQuestion(Optional.of(new Target("127.0.0.1:12003"))))
                .contains(new Target("10.0.1.3"));
    }

    @Test
    void a_left_over_entry_is_not_taken_for_the_member_that_answers_at_its_address() throws InterruptedException {
        scene.member(2, Member.of(Scene.id(2), "b", List.of(Scene.peer(9)), List.of(), false))
                .member(4, Member.of(Scene.id(4), "old", List.of(Scene.peer(2)), List.of(), false))
                .unconfigured(4);

        assertThat(meant("10.0.1.2")).isEqualTo(Scene.id(4));
    }

    private MemberId meant(String word) throws InterruptedException {
        var slot = names().resolveSlots(Map.of("X", new Ask.ForMember(new Target(word))))
                .values()
                .iterator()
                .next();
        return ((Target.One) ((Ask.ForMember) slot).target().in(scene.clear(), Map.of()))
                .member()
                .id();
    }

    private TargetResolver names() {
        var cluster = new SimulatedCluster(Scene.NAME, 3, new SettableClock(Scene.AT));
        return new TargetResolver(
                new ReadOnlyCluster(cluster.inventory(List.of()), cluster, cluster).names(), scene.state());
    }
}
