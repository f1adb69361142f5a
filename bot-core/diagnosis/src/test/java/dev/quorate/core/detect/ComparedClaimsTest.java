package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.ObservedMember;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// A finding speaks only of the members that were compared, and of what was compared.
final class ComparedClaimsTest {
    private static String text(ClusterState seen) {
        return Findings.detect(seen).toString();
    }

    @Test
    void a_disk_that_was_not_measured_is_not_called_faster() {
        var ward = new Ward().syncs(1, 50, 0.002).withoutMetrics(2).syncs(3, 50, 0.06);

        assertThat(text(ward.seen())).contains("many times faster on 10.0.1.1.");
    }

    @Test
    void one_member_that_cannot_reach_a_host_does_not_speak_for_the_others() {
        var ward = new Ward().silent(3, EndpointView.Silence.TIMEOUT).logs(1, 1, "dial tcp 10.0.1.3:2380: i/o timeout");
        ward.scene.host(3, one -> one.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", "Bring it up."));

        assertThat(text(ward.seen())).contains("Another member cannot reach it either.");
    }

    @Test
    void one_connection_to_a_member_without_an_endpoint_does_not_speak_for_the_others() {
        var seen = new Ward().peers(1, 3, 1, 1).peers(2, 3, 0, 0).seen();

        assertThat(text(seen.withEndpoints(seen.endpoints().subList(0, 2))))
                .contains("Another member is connected to it.");
    }

    @Test
    void the_version_to_install_is_that_of_a_named_member() {
        var host = BrokenHost.failingWith("cluster cannot be downgraded (current version: 3.4.23 is lower than"
                + " determined cluster version: 3.5).");
        host.scene.version(1, "3.5.16").version(3, "3.5.21");

        assertThat(host.finding("data-from-newer-etcd").toString()).contains("etcd 3.5.21, which 10.0.1.3 runs");
    }

    @Test
    void a_difference_in_the_setup_names_the_host_on_which_it_was_not_read() {
        var own = BrokenHost.withAddresses(HostExam.ofLog(List.of()), "10.0.1.9");
        var other = BrokenHost.withAddresses(HostExam.ofLog(List.of()), "10.0.1.1");
        var seen = Scene.of(3)
                .silent(2)
                .exam(Examination.NONE.withHosts(Map.of(Scene.address(2), own, Scene.address(1), other)))
                .state();
        var member = ObservedMember.at(Scene.address(2), seen).orElseThrow();

        assertThat(SetupDifferences.of(member).compareHosts())
                .containsExactly("the host does not have the address of its peer URL (not read on 10.0.1.3)");
    }

    @Test
    void a_host_is_compared_with_the_member_that_runs_there_and_not_with_a_leftover_entry() {
        var leftover = Member.of(new MemberId(1), "old", List.of(Scene.peer(2)), List.of(Scene.client(2)), false);
        var seen =
                Scene.of(3).member(4, leftover).unconfigured(4).withoutHost(4).state();

        assertThat(ObservedHost.at(Scene.address(2), seen)
                        .flatMap(ObservedHost::member)
                        .map(Member::id))
                .contains(Scene.id(2));
    }

    @Test
    void a_leftover_entry_without_client_urls_does_not_make_its_host_down() {
        var leftover = Member.of(new MemberId(1), "old", List.of(Scene.peer(2)), List.of(), false);
        var seen =
                Scene.of(3).member(4, leftover).unconfigured(4).withoutHost(4).state();

        assertThat(text(seen))
                .contains("another member runs there now", "etcd-io/etcd#20995")
                .doesNotContain("is down, and I do not know why");
    }

    @Test
    void a_member_that_runs_alone_is_not_said_to_have_different_data() {
        var alone = new EndpointView.Current(
                41, List.of(Scene.of(3).clear().members().get(1)), List.of());
        var scene = Scene.of(3)
                .reading(2, alone)
                .status(
                        2,
                        was -> new EndpointView.Status(
                                was.clusterId(),
                                was.memberId(),
                                was.version(),
                                was.memberId(),
                                9,
                                5,
                                5,
                                1,
                                1,
                                false,
                                41,
                                V2Store.OFF));

        assertThat(Findings.detect(scene.state()).getFirst().meaning())
                .contains("do not see each other's writes")
                .doesNotContain("different data");
    }

    @Test
    void a_new_cluster_id_alone_is_no_proven_loss_when_the_quorum_is_gone() {
        var had = new Sighting(new ClusterId(7), 41, 50, Scene.AT.minusSeconds(120));
        var found = new Sighting(Scene.CLUSTER, 41, 5, Scene.AT.minusSeconds(60));
        var open = new HistoryBreak(
                had,
                found,
                found.at(),
                HistoryBreak.Sign.OTHER_CLUSTER_ID,
                new HistoryBreak.Fork(0, 41, had.at()),
                Set.of(),
                Set.of(),
                Map.of(),
                Map.of(),
                Map.of());
        var seen = Scene.of(3)
                .silent(2)
                .silent(3)
                .host(2, one -> one.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", "Bring it up."))
                .host(3, one -> one.isUnreached(HostView.Obstacle.UNREACHABLE, "no route", "Bring it up."))
                .reading(1, EndpointView.NotCurrent.of("it cannot read from a quorum"))
                .state();

        assertThat(text(seen.withLineage(seen.lineage().withContinuity(new Continuity.Broken(open)))))
                .contains("so it may have lost data")
                .doesNotContain("had lost data");
    }
}
