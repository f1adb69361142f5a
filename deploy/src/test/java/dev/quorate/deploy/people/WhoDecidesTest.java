package dev.quorate.deploy.people;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.layout.CardButtons;
import dev.quorate.core.layout.CardFooter;
import dev.quorate.core.layout.MentionText;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.ConfigurationFolder;
import dev.quorate.runbooks.stage.TestBot;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The people and the policy of a configuration file, in the whole engine with Slack and the terminal.
final class WhoDecidesTest {
    private static final String SLACK = "slack:C024BE91L";
    private static final String REPLACE = "replace member 10.0.1.2 because its disk died";
    private static final String ALICE = "alice: {unix: alice, slack: UALICE, groups: [etcd-oncall]}";
    private static final String BOB = "bob: {unix: bob, slack: UBOB, groups: [etcd-oncall]}";
    private static final String CAROL = "carol: {slack: UCAROL, groups: [etcd-oncall]}";
    private static final String TEAM = String.join(", ", ALICE, BOB, CAROL);
    private static final String TERMINAL = "destructive: {terminal-approval: true}";

    private final ConfigurationFolder folder;
    private final ScriptedChat slack = new ScriptedChat("slack", "slack");

    private final TestBot bot = TestBot.unstarted("prod-eu", TestBot.START);

    private boolean isStarted;

    WhoDecidesTest(@TempDir Path temporary) {
        folder = ConfigurationFolder.in(temporary);
    }

    @AfterEach
    void close() {
        if (isStarted) {
            bot.close();
        }
    }

    @Test
    void the_card_says_that_the_terminal_is_needed_and_offers_no_approval_in_the_chat() throws Exception {
        start(TEAM, TERMINAL);
        var card = bot.card("alice", REPLACE);

        assertThat(card.request().describeNeededVotes()).endsWith("(not alice), in the terminal");
        assertThat(CardButtons.of(card, true))
                .extracting(CardButtons.CardButton::id)
                .doesNotContain(ButtonId.APPROVE)
                .contains(ButtonId.DENY);
        assertThat(List.of(
                        CardFooter.of(card, true),
                        CardButtons.asTypedCommands(card).toPlainText(),
                        MentionText.plainPlanLine(card).toPlainText(),
                        MentionText.approvalRequestLine(card).toPlainText()))
                .allSatisfy(text -> assertThat(text).containsSubsequence("quorate chat", "approve " + planOf(card)));
    }

    @Test
    void of_two_approvals_one_may_come_from_the_chat_and_its_giver_may_move_it_to_the_terminal() throws Exception {
        start(TEAM, "destructive: {terminal-approval: true, approvals: 2}");
        var card = bot.card("alice", REPLACE);
        var approve = "approve " + planOf(card);
        assertThat(card.request().describeNeededVotes()).endsWith("one of them in the terminal");

        vote(SLACK, "UBOB", approve);
        assertThat(vote(SLACK, "UCAROL", approve)).isInstanceOf(RunEvent.VoteRefused.class);
        assertThat(vote(TestBot.CONSOLE_ROOM, "alice", approve)).isInstanceOf(RunEvent.VoteRefused.class);
        assertThat(vote(TestBot.CONSOLE_ROOM, "bob", approve)).isInstanceOf(RunEvent.Voted.class);
        assertThat(vote(TestBot.CONSOLE_ROOM, "bob", approve)).isInstanceOf(RunEvent.VoteRefused.class);
        assertThat(bot.newestRun().votes()).extracting(vote -> vote.account()).containsExactly("unix:bob");
        assertThat(bot.newestRun().state()).isEqualTo(RunState.WAITING);
        assertThat(bot.cluster.acts()).isEmpty();

        bot.says(SLACK, "UCAROL", approve);
        bot.awaits(RunState.DONE);
    }

    @Test
    void the_demand_also_holds_for_a_run_that_had_halted_before_it_was_turned_on() throws Exception {
        start(TEAM, "");
        bot.cluster.breakEtcd(2);
        bot.says(SLACK, "UCAROL", "approve " + bot.plan(REPLACE));
        bot.awaits(RunState.NEEDS_PERSON);
        bot.cluster.repairEtcd(2);
        bot.engine().close();
        startWith(TEAM, TERMINAL);

        bot.says(SLACK, "UCAROL", "retry");

        slack.await(notice -> notice.text().contains("continued from the terminal"), Await.DEADLINE);
        assertThat(bot.record()).noneMatch(RunEvent.RetryAsked.class::isInstance);
        bot.says("bob", "retry");
        bot.awaits(RunState.DONE);
    }

    @Test
    void the_card_of_a_halted_run_names_the_terminal_instead_of_a_button() throws Exception {
        start(TEAM, TERMINAL);
        bot.cluster.breakEtcd(2);
        bot.approve(bot.plan(REPLACE));
        var card = ((Notice.CardShown) bot.awaitNotice(notice ->
                        notice instanceof Notice.CardShown(var shown) && shown.state() == RunState.NEEDS_PERSON))
                .card();

        assertThat(CardButtons.of(card, true))
                .extracting(CardButtons.CardButton::id)
                .containsExactly(ButtonId.ABORT);
        assertThat(CardFooter.of(card, true)).containsSubsequence("quorate chat", "retry " + planOf(card));
    }

    @Test
    void the_demand_is_off_by_default_and_extends_to_riskier_plans_only() {
        assertThat(listDemands("")).containsExactly(false, false, false);
        assertThat(listDemands(TERMINAL)).containsExactly(false, true, true);
        assertThat(listDemands(TERMINAL + ", disaster: {terminal-approval: false}"))
                .containsExactly(false, true, true);
    }

