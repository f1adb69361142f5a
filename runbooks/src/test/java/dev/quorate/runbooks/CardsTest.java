package dev.quorate.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.SceneHost;
import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.finding.Report;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.KeptCards;
import dev.quorate.core.layout.PlanExplanation;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.rehearsal.SimulatedCluster.Size;
import dev.quorate.runbooks.cure.FixPeerUrl;
import dev.quorate.runbooks.grow.PromoteMember;
import dev.quorate.runbooks.recover.RecoverCluster;
import dev.quorate.runbooks.recover.RestoreCluster;
import dev.quorate.runbooks.renew.CertificateFiles;
import dev.quorate.runbooks.stage.Flavor;
import dev.quorate.runbooks.stage.Golden;
import dev.quorate.runbooks.stage.PlanText;
import dev.quorate.runbooks.stage.RunbookCall;
import dev.quorate.runbooks.stage.SceneFactory;
import dev.quorate.runbooks.stage.Story;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// The card of every kind of plan, as people read it. Its first six lines must say what can be lost.
class CardsTest {
    private static final Size THREE = new Size(3, 0, 0);
    private static final Size WITH_SPARE = new Size(3, 0, 1);
    private static final Size FIVE = new Size(5, 0, 0);

    private final List<String> cards = new ArrayList<>();
    private final List<String> explanations = new ArrayList<>();
    private final Set<String> runbooks = new HashSet<>();

    @Test
    void the_card_of_each_kind_of_plan_is_as_a_person_has_read_it() throws InterruptedException {
        ofMembership();
        ofDisasters();
        ofCures();
        ofSpace();
        var renewal = CertificateFiles.renewalWith(9);
        add("certificates that end soon", renewal, PlanText.card(renewal));
        var keys = (Plan) RestoredKeys.plan(Scene.of(3), 50_000, new DeletedKeys.Kubernetes(true, 0, 4));
        add("a deleted namespace", keys, PlanText.card(keys));
        var revert = (Plan) RestoredKeys.planRevert(Scene.of(3), new DeletedKeys.Reverted(40, 3, 10, 1, 2, 0));
        add("wrong writes", revert, PlanText.card(revert));
        Golden.matches("cards", String.join("\n\n", cards));
        Golden.matches("explanations", String.join("\n\n", explanations));

        assertThat(Runbooks.all()).extracting(Runbook::name).isSubsetOf(runbooks);
    }

    @Test
    void a_note_on_a_member_is_left_out_only_if_a_cause_explains_that_member() {
        var note = "The log on 10.0.1.2 is intact.";
        var unexplained = CertificateFiles.renewalWith(9)
                .withMoreRemarks(List.of(
                        Remark.aboutHost("10.0.1.2", Remark.Kind.MEMBER_DOWN, note),
                        Remark.of(Remark.Kind.MILDER, "Find the cause first. 10.0.1.2 is down.")));
        var explained = unexplained.withMoreRemarks(List.of(Remark.of(Remark.Kind.CAUSE, "10.0.1.2 is stopped.")));

        assertThat(PlanText.card(unexplained)).contains(note);
        assertThat(PlanText.card(explained)).doesNotContain(note);
    }

    @Test
    void the_card_of_a_long_recovery_keeps_its_facts() throws InterruptedException {
        try (var bot = new TestBot(FIVE)) {
            List.of(2, 3, 4, 5).forEach(bot.cluster::wipeMemberData);
            var plan = bot.card("alice", "recover cluster from 10.0.1.1").plan();

            assertThat(plan.steps()).hasSizeGreaterThanOrEqualTo(49);
            KeptCards.assertKeepsItsFacts(plan);
        }
    }

    private void ofMembership() throws InterruptedException {
        asked("a wiped member", THREE, cluster -> cluster.wipeMemberData(2), "replace member 10.0.1.2");
        asked("a milder cure fits", THREE, cluster -> cluster.kill(2), "replace member 10.0.1.2");
        asked("a host is gone", WITH_SPARE, cluster -> cluster.powerOff(2), "replace member 10.0.1.2 with 10.0.1.4");
        asked(
                "two dead of five",
                FIVE,
                cluster -> List.of(2, 4).forEach(cluster::wipeMemberData),
                "replace members 10.0.1.2,10.0.1.4");
        asked("two hosts join", new Size(3, 0, 2), _ -> {}, "add members 10.0.1.4,10.0.1.5");
        for (var story : List.of(Story.ADD_MEMBER, Story.PROMOTE_PROXY, Story.REMOVE_FOLLOWER, Story.MOVE_FOLLOWER)) {
            asked(story);
        }
        planned(
                "a forgotten learner",
                new PromoteMember(),
                "promote member 10.0.1.4",
                Scene.of(3).learner(4));
    }

