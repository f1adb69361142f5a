package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.finding.Report;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.Line;
import dev.quorate.core.notice.MemberNames;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.recording.Notifier;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.OutboxBot;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// People see a member by name and address.
final class MemberNamesTest {
    private static final MemberNames NAMES = new MemberNames(Map.of("10.0.1.3", "node3", "fd00::2", "node2"));

    @Test
    void only_the_first_mention_in_prose_gets_the_name() {
        var report = Report.of(List.of(
                Report.Row.quote("lost 10.0.1.3"),
                Report.Row.command("ping 10.0.1.3"),
                Report.Row.text("fd00::2: it cannot reach 10.0.1.3."),
                Report.Row.text("10.0.1.3 is down.")));

        assertThat(NAMES.addTo(report).rows())
                .extracting(Report.Row::text)
                .containsExactly(
                        "lost 10.0.1.3",
                        "ping 10.0.1.3",
                        "node2 (fd00::2): it cannot reach node3 (10.0.1.3).",
                        "10.0.1.3 is down.");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Say `replace member 10.0.1.3`.",
                "alice: \"I wiped 10.0.1.3 today\"",
                "It logged: | lost 10.0.1.3",
                "https://10.0.1.3:2379, 10.0.1.3:2380 and [fd00::2]:2380",
                "/etc/ssl/10.0.1.3 and 10.0.1.3.pem",
                "10.0.1.30 and 110.0.1.3",
                "The member on 10.0.1.3 is node3."
            })
    void other_mentions_stay(String text) {
        assertThat(NAMES.forOneMessage().apply(text)).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.1.3, ''",
        "10.0.1.3, default",
        "10.0.1.3, 10.0.1.1",
        "10.0.1.3, 939340fefb3a64c2b1aa11b1b33ab6c1",
        "etcd-1.etcd.store.svc, etcd-1",
        "db1, DB1",
        "etcd, node1",
        "10.0.1.3, <!channel>",
        "10.0.1.3, `abort`",
        "10.0.1.3, approved by bob"
    })
    void a_name_that_adds_nothing_or_is_no_plain_word_is_left_out(String host, String name) {
        assertThat(new MemberNames(Map.of(host, name))).isEqualTo(MemberNames.NONE);
    }

    @Test
    void a_host_that_is_gone_keeps_its_name_while_no_member_answers() {
        var known = MemberNames.NONE.updatedBy(sceneWithName("db3").state());
        var outage = Scene.of(3).silent(1).silent(2).silent(3).withoutHost(3);

        assertThat(known.updatedBy(outage.state()).byHost()).containsEntry("10.0.1.3", "db3");
    }

    @Test
    void a_card_names_a_member_that_is_down_once() throws Exception {
        try (var bot = new TestBot(new SimulatedCluster.Size(3, 0, 1))) {
            bot.runs("add member db4 at 10.0.1.4 because we grow");
            bot.awaits(RunState.DONE);
            bot.cluster.wipeMemberData(4);

            var card = bot.card("alice", "replace member db4");

            assertThat(CardView.of(card, new CardView.SizeLimits(4000, 1000, Line::length))
                            .toPlainText())
                    .startsWith("Replace member db4 (10.0.1.4) in prod-eu")
                    .containsOnlyOnce("(10.0.1.4)");
        }
    }

    @Test
    void a_chat_gets_the_name_unless_two_clusters_differ_about_the_address() {
        try (var bot = new OutboxBot()) {
            var clusters = List.of(bot.watched().reader(), bot.watched().reader());
            var notifier = new Notifier(bot.journal.toStore().outbox(), bot.clock, clusters);
            notifier.connect(List.of(bot));
            var report = Report.of(List.of(Report.Row.text("10.0.1.3 is down.")));
            var incident = new Notice.Incident(
                    "1", "prod-eu", Notice.Incident.Stage.BEGUN, report, List.of(), Optional.empty());

            for (var cluster : clusters) {
                cluster.names().learnMemberNames(sceneWithName("db3").state());
                notifier.tellIncident(new Place(OutboxBot.ROOM, ""), incident);
            }

            assertThat(bot.texts()).containsExactly("10.0.1.3 is down.", "db3 (10.0.1.3) is down.");
        }
    }

    private static Scene sceneWithName(String name) {
        return Scene.of(3)
                .member(3, Member.of(Scene.id(3), name, List.of(Scene.peer(3)), List.of(Scene.client(3)), false));
    }
}
