package dev.quorate.core.assessment.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.Url;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// Which hosts hold one version of the data.
final class SplitBrainTest {

    /// Three endpoints answer as the first member, alone in its cluster.
    private static Scene answeringAsOne() {
        var scene = Scene.of(3);
        var first = scene.state().answered().getFirst().status();
        IntStream.rangeClosed(1, 3)
                .forEach(number -> scene.status(number, _ -> first).reading(number, listing("default")));
        return scene;
    }

    private static EndpointView.Current listing(String name) {
        return new EndpointView.Current(
                41,
                List.of(Member.of(Scene.id(1), name, List.of(new Url("http", "localhost", 2380)), List.of(), false)),
                List.of());
    }

    private static List<String> sides(Scene scene) {
        return SplitBrain.detect(scene.state()).stream()
                .flatMap(split -> split.sides().stream())
                .map(SplitBrain.Side::joinHosts)
                .toList();
    }

    @Test
    void several_ways_to_one_server_are_no_split() {
        assertThat(ClusterHealth.of(answeringAsOne().state())).isInstanceOf(ClusterHealth.Clear.class);
        assertThat(sides(answeringAsOne())).isEmpty();
    }

    @Test
    void equal_ids_with_other_member_lists_are_a_split() {
        assertThat(sides(answeringAsOne().reading(2, listing("pg2")).reading(3, listing("pg3"))))
                .containsExactly("10.0.1.1", "10.0.1.2", "10.0.1.3");
    }

    @Test
    void two_machines_that_each_run_the_same_member_are_a_split() {
        var scene = answeringAsOne()
                .unconfigured(3)
                .host(2, host -> host.wal = Optional.of(new WalIdentity(Scene.id(1), Scene.CLUSTER)));

        assertThat(sides(scene)).containsExactly("10.0.1.1", "10.0.1.2");
    }

    @Test
    void two_that_lack_different_amounts_are_no_majority() {
        assertThat(sides(Scene.of(3).at(1, 30).at(2, 34))).containsExactly("10.0.1.3", "10.0.1.2", "10.0.1.1");
        assertThat(sides(Scene.of(3).at(1, 30).at(2, 30))).containsExactly("10.0.1.3", "10.0.1.1 and 10.0.1.2");
    }
}
