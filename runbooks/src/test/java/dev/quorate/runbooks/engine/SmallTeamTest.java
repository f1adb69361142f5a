package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunState;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/// The default rule for a `disaster` plan follows the number of people who can approve it.
final class SmallTeamTest {
    private static final String RECOVER = "recover cluster from 10.0.1.1";
    private static final String WORDS = " on prod-eu because two disks died";
    private static final Set<String> ON_CALL = Set.of("etcd-oncall");

    @AutoClose
    private final TestBot bot = TestBot.unstarted("prod-eu", TestBot.START);

    @Test
    void two_people_recover_with_the_name_and_a_reason() throws InterruptedException {
        startWith("alice", "bob");
        var card = bot.card("alice", RECOVER);
        var approve = "approve " + card.digest().brief();

        assertThat(card.request().explainApprovals())
                .contains("One approval is enough, because fewer than two people besides alice can approve.");
        assertThat(card.request().rule().reason()).isTrue();
        assertThat(bot.refusal("alice", approve + WORDS)).contains("does not count");
        assertThat(bot.refusal("bob", approve + " because two disks died")).contains("on prod-eu");
        bot.says("bob", approve + WORDS);
        bot.awaits(RunState.DONE);
        assertThat(bot.record()).contains(new RunEvent.Permitted(List.of("bob")));
    }

    @Test
    void one_person_cannot() throws InterruptedException {
        startWith("alice");

        assertThat(bot.refusal("alice", RECOVER)).contains("too few people", "It needs 1 approval");
    }

    @Test
    void only_persons_count_who_can_approve_in_a_room_of_the_cluster() throws InterruptedException {
        bot.chat = new ScriptedChat("console", "unix");
        bot.configuration.people(new MemoryPeople(Map.of(
                Account.ofId("unix", "alice"), new Person("alice", ON_CALL),
                Account.ofId("unix", "bob"), new Person("bob", ON_CALL),
                Account.ofId("unix", "bob2"), new Person("bob", ON_CALL),
                Account.ofId("slack", "U3"), new Person("carol", ON_CALL),
                Account.ofId("unix", "dave"), new Person("dave", Set.of()))));
        start();

        assertThat(bot.card("alice", RECOVER).request().rule().approvals()).isEqualTo(1);
        bot.says("bob", "deny " + bot.newestRun().digest().brief() + " because dave asks");
        bot.awaits(RunState.DENIED);
        assertThat(bot.card("dave", RECOVER).request().explainApprovals())
                .contains("Two approvals are needed, because at least two people besides dave can approve.");
    }

    @Test
    void removing_the_third_person_does_not_let_one_vote_start_the_plan() throws InterruptedException {
        startWith("alice", "bob", "carol");
        bot.reply("bob", "approve " + bot.plan(RECOVER) + WORDS);

        reloadWith("alice", "bob");

        assertThat(bot.awaits(RunState.VOID).text()).contains("changed while this plan waited");
        assertThat(bot.record()).noneMatch(RunEvent.Permitted.class::isInstance);
    }

    @Test
    void a_plan_outlasts_a_reload_until_a_third_person_joins() throws InterruptedException {
        startWith("alice", "bob");
        bot.plan(RECOVER);

        reloadWith("alice", "bob");
        assertThat(bot.newestRun().state()).isEqualTo(RunState.WAITING);

        reloadWith("alice", "bob", "carol");
        bot.awaits(RunState.VOID);
    }

    @Test
    void a_plan_of_an_earlier_release_still_waits_for_its_two_approvals() throws InterruptedException {
        bot.configuration.rule(new Rule(2, ON_CALL, Duration.ofMinutes(15), true, true, false, false));
        startWith("alice", "bob", "carol");
        bot.plan(RECOVER);

        bot.configuration.policy(ApprovalPolicy.defaults());
        reloadWith("alice", "bob", "carol");

        assertThat(bot.newestRun().state()).isEqualTo(RunState.WAITING);
        assertThat(bot.newestRun().request().rule().approvals()).isEqualTo(2);
    }

    private void startWith(String... logins) {
        bot.configuration.onCall(logins);
        start();
    }

    private void start() {
        bot.start();
        bot.cluster.wipeMemberData(2);
        bot.cluster.wipeMemberData(3);
    }

    private void reloadWith(String... logins) {
        bot.configuration.onCall(logins);
        bot.dieAndReturn();
    }
}