    private void ofDisasters() throws InterruptedException {
        for (var story :
                List.of(Story.RECOVER_LONE_SURVIVOR, Story.RECOVER_WITH_A_LOST_HOST, Story.RECOVER_BY_JOINT_START)) {
            asked(story);
        }
        try (var bot = new TestBot(THREE)) {
            bot.answer("alice", "health");
            bot.cluster.comeBackAt(1, List.of(2, 3));
            add("a member still has the lost data", bot, "accept data loss");
        }
        var recover = "recover cluster from 10.0.1.1";
        asked("a stale majority", THREE, cluster -> cluster.comeBackAt(1, List.of(2, 3)), recover);
        planned(
                "etcd 2 drops the end of its log",
                new RecoverCluster(),
                recover,
                new SceneFactory(Flavor.ETCD2, "http", "2.3.8").loneSurvivor(3));
        var snapshot = Snapshot.of(
                Scene.AT.minus(Duration.ofMinutes(90)),
                "prod-eu/prod-eu-20261122T004140Z.db",
                20_512,
                "5e".repeat(32),
                40);
        planned(
                "all data is gone",
                new RestoreCluster(),
                "restore cluster from latest",
                SceneFactory.OLD.loneSurvivor(3).host(1, SceneHost::wiped).snapshot(snapshot));
    }

    private void ofCures() throws InterruptedException {
        for (var ask : List.of(
                "restart member 10.0.1.2", "stop member 10.0.1.2", "save snapshot", "move leader to 10.0.1.3")) {
            asked("a healthy cluster", THREE, _ -> {}, ask);
        }
        asked("a healthy cluster", THREE, _ -> {}, "restart members");
        asked(
                "a newer etcd is installed",
                THREE,
                cluster -> List.of(1, 2, 3).forEach(host -> cluster.install(host, new Version(3, 5, 30))),
                "restart members");
        asked("a stopped member", THREE, cluster -> cluster.kill(2), "start member 10.0.1.2");
        asked(
                "a disk is not mounted",
                THREE,
                cluster -> {
                    cluster.kill(2);
                    cluster.unmount(2);
                },
                "mount disk on 10.0.1.2");
        asked(
                "root owns the data",
                THREE,
                cluster -> {
                    cluster.kill(2);
                    cluster.giveToRoot(2);
                },
                "fix owner on 10.0.1.2");
        var astray = Member.of(Scene.id(2), "node2", List.of(Scene.client(2)), List.of(Scene.client(2)), false);
        planned(
                "a wrong peer URL",
                new FixPeerUrl(),
                "fix peer url of 10.0.1.2",
                SceneFactory.OLD.of(3).member(2, astray));
    }

    private void ofSpace() throws InterruptedException {
        for (var ask : List.of("defragment cluster", "defragment member 10.0.1.2", "free space")) {
            try (var bot = new TestBot(THREE)) {
                bot.interceptor.showVitals();
                bot.cluster
                        .databases()
                        .fill(300L << 20, ask.equals("free space") ? 1400L << 20 : 0, 400L << 20, 2L << 30);
                add("a large database", bot, ask);
            }
        }
    }

    private void asked(Story story) throws InterruptedException {
        try (var bot = story.begin()) {
            add(story.name().toLowerCase(Locale.ROOT).replace('_', ' '), bot, story.ask(bot));
        }
    }

    private void asked(String name, Size size, Consumer<SimulatedCluster> fault, String ask)
            throws InterruptedException {
        try (var bot = new TestBot(size)) {
            fault.accept(bot.cluster);
            add(name, bot, ask);
        }
    }

    private void add(String name, TestBot bot, String ask) throws InterruptedException {
        var reply = bot.reply("alice", ask + " because it is time");
        if (!(reply instanceof Notice.CardShown(var card))) {
            throw new AssertionError(name + ": " + ask + " got no card: " + reply.text());
        }
        add(name, card.request().plan(), CardView.unabridged(card).toPlainText());
    }

    /// For what the rehearsal cannot stage. Such a card lacks the diagnosis and the trials.
    private void planned(String name, Runbook runbook, String ask, Scene scene) {
        var plan = new RunbookCall(runbook, ask, scene).plan();
        add(name, plan, PlanText.card(plan));
    }

    private void add(String name, Plan plan, String card) {
        PlanText.assertRiskIsInItsPlace(plan);
        KeptCards.assertKeepsItsFacts(plan);
        runbooks.add(plan.ask().runbook());
        cards.add("=== " + name + "\n" + card);
        var explanation = new PlanExplanation(plan, Scene.of(3).state(), false);
        var rows = PlanExplanation.TOPICS.stream().flatMap(topic -> explanation.rowsOn(topic).stream());
        explanations.add("=== " + name + "\n" + Report.of(rows.toList()).text());
    }
}
