package dev.quorate.core.observe.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.observe.Observer;
import dev.quorate.core.observe.Purpose;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.remedy.OpenRun;
import dev.quorate.core.testing.SettableClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class MemberEndpointsTest {
    private final SettableClock clock = new SettableClock(Instant.parse("2026-11-22T02:11:40Z"));
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod"), 5, clock);
    private final Inventory configured = cluster.inventory(List.of());
    private final ReadOnlyCluster reader = new ReadOnlyCluster(configured, cluster, cluster);

    @Test
    void a_member_on_a_configured_host_is_learned() throws InterruptedException {
        var partial = new ReadOnlyCluster(configured.withEndpoints(List.of(url(1))), cluster, cluster);

        var _ = new Observer(clock).observe(partial, Purpose.DECISION);

        assertThat(partial.inventory().endpoints()).isEqualTo(configured.endpoints());
    }

    @Test
    void a_removed_member_stops_counting() throws InterruptedException {
        assertThat(follow(observeAfterRemoval())).containsExactly(url(1), url(2), url(3), url(4));
    }

    @Test
    void it_counts_while_a_plan_may_add_it_back() throws InterruptedException {
        var seen = observeAfterRemoval();
        var run = new OpenRun(
                "7f3a91c2",
                "replace",
                OpenRun.State.HALTED,
                "step 4 of 15",
                seen.at(),
                Set.of(),
                "",
                Set.of(),
                "",
                false);

        assertThat(follow(seen.withExam(seen.exam().withRuns(List.of(run))))).contains(url(5));
    }

    @Test
    void the_list_of_another_cluster_retires_nobody() throws InterruptedException {
        assertThat(follow(observeAfterRemoval().withLineage(Lineage.of(new ClusterId(1)))))
                .contains(url(5));
    }

    @Test
    void a_silent_endpoint_may_belong_to_a_member_that_has_none() throws InterruptedException {
        var seen = observeAfterRemoval();
        var withoutFourth = seen.endpoints().stream()
                .filter(view -> !view.endpoint().equals(url(4)))
                .toList();

        assertThat(follow(seen.withEndpoints(withoutFourth))).contains(url(5));
    }

    @Test
    void a_retired_endpoint_counts_in_an_outage_if_a_survivor_lists_it() throws InterruptedException {
        var retired = Map.of(url(5), KnownMembers.Standing.RETIRED);
        reader.names().members().restore(new KnownMembers(configured.endpoints(), 4, retired));
        List.of(3, 4, 5).forEach(cluster::powerOff);

        assertThat(new Observer(clock).observe(reader, Purpose.DECISION).endpoints())
                .extracting(EndpointView::endpoint)
                .contains(url(5));
    }

    private ClusterState observeAfterRemoval() throws InterruptedException {
        cluster.powerOff(5);
        var _ = cluster.call(new EtcdCall.Remove(cluster.memberOn(5)), url(1), Duration.ofSeconds(1));
        return new Observer(clock).observe(reader, Purpose.DECISION);
    }

    private List<Url> follow(ClusterState seen) {
        var _ = reader.names().members().retireFormerMembers(seen);
        return reader.inventory().endpoints();
    }

    private static Url url(int number) {
        return new Url("http", "10.0.1." + number, 2379);
    }
}
