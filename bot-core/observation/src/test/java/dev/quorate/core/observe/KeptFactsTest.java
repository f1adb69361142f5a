package dev.quorate.core.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.keys.OwnKeys;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.observe.access.ReadOnlyCluster;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Reading one more detail takes nothing from what an observation already has.
final class KeptFactsTest {
    private final SettableClock clock = new SettableClock(Scene.AT);
    private final SimulatedCluster cluster = new SimulatedCluster(Scene.NAME, 3, clock);
    private final ReadOnlyCluster reader = new ReadOnlyCluster(cluster.inventory(List.of()), cluster, cluster);
    private final Observer observer = new Observer(clock);

    @ParameterizedTest
    @EnumSource(names = {"CAUSES", "CERTIFICATES", "NEXT_START", "RESTART"})
    void diagnostics_keep_the_past_the_stall_and_the_compared_keys(Detail detail) throws InterruptedException {
        var first = observer.observe(reader, Purpose.DECISION);
        var known = first.exam()
                .withPast(Past.NONE.withMembers(
                        Map.of(Scene.client(1).address(), new Past.Course(List.of(), List.of(), Optional.empty()))))
                .withLostLately(Duration.ofSeconds(3))
                .withOwnKeys(Map.of(new MemberId(1), new OwnKeys(1, 0, List.of("/a"), true, false)));

        var read = add(first.withExam(known), detail).exam();

        assertThat(read.withHosts(Map.of()).withEndpoints(Map.of())).isEqualTo(known);
    }

    /// `renew certificates` asks for both.
    @Test
    void the_log_of_a_stopped_member_is_read_without_losing_the_certificates() throws InterruptedException {
        var seen = add(withoutQuorum(), Detail.CERTIFICATES, Detail.ELECTION);

        assertThat(seen.exam().hosts()).hasSize(3);
        assertThat(seen.exam().endpoints()).hasSize(3);
    }

    @Test
    void the_log_of_a_stopped_member_is_read_without_losing_the_lineage() throws InterruptedException {
        var lineage = Lineage.UNKNOWN.withReached(700);

        assertThat(add(withoutQuorum().withLineage(lineage), Detail.ELECTION).lineage())
                .isEqualTo(lineage);
    }

    private ClusterState withoutQuorum() throws InterruptedException {
        cluster.kill(1);
        cluster.kill(2);
        return observer.observe(reader, Purpose.DECISION);
    }

    private ClusterState add(ClusterState seen, Detail... details) throws InterruptedException {
        return observer.observe(reader, new Purpose.MoreDetails(seen), Set.of(details));
    }
}
