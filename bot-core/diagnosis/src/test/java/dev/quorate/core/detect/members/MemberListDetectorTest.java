package dev.quorate.core.detect.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.detect.Availability;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.Ward;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.question.StatusHeadline;
import dev.quorate.core.question.UrgencyText;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Member lists that differ are shown as they are, and are no split.
final class MemberListDetectorTest {
    private static final List<Member> THREE = Scene.of(3).clear().members();
    private static final Member FORMER =
            Member.of(new MemberId(0xdeadL), "node2", List.of(Scene.peer(2)), List.of(Scene.client(2)), false);
    private static final List<Member> WITH_FORMER =
            Stream.concat(THREE.stream(), Stream.of(FORMER)).toList();

    private static Scene running(String first, String second, String third) {
        return Scene.of(3).version(1, first).version(2, second).version(3, third);
    }

    private static Scene listing(Scene scene, int number, List<Member> members) {
        return scene.reading(number, new EndpointView.Current(41, members, List.of()));
    }

    private static Scene upgraded() {
        return listing(running("3.5.16", "3.5.16", "3.6.17"), 3, WITH_FORMER);
    }

    private static Finding finding(Scene scene) {
        var found = Findings.detect(scene.state()).stream()
                .filter(one -> one.code().equals(MemberListDetector.ENDPOINTS_DISAGREE))
                .toList();
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    private static String text(Scene scene) {
        return finding(scene).toString();
    }

    private static List<String> commands(Scene scene) {
        return Ward.lines(finding(scene));
    }

    @Test
    void former_members_after_an_upgrade_are_no_split() {
        var seen = upgraded().state();

        assertThat(StatusHeadline.of(seen)).isEqualTo("prod-eu is up, but its member lists differ.");
        assertThat(new UrgencyText(seen, Findings.detect(seen)).rows().toString())
                .doesNotContain("lost", "different data");
        assertThat(text(upgraded()))
                .contains(
                        "Member dead at http://10.0.1.2:2380 is listed only by 10.0.1.3.",
                        "their hashes were not compared",
                        "etcd-io/etcd#20995",
                        "Do not use `etcdctl member remove`");
        assertThat(ClusterHealth.of(seen)).isInstanceOf(ClusterHealth.Blind.class);
    }

    @Test
    void beside_3_5_the_way_leads_back_and_not_through_a_removal_or_a_replacement() {
        var twoUpgraded = listing(listing(running("3.5.36", "3.6.17", "3.6.17"), 2, WITH_FORMER), 3, WITH_FORMER);

        assertThat(text(upgraded())).contains("newest etcd 3.5 on 10.0.1.1, 10.0.1.2 and 10.0.1.3.");
        assertThat(text(twoUpgraded)).contains("newest etcd 3.5 on 10.0.1.2 and 10.0.1.3.");
        assertThat(commands(upgraded())).containsExactly("diagnose");
    }

    @Test
    void an_entry_that_outlasts_the_way_back_is_removed() {
        assertThat(commands(listing(running("3.5.36", "3.5.36", "3.5.36"), 3, WITH_FORMER)))
                .containsExactly("etcdctl member remove dead", "diagnose");
    }

    @Test
    void the_one_member_with_another_list_is_stopped_and_replaced_whatever_differs() {
        var moved = Member.of(Scene.id(2), "node2", List.of(Scene.peer(7)), List.of(Scene.client(2)), false);
        var lists = List.of(
                WITH_FORMER,
                List.of(THREE.getFirst(), THREE.getLast()),
                List.of(THREE.getFirst(), moved, THREE.getLast()),
                Scene.of(2).learner(3).clear().members());

        assertThat(lists)
                .allSatisfy(list -> assertThat(commands(listing(running("3.6.17", "3.6.17", "3.6.17"), 3, list)))
                        .containsExactly("stop member 10.0.1.3", "replace member 10.0.1.3"));
    }

    @Test
    void a_role_that_differs_names_its_own_bug() {
        var scene = listing(
                running("3.5.16", "3.6.17", "3.5.16"),
                2,
                Scene.of(2).learner(3).clear().members());

        assertThat(text(scene))
                .contains("(learner) is listed only by 10.0.1.2.", "is listed only by 10.0.1.1 and 10.0.1.3.", "#19557")
                .doesNotContain("former");
    }

    @Test
    void the_only_member_with_the_right_list_is_not_given_up_for_a_majority() {
        var scene = listing(listing(running("3.6.17", "3.6.17", "3.6.17"), 2, WITH_FORMER), 3, WITH_FORMER);

        assertThat(commands(scene)).isEmpty();
    }

    @Test
    void nothing_is_restarted_or_removed_while_a_member_is_down() {
        assertThat(text(upgraded().silent(1)))
                .contains("Bring back every member")
                .doesNotContain("Install");
    }

    @Test
    void a_member_that_is_down_and_missing_from_one_list_is_no_former_member() {
        assertThat(text(listing(Scene.of(3), 3, List.of(THREE.getFirst(), THREE.getLast()))
                        .silent(2)))
                .doesNotContain("former");
    }

    @Test
    void different_data_makes_it_a_split() {
        var scene = upgraded().at(3, 30);

        assertThat(Availability.of(scene.state())).isInstanceOf(Availability.Split.class);
        assertThat(commands(scene)).containsExactly("stop member 10.0.1.3", "diagnose");
    }

    @Test
    void so_does_another_hash_at_the_same_revision() {
        var same = new DataHash.Hashed(41, 0, 7);
        var seen = upgraded()
                .state()
                .withHashes(Map.<MemberId, DataHash>of(
                        Scene.id(1), same, Scene.id(2), same, Scene.id(3), new DataHash.Hashed(41, 0, 8)));

        assertThat(Availability.of(seen)).isInstanceOf(Availability.Split.class);
    }

    @Test
    void an_alarm_is_not_hidden() {
        var full = List.of(new Alarm(Scene.id(1), Alarm.Kind.NOSPACE));
        var scene = Scene.of(3)
                .alarm(Scene.id(1), Alarm.Kind.NOSPACE)
                .reading(3, new EndpointView.Current(41, WITH_FORMER, full));

        assertThat(StatusHeadline.of(scene.state())).contains("writes are refused");
    }

    @Test
    void denied_access_is_no_split() {
        var seen = Scene.of(3)
                .silent(3, EndpointView.Silence.DENIED, "permission denied")
                .state();

        assertThat(Availability.of(seen)).isInstanceOf(Availability.Unseen.class);
        assertThat(new MemberListDetector().in(seen)).isEmpty();
    }
}
