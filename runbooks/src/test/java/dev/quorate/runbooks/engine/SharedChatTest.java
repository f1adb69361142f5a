package dev.quorate.runbooks.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.delivery.StandbyRelay;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.StandbyConsoleHandler;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.runbooks.Runbooks;
import dev.quorate.runbooks.stage.PortInterceptor;
import dev.quorate.runbooks.stage.TestBot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Two bots share one store and have a console each. One leads. The other is on standby and receives commands.
final class SharedChatTest {
    private final SettableClock clock = new SettableClock(TestBot.START);
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod-eu"), 3, clock);
    private final PortInterceptor interceptor = new PortInterceptor(cluster);
    private final Store store = new MemoryAuditRecord().toStore();
    private final MemoryPeople people = TestBot.roster(List.of("unix"), "alice", "bob");
    private final ScriptedChat here = new ScriptedChat("console");
    private final ScriptedChat there = new ScriptedChat("console");
    private final StandbyRelay relay =
            new StandbyRelay(store.outbox(), "console", (place, notice, _) -> there.showNotice(place, notice));
    private Optional<String> leader = Optional.of("ada");
    private final StandbyConsoleHandler standby =
            new StandbyConsoleHandler(there, new Grammar(Runbooks.all()), store.inbox(), () -> leader, people, clock);
    private Engine leading;

    @BeforeEach
    void begin() {
        cluster.wipeMemberData(2);
        leading = opened();
    }

    private Engine opened() {
        var made = TestBot.builder(clock, store)
                .cluster(cluster.inventory(List.of("console:ops")), interceptor)
                .rule(TestBot.approvals(1))
                .people(people)
                .build();
        made.connect(List.of(new ChatPort.Shared(here)));
        made.recover();
        return made;
    }

    @AfterEach
    void close() {
        leading.close();
    }

    @Test
    void a_run_that_is_asked_for_and_approved_where_nobody_leads_is_told_the_same_at_both() throws Exception {
        says("alice", "replace member 10.0.1.2 because its disk died", "t1");
        leading.handleStoredMessages();
        var card = (Notice.CardShown) here.await(Notice.CardShown.class::isInstance, Await.DEADLINE);
        says("bob", "approve " + card.card().request().digest().brief(), "t2");
        leading.handleStoredMessages();
        here.await(
                notice -> notice instanceof Notice.CardShown(var shown) && shown.state() == RunState.DONE,
                Await.DEADLINE);
        leading.parkRunsForShutdown(Await.DEADLINE);
        relay.showNewEntries();
        assertThat(there.told()).containsExactlyInAnyOrderElementsOf(here.told());
        assertThat(there.told())
                .filteredOn(told -> told.notice() instanceof Notice.CardShown)
                .isEqualTo(here.told().stream()
                        .filter(told -> told.notice() instanceof Notice.CardShown)
                        .toList());
        assertThat(store.inbox().unfinished(clock.now())).isEmpty();
    }

    /// A vote belongs to the person, whichever bot received it.
    @Test
    void whoever_asked_here_does_not_approve_there() throws Exception {
        leading.handle(IncomingMessage.addressed(
                Account.ofId("unix", "alice"),
                new Place("console:ops", "t1"),
                "replace member 10.0.1.2 because its disk died"));
        var card = (Notice.CardShown) here.await(Notice.CardShown.class::isInstance, Await.DEADLINE);
        says("alice", "approve " + card.card().request().digest().brief(), "t2");
        leading.handleStoredMessages();
        here.await(Notice.Refused.class::isInstance, Await.DEADLINE);
        relay.showNewEntries();
        assertThat(there.told())
                .filteredOn(told -> told.notice() instanceof Notice.VoteCast)
                .singleElement()
                .satisfies(told -> assertThat(told.notice().text())
                        .startsWith("The vote does not count. alice asked for this plan, and nobody can approve"
                                + " their own plan."));
    }

    @Test
    void what_was_typed_and_not_taken_up_before_the_leader_died_is_not_done_by_the_next_one() throws Exception {
        leading.close();
        says("alice", "replace member 10.0.1.2 because its disk died", "t1");
        leading = opened();
        leading.handleStoredMessages();
        relay.showNewEntries();
        assertThat(there.told()).singleElement().satisfies(told -> {
            assertThat(told.place().thread()).isEqualTo("t1");
            assertThat(told.notice().text())
                    .startsWith(
                            "I did nothing. The active bot stopped before it handled `replace member 10.0.1.2 because"
                                    + " its disk died`.");
        });
        assertThat(store.inbox().unfinished(clock.now())).isEmpty();
        assertThat(store.auditRecord().runs()).isEmpty();
    }

    @Test
    void a_stop_that_the_dead_leader_had_not_taken_up_holds_before_the_next_one_goes_on() throws Exception {
        diesInMidRun();
        says("alice", "stop", "t3");
        stopsBeforeTheNextStep();
    }

    @Test
    void a_stop_that_was_typed_while_nobody_led_holds_before_the_next_one_goes_on() throws Exception {
        diesInMidRun();
        leader = Optional.empty();
        says("alice", "stop", "t3");
        stopsBeforeTheNextStep();
    }

    private void diesInMidRun() throws InterruptedException {
        interceptor.before("Fence", leading::close);
        says("alice", "replace member 10.0.1.2 because its disk died", "t1");
        leading.handleStoredMessages();
        var card = (Notice.CardShown) here.await(Notice.CardShown.class::isInstance, Await.DEADLINE);
        says("bob", "approve " + card.card().request().digest().brief(), "t2");
        leading.handleStoredMessages();
        here.await(notice -> notice instanceof Notice.RunChanged run && run.state() == RunState.PAUSED, Await.DEADLINE);
    }

    private void stopsBeforeTheNextStep() throws InterruptedException {
        leading = opened();
        here.await(
                notice -> notice instanceof Notice.RunChanged run
                        && Set.of(RunState.STOPPED, RunState.DONE).contains(run.state()),
                Await.DEADLINE);
        assertThat(cluster.acts()).hasSize(1);
    }

    /// A waiting script must not mistake this notice for an answer.
    @Test
    void what_was_begun_when_the_leader_died_is_said_to_be_broken() {
        leading.close();
        says("alice", "status", "t1");
        store.inbox().claim(store.inbox().unclaimed().getFirst());
        leading = opened();
        relay.showNewEntries();
        assertThat(there.told())
                .singleElement()
                .satisfies(told -> assertThat(told.notice())
                        .isEqualTo(new Notice.Broken(
                                "",
                                "I was interrupted while I answered `status`. Ask `status`, and say it"
                                        + " again if it is not listed.")));
    }

    private void says(String who, String text, String thread) {
        standby.handle(IncomingMessage.addressed(Account.ofId("unix", who), new Place("console:ops", thread), text));
    }
}
