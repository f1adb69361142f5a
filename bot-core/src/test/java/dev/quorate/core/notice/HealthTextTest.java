package dev.quorate.core.notice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Alarm;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.Shared;
import dev.quorate.core.cluster.Sighting;
import dev.quorate.core.cluster.Snapshot;
import dev.quorate.core.cluster.Symptoms;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.question.Health;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class HealthTextTest {
    private static Scene old() {
        return Scene.of(3).version(1, "2.3.8").version(2, "2.3.8").version(3, "2.3.8");
    }

    @Test
    void of_etcd_2_it_says_what_the_word_healthy_means() {
        assertThat(new Health().answer(Optional.empty(), old().state()).text())
                .startsWith("prod-eu is healthy: 3 voters, 3 healthy")
                .contains("etcd 2.3.8")
                .contains("\n  v2 API   who is healthy has just read through the quorum");
    }

    @Test
    void of_todays_etcd_and_of_an_upgrade_under_way_it_does_not() {
        assertThat(new Health().answer(Optional.empty(), Scene.of(3).state()).text())
                .doesNotContain("v2 API");
        assertThat(new Health()
                        .answer(Optional.empty(), old().version(3, "3.0.17").state())
                        .text())
                .doesNotContain("v2 API");
    }

    @Test
    void why_a_member_is_down_is_told_with_its_cure() {
        var scene = Scene.of(3).silent(2).host(2, SceneHost::crashLoops).host(2, host -> {
            host.symptoms = Symptoms.NONE.saying(List.of("open /etc/ssl/etcd.key: permission denied"));
        });
        assertThat(new Health().answer(Optional.empty(), scene.state()).text())
                .contains("\n"
                        + "  CAUSE    etcd does not start on 10.0.1.2: etcd may not open /etc/ssl/etcd.key. On"
                        + " 10.0.1.2: ");
        assertThat(new Health().answer(Optional.empty(), Scene.of(3).state()).text())
                .doesNotContain("CAUSE");
    }

    @Test
    void a_release_that_may_fail_by_itself_is_told_with_its_cure_and_no_other() {
        assertThat(new Health()
                        .answer(
                                Optional.empty(),
                                Scene.of(3).version(2, "3.6.2").state())
                        .text())
                .contains("\n  VERSION  etcd 3.6.2 may panic at its next start once a promoted member was removed:"
                        + " install 3.6.4 or newer on every member");
        assertThat(new Health()
                        .answer(
                                Optional.empty(),
                                Scene.of(3).version(2, "3.5.16").state())
                        .text())
                .doesNotContain("VERSION");
    }

    @Test
    void a_full_database_is_told_with_the_lines_that_make_room() {
        var scene = Scene.of(3).alarm(Scene.id(3), Alarm.Kind.NOSPACE);
        assertThat(new Health().answer(Optional.empty(), scene.state()).text())
                .contains(
                        "compaction --physical 41`\n",
                        "--endpoints=http://10.0.1.1:2379 --command-timeout=10m defrag`\n"
                                + "`etcdctl --endpoints=http://10.0.1.2:2379 alarm disarm`");
    }

    /// All keys are gone a minute later, and every member is well.
    @Test
    void a_revision_that_went_back_is_told_with_what_still_has_it() {
        var lost = Scene.of(3)
                .revision(1)
                .snapshot(new Snapshot(Scene.AT, "/state/snapshots/prod-eu/a.db", 20_480, "00", 39))
                .host(2, host -> host.entries.add("member.quorate-20261122T011140Z"))
                .state()
                .with(Optional.of(new Sighting(Scene.CLUSTER, 41, 51, Scene.AT.minusSeconds(60))));
        assertThat(Findings.areHealthy(lost, Findings.in(lost))).isFalse();
        assertThat(new Health().answer(Optional.empty(), lost).text())
                .startsWith("prod-eu is up, but it lacks data: 3 voters, 3 healthy")
                .contains("\n  DATA     revision was 41 at 02:10 UTC and is 1 now; look at the snapshot"
                        + " /state/snapshots/prod-eu/a.db (revision 39),"
                        + " /var/lib/etcd2/member.quorate-20261122T011140Z on 10.0.1.2\n");
    }

    @Test
    void one_that_went_on_is_not() {
        var seen =
                Scene.of(3).state().with(Optional.of(new Sighting(Scene.CLUSTER, 41, 51, Scene.AT.minusSeconds(60))));
        assertThat(Findings.areHealthy(seen, Findings.in(seen))).isTrue();
    }

    @Test
    void without_a_quorum_it_says_how_far_each_copy_goes() {
        var none = new EndpointView.NotCurrent("it cannot read from a quorum");
        var scene = Scene.of(3)
                .at(2, 1)
                .reading(2, none)
                .silent(3)
                .silent(1)
                .host(1, SceneHost::crashLoops)
                .host(1, host -> host.holds(298, 20, Shared.UNKNOWN));
        assertThat(new Health().answer(Optional.empty(), scene.state()).text())
                .contains("\n  data     10.0.1.1 has revision 298, 10.0.1.2 has revision 1\n");
    }

    /// The member runs and answers, so nothing else reveals the problem.
    @Test
    void an_expired_certificate_for_the_other_members_is_the_cause() {
        var until = Scene.AT.minus(Duration.ofHours(3));
        var shown = new Symptoms.Certificate(
                "/etc/ssl/peer.pem", until.minus(Duration.ofDays(365)), until, new TreeSet<>(List.of("10.0.1.2")));
        var scene = Scene.of(3)
                .reading(2, new EndpointView.NotCurrent("it cannot read from a quorum"))
                .host(2, host -> host.symptoms = Symptoms.NONE.showing(shown));
        assertThat(new Health().answer(Optional.empty(), scene.state()).text())
                .contains("CAUSE    The certificate that etcd on 10.0.1.2 shows the other members, /etc/ssl/peer.pem,"
                        + " expired on 2026-11-21 23:11 UTC. On 10.0.1.2: put one in its place that is valid and is for"
                        + " 10.0.1.2");
    }
}
