package dev.quorate.core.watch.polling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClusterHistoryTest {
    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T03:04:00Z"));
    private final ClusterName name = new ClusterName("prod");
    private final SimulatedCluster cluster = new SimulatedCluster(name, 3, clock);
    private final ClusterHistory history = new ClusterHistory(url -> url);

    @Test
    void a_survivor_without_a_quorum_is_up_and_does_not_serve() {
        observe();
        cluster.kill(1);
        cluster.kill(2);
        observe();

        assertThat(history.past().members())
                .hasEntrySatisfying(
                        new Address("10.0.1.3"),
                        course -> assertThat(course.recent())
                                .allMatch(Past.Point::up)
                                .map(Past.Point::serves)
                                .containsExactly(true, false));
    }

    @Test
    void members_that_change_in_the_same_check_are_one_event() {
        observe();
        cluster.kill(1);
        cluster.kill(2);
        observe();
        assertThat(history.past().events())
                .map(Past.Event::text)
                .containsExactly("10.0.1.1 and 10.0.1.2 stopped answering.");
    }

    @Test
    void a_member_that_is_cut_off_does_not_prove_a_lost_quorum() {
        history.noteLeaderAndAlarms(Scene.of(3).state());
        history.noteLeaderAndAlarms(Scene.of(3)
                .silent(1)
                .silent(2)
                .reading(3, EndpointView.NotCurrent.of("no leader"))
                .state());

        assertThat(history.past().events())
                .map(Past.Event::text)
                .containsExactly("No member that Quorate reached could serve a read.");
    }

    private void observe() {
        clock.advance(Duration.ofSeconds(5));
        var endpoints = cluster.inventory(List.of()).endpoints().stream()
                .map(url -> cluster.observe(url, Duration.ofSeconds(1)))
                .toList();
        history.addObservation(ClusterState.of(name, clock.now(), endpoints, List.of(), List.of()), false);
    }
}