    @Test
    void a_demand_that_nobody_can_meet_is_a_mistake_in_the_file() {
        assertThat(folder.complaint(yaml(CAROL, TERMINAL))).contains("needs an approver with a login");
        assertThat(folder.complaint(yaml(TEAM, TERMINAL).replace("\"console:ops\", ", "")))
                .contains("needs a room in the terminal");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                                           | ''                                     | nobody else
        ', bob: {unix: bob}'                         | ''                                     | nobody else
        ', bob: {discord: "80351110224678912", groups: [etcd-oncall]}' | ''                   | nobody else
        ', bob: {unix: bob, groups: [etcd-oncall]}'  | 'destructive: {approvals: 2}'          | only bob
        ', bob: {slack: UBOB, groups: [etcd-oncall]}' | 'destructive: {terminal-approval: true}' | but alice has a login
        """)
    void a_plan_that_nobody_could_approve_is_not_posted_and_its_preview_works(String others, String policy, String why)
            throws Exception {
        start(ALICE + others, policy);

        var refusal = bot.refusal("alice", REPLACE);

        assertThat(refusal).containsSubsequence(why, "quorate init --add-person", "`preview replace member 10.0.1.2`");
        assertThat(bot.journal.runs()).isEmpty();
        assertThat(bot.reply("alice", "preview replace member 10.0.1.2")).isInstanceOf(Notice.PlanPreviewed.class);
    }

    @Test
    void a_lone_asker_in_slack_is_told_to_add_an_account_of_slack() throws Exception {
        start(ALICE, "");

        bot.says(SLACK, "UALICE", REPLACE);

        assertThat(slack.await(Notice.Refused.class::isInstance, Await.DEADLINE).text())
                .contains("`quorate init --add-person NAME --accounts slack:ID`");
    }

    @Test
    void an_asker_in_no_group_needs_only_one_approver_who_may_be_in_another_chat() throws Exception {
        start("alice: {unix: alice}, " + CAROL, "");

        bot.says(SLACK, "UCAROL", "approve " + bot.plan(REPLACE));

        bot.awaits(RunState.DONE);
    }

    /// docs/operating/security.md recommends such a login for a script or an AI agent.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"agent", "agent, logged in as bob", "carol"})
    void a_login_that_is_not_listed_can_ask_questions_and_decide_nothing(String login) throws Exception {
        start(TEAM, "");
        var plan = bot.plan(REPLACE);
        assertThat(bot.reply(login, "diagnose").text()).contains("replace member 10.0.1.2");
        assertThat(bot.reply(login, "preview replace member 10.0.1.2")).isInstanceOf(Notice.PlanPreviewed.class);

        var commands = List.of(
                "remove member 10.0.1.2 because I say so",
                "save snapshot",
                "ask again " + plan,
                "approve " + plan,
                "deny " + plan + " because I say so",
                "withdraw " + plan,
                "stop",
                "resume",
                "retry",
                "abort",
                "quiet 1h",
                "ack",
                "logs 10.0.1.2",
                "changes /app");
        for (var command : commands) {
            assertThat(bot.reply(login, command))
                    .as(command)
                    .isInstanceOfSatisfying(
                            Notice.Refused.class,
                            refused -> assertThat(refused.refusal().code()).isEqualTo(RefusalCode.UNKNOWN_ACCOUNT));
        }

        assertThat(bot.journal.runs()).hasSize(1);
        assertThat(bot.newestRun().state()).isEqualTo(RunState.WAITING);
        assertThat(bot.newestRun().votes()).isEmpty();
        assertThat(bot.cluster.acts()).isEmpty();
    }

    private void start(String people, String policy) {
        bot.cluster.wipeMemberData(2);
        startWith(people, policy);
    }

    private void startWith(String people, String policy) {
        var configuration = ConfigurationFile.read(folder.write(yaml(people, policy)));
        bot.rooms = configuration.rooms();
        bot.chat = new ScriptedChat("console", "unix");
        bot.otherChats = List.of(slack);
        bot.configuration.people(configuration.people()).policy(configuration.policy());
        bot.start();
        isStarted = true;
    }

    private static String yaml(String people, String policy) {
        return """
            store: sqlite:quorate.db
            clusters: {prod-eu: {endpoints: ["http://127.0.0.1:1"], rooms: ["console:ops", "%s"]}}
            people: {%s}
            policy: {%s}
            chats:
              slack: {mode: socket, bot-token-file: slack-bot, app-token-file: slack-app}
              console: {socket: chat.sock}
            """.formatted(SLACK, people, policy);
    }

    private List<Boolean> listDemands(String policy) {
        var rules = ConfigurationFile.read(folder.write(yaml(TEAM, policy)))
                .policy()
                .forCluster(new ClusterName("prod-eu"));
        return Stream.of(Risk.CHANGING, Risk.DESTRUCTIVE, Risk.DISASTER)
                .map(risk -> rules.ruleFor(risk).terminalApproval())
                .toList();
    }

    /// Returns the event that the vote has caused.
    private RunEvent vote(String room, String account, String text) {
        var before = bot.record().size();
        bot.says(room, account, text);
        Await.until("an event for the vote", () -> bot.record().size() > before);
        return bot.record().get(before);
    }

    private static String planOf(Card card) {
        return card.digest().brief();
    }
}
