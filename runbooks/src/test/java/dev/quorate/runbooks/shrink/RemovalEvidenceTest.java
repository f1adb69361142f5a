package dev.quorate.runbooks.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Silence;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.keys.Contents.Followers;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.runbooks.replace.ReplaceMember;
import dev.quorate.runbooks.replace.ReplaceMembers;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the cluster must show before a member that does not answer is removed. 10.0.1.1 leads, and 10.0.1.4 is silent.
class RemovalEvidenceTest {
    private static final SceneFactory NEW = new SceneFactory(Flavor.ETCD2, "http", "3.6.17");

    private static final Followers ALL_FOLLOW = new Followers(ids(4), ids(4));
    private static final Followers LAST_FAILS = new Followers(ids(4), ids(3));
    private static final Followers LAST_UNKNOWN = new Followers(ids(3), ids(3));

    private static Set<MemberId> ids(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(Scene::id).collect(Collectors.toSet());
    }

    private static Scene silent(Silence kind) {
        return NEW.withSpare(4).silent(4, kind, "no answer");
    }

    private static Scene withoutSsh(Scene scene) {
        return scene.host(4, host -> host.isUnreached(HostView.Obstacle.TIMEOUT, "no answer", "Check the host."));
    }

    private static Scene gone() {
        return withoutSsh(silent(Silence.TIMEOUT));
    }

    private static List<Metrics> contact(boolean isConnected) {
        var series = new Metrics.Series(Metric.ACTIVE_PEERS, Scene.id(4), Double.POSITIVE_INFINITY);
        return List.of(new Metrics(Scene.AT, Map.of(series, isConnected ? 1.0 : 0.0)));
    }

    private static Scene told(Scene scene, Followers followers, List<Metrics> samples, Contact port) {
        var leader = Vitals.NONE.withSamples(samples).withContents(Contents.UNKNOWN.withFollowers(followers));
        var silent = Vitals.NONE.withClientPort(port);
        return scene.exam(Examination.NONE.withEndpoints(Map.of(Scene.client(1), leader, Scene.client(4), silent)));
    }

    private static Scene told(Scene scene, Followers followers, List<Metrics> samples) {
        return told(scene, followers, samples, new Contact.Untried());
    }

    private static Planned remove(Scene scene) {
        return new RunbookCall(new RemoveMember(), "remove member 10.0.1.4", scene).planned();
    }

    private static Planned replace(Scene scene) {
        return new RunbookCall(new ReplaceMember(), "replace member 10.0.1.4", scene).planned();
    }

    private static Planned replaceWith(String host, Scene scene) {
        return new RunbookCall(new ReplaceMembers(), "replace members 10.0.1.4 with " + host, scene).planned();
    }

    private static void assertRefused(Planned planned, RefusalCode code, String why) {
        assertThat(planned).isInstanceOfSatisfying(Refusal.class, refusal -> {
            assertThat(refusal.why()).contains(why);
            assertThat(refusal.code()).isEqualTo(code);
        });
    }

    private static void assertAllRefused(Scene scene, RefusalCode code, String why) {
        Stream.of(remove(scene), replace(scene), replaceWith("10.0.1.5", scene))
                .forEach(planned -> assertRefused(planned, code, why));
    }

    private static List<String> advice(Scene scene) {
        return Findings.detect(scene.state()).stream()
                .filter(Finding::matters)
                .flatMap(finding -> finding.cures().stream())
                .flatMap(cure -> cure instanceof Cure.Choice choice ? choice.no().stream() : Stream.of(cure))
                .flatMap(cure -> cure instanceof Cure.Command command ? Stream.of(command.request()) : Stream.empty())
                .map(BotCommand::typed)
                .toList();
    }

    @Test
    void an_entry_that_raft_does_not_know_is_never_removed_on_3_6() {
        var scene = told(gone(), LAST_UNKNOWN, List.of());

        assertAllRefused(scene, RefusalCode.QUORUM_AT_RISK, "Raft does not know the id");
        assertThat(advice(scene)).isEmpty();
    }

    @Test
    void one_member_on_3_6_is_enough_to_keep_that_entry() {
        var scene = told(gone().version(1, "3.5.30").version(2, "3.5.30"), LAST_UNKNOWN, List.of());

        assertRefused(remove(scene), RefusalCode.QUORUM_AT_RISK, "Raft does not know the id");
    }

    @ParameterizedTest
    @CsvSource({"5, Install the newest etcd 3.5", "6, etcdutl snapshot restore"})
    void the_members_go_back_to_3_5_unless_the_upgrade_is_final(double clusterMinor, String way) {
        var series = new Metrics.Series(Metric.CLUSTER_VERSION, MemberId.NOBODY, Double.POSITIVE_INFINITY);
        var scene = told(gone(), LAST_UNKNOWN, List.of(new Metrics(Scene.AT, Map.of(series, clusterMinor))));

        assertThat(remove(scene))
                .isInstanceOfSatisfying(
                        Refusal.class, refusal -> assertThat(refusal.text()).contains(way));
    }

