package dev.quorate.runbooks.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.finding.Report;
import dev.quorate.core.json.StoredJson;
import dev.quorate.core.layout.CardView;
import dev.quorate.core.layout.FullPlanLayout;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.picture.QuorumTable;
import dev.quorate.core.run.RunState;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.runbooks.stage.PodBot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// No message of a story has the DNS name of a pod, except in a URL or in a log line.
class PodNamesStoryTest {
    private static final Pattern LONG_NAME = Pattern.compile("(?<!://)etcd-\\d\\.etcd");
    private static final List<String> QUESTIONS = List.of(
            "health",
            "diagnose",
            "diagnose etcd-1",
            "members",
            "size",
            "space",
            "version",
            "certificates",
            "logs etcd-1",
            "check reboot etcd-0",
            "status",
            "history");

    private final PodBot bot = new PodBot(3);

    @AfterEach
    void no_message_has_a_long_name() {
        bot.close();
        var lines = bot.told("console").stream()
                .flatMap(told -> textsOf(told.notice()))
                .flatMap(String::lines);
        assertThat(lines.distinct().filter(LONG_NAME.asPredicate())).isEmpty();
    }

    @Test
    void a_wiped_pod_is_reported_and_replaced_by_the_button_of_its_incident() throws InterruptedException {
        var onCall = Map.of(new ClusterName("prod-eu"), Set.of("etcd-oncall"));
        bot.configuration.watch(WatchSettings.of(onCall, true, WatchSettings.DEFAULT_INTERVAL));
        bot.dieAndReturn();
        watch();
        bot.pods.wipe(1);
        bot.waitAWhile();
        watch();
        askEverything();

        var buttons = bot.told("console").stream()
                .flatMap(told -> told.notice() instanceof Notice.Incident incident
                        ? incident.report().buttons().stream()
                        : Stream.empty());
        var command = buttons.filter(text -> text.startsWith("replace")).findFirst();
        assertThat(command.orElseThrow()).startsWith("replace member etcd-1");

        bot.reply("alice", "preview " + command.get());
        var plan = bot.plan(command.get() + " because it is empty");
        bot.reply("bob", "explain " + plan);
        bot.reply("bob", "explain " + plan + " step 3");
        bot.approve(plan);
        bot.awaits(RunState.DONE);
        watch();
        bot.reply("bob", "brief");
        bot.reply("bob", "postmortem");
        askEverything();

        assertThat(bot.newestRun().plan().title()).isEqualTo("replace member etcd-1 in prod-eu");
        assertThat(QuorumTable.of(bot.journal.entries(bot.newestRun().run())).getFirst())
                .contains("etcd-0", "etcd-1", "etcd-2");
    }

    @Test
    void a_run_halts_and_is_aborted() throws InterruptedException {
        bot.pods.damageDatabase(1);
        bot.waitAWhile();
        bot.interceptor.beforeAct(3, () -> {
            bot.pods.loseNode(2);
            bot.waitAWhile();
        });
        bot.runs("replace member etcd-1");
        bot.awaits(RunState.NEEDS_PERSON);
        askEverything();
        bot.reply("bob", "brief");

        var told = bot.told();
        bot.says("alice", "abort");
        bot.outcomeAfter(told);
    }

    @Test
    void plans_without_a_step_on_a_pod_and_refusals() throws InterruptedException {
        assertThat(bot.card("alice", "move leader to etcd-" + (bot.following() - 1))
                        .plan()
                        .title())
                .contains("etcd-" + (bot.following() - 1));
        bot.reply("alice", "preview defragment cluster");
        bot.reply("alice", "preview restart members");
        bot.reply("alice", "quiet member etcd-1 1h");
        bot.refusal("alice", "stop member etcd-1 because it is time");
        bot.refusal("alice", "restart member etcd-7 because it is time");
    }

    @Test
    void the_digest_covers_what_the_short_names_stand_for() throws InterruptedException {
        var card = bot.card("alice", "restart member etcd-1 because it is time");

        assertThat(StoredJson.MAPPER.valueToTree(card.plan()).toString())
                .contains(
                        "\"title\":\"restart member etcd-1 in",
                        "The pods' DNS domain is etcd.store.svc.cluster.local.");
        assertThat(FullPlanLayout.toAttachment(card).text()).contains("DNS domain is etcd.store.svc.cluster.local.");
    }

    private void askEverything() throws InterruptedException {
        for (var question : QUESTIONS) {
            assertThat(bot.reply("alice", question)).as(question).isNotInstanceOf(Notice.Refused.class);
        }
    }

    private void watch() throws InterruptedException {
        for (var round = 0; round < 12; round++) {
            bot.clock.advance(WatchSettings.DEFAULT_INTERVAL);
            bot.engine().watch().runOneRound();
        }
    }

    private static Stream<String> textsOf(Notice notice) {
        return switch (notice) {
            case Notice.CardShown(var card) -> textsOf(card);
            case Notice.PlanPreviewed(var card, _) -> textsOf(card);
            case Notice.Reported reported -> textsOf(reported.report());
            case Notice.Incident incident -> textsOf(incident.report());
            case Notice.Abridged(var whole, var brief) -> Stream.concat(textsOf(whole), Stream.of(brief));
            case Notice.HostLines _, Notice.HostSpill _ -> Stream.empty();
            default -> Stream.of(notice.text());
        };
    }

    private static Stream<String> textsOf(Card card) {
        return Stream.of(
                CardView.unabridged(card).toPlainText(),
                FullPlanLayout.toAttachment(card).text());
    }

    private static Stream<String> textsOf(Report report) {
        var rows = report.rows().stream().filter(row -> row.style() != Report.Style.QUOTE);
        return Stream.concat(rows.map(Report.Row::text), report.buttons().stream());
    }
}