    @Test
    void diagnose_names_the_entry_and_not_its_host() throws InterruptedException {
        try (var bot = new TestBot(new Size(5, 0, 0), "3.6.17")) {
            var number = bot.following();
            var entry = bot.cluster.memberOn(number);
            bot.cluster.powerOff(number);
            var known = bot.cluster.members().stream()
                    .map(Member::id)
                    .filter(id -> !id.equals(entry))
                    .collect(Collectors.toSet());
            bot.interceptor.followers = Optional.of(new Followers(known, known));

            assertThat(bot.answer("bob", "diagnose"))
                    .contains("10.0.1." + number + " is only an entry in the member list.")
                    .doesNotContain("cannot be reached", "remove member");
        }
    }

    @Test
    void a_leader_on_3_7_does_not_vouch_for_its_followers_on_3_6() {
        var scene = told(gone().version(1, "3.7.4"), LAST_FAILS, contact(false));

        assertRefused(remove(scene), RefusalCode.QUORUM_AT_RISK, "I cannot check that Raft knows 10.0.1.4");
    }

    @Test
    void an_unread_raft_is_no_yes_on_3_6() {
        assertAllRefused(
                told(gone(), Followers.UNREAD, List.of()),
                RefusalCode.QUORUM_AT_RISK,
                "I cannot check that Raft knows 10.0.1.4");
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.5.30", "3.7.4"})
    void an_unread_raft_blocks_no_other_release(String version) {
        var scene = new SceneFactory(Flavor.ETCD2, "http", version).dead(4, 4);

        assertThat(remove(told(scene, Followers.UNREAD, List.of()))).isInstanceOf(Plan.class);
    }

    @Test
    void an_unread_raft_does_not_keep_a_member_that_has_answered_before() {
        var member = gone().clear().member(Scene.id(4));
        var scene = gone().endpoint(
                        4,
                        view -> new EndpointView.Silent(
                                view.endpoint(), view.evidence(), Silence.TIMEOUT, "no answer", member));

        assertThat(remove(told(scene, Followers.UNREAD, List.of()))).isInstanceOf(Plan.class);
    }

    @ParameterizedTest
    @EnumSource(value = Silence.class, names = "DENIED", mode = EnumSource.Mode.EXCLUDE)
    void a_follower_that_is_only_hidden_from_the_bot_is_not_removed(Silence kind) {
        for (var scene : List.of(silent(kind), withoutSsh(silent(kind)))) {
            told(scene, ALL_FOLLOW, contact(true));

            assertAllRefused(scene, RefusalCode.MEMBER_RUNNING, "is in contact with the other members");
            assertThat(advice(scene)).noneMatch(command -> command.matches("(remove|replace) .*"));
        }
    }

    @Test
    void without_metrics_the_leader_and_the_host_show_that_it_works() {
        assertAllRefused(told(silent(Silence.TLS), ALL_FOLLOW, List.of()), RefusalCode.MEMBER_RUNNING, "it runs");
    }

    @Test
    void the_bot_asks_the_leader_before_it_plans() throws InterruptedException {
        try (var bot = new TestBot(3)) {
            var host = "10.0.1." + bot.following();
            bot.interceptor.hidden.add(host);

            assertThat(bot.refusal("alice", "replace member " + host))
                    .contains("is in contact with the other members", "stop member " + host);
        }
    }

    @Test
    void a_hidden_leader_is_not_removed() {
        assertAllRefused(gone().leads(4), RefusalCode.MEMBER_RUNNING, "still follow it as their leader");
    }

    /// The leader's writes to a host without power fail only after minutes, so it still seems to replicate.
    @Test
    void a_host_that_is_off_is_removed_or_replaced_without_further_words() {
        for (var samples : List.of(contact(false), List.<Metrics>of())) {
            var scene = told(gone(), ALL_FOLLOW, samples);

            assertThat(List.of(remove(scene), replaceWith("10.0.1.5", scene))).allMatch(Plan.class::isInstance);
            assertThat(advice(scene)).contains("remove member 10.0.1.4");
        }
    }

    @Test
    void a_member_that_connects_but_takes_no_entries_has_failed() {
        assertThat(replace(told(NEW.dead(4, 4), LAST_FAILS, contact(true)))).isInstanceOf(Plan.class);
    }

    @Test
    void a_dead_member_behind_a_firewall_is_removed_but_not_rebuilt_there() {
        var scene = told(NEW.dead(4, 4), LAST_FAILS, contact(false), new Contact.Unreachable());

        assertRefused(replace(scene), RefusalCode.HOST_NOT_READY, "A firewall blocks me");
        assertRefused(replaceWith("10.0.1.4", scene), RefusalCode.HOST_NOT_READY, "A firewall blocks me");
        assertThat(remove(scene)).isInstanceOf(Plan.class);
    }

    @Test
    void the_card_says_that_a_healthy_member_is_healthy() {
        assertThat(remove(NEW.of(4)))
                .isInstanceOfSatisfying(
                        Plan.class, plan -> assertThat(plan.remarkTexts()).contains("10.0.1.4 is healthy."));
    }
}
