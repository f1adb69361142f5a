package dev.quorate.runbooks.engine;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Two clusters share one room. A user who types `stop` at night does not name the cluster.
final class SeveralClustersTest {
    private static final Account BOB = Account.ofId("unix", "bob");

    private final TestBot bot = TestBot.unstarted("prod-eu", TestBot.START);
    private final SimulatedCluster eu = bot.cluster;
    private final SimulatedCluster us = new SimulatedCluster(new ClusterName("prod-us"), 3, bot.clock);
    private final ScriptedChat chat = bot.chat;
    private int heard;

    private static TestCluster watched(SimulatedCluster cluster) {
        return new TestCluster(cluster.inventory(List.of("console:ops")), cluster, cluster);
    }

    @BeforeEach
    void listens() {
        bot.entries = _ -> List.of(watched(eu), watched(us));
        bot.configuration.rule(TestBot.approvals(1));
        bot.start();
    }

    @AfterEach
    void ends() {
        bot.close();
    }

    private void says(Account who, String thread, String text) {
        bot.engine().handle(IncomingMessage.addressed(who, new Place("console:ops", thread), text));
    }

    /// Waits for a matching notice in that thread, skipping the earlier notices.
    private Notice hears(String thread, Predicate<Notice> fits) throws InterruptedException {
        Supplier<Optional<Notice>> found = () -> chat.told().stream()
                .skip(heard)
                .filter(told -> told.place().thread().equals(thread))
                .map(ScriptedChat.Told::notice)
                .filter(fits)
                .findFirst();
        chat.await(_ -> found.get().isPresent(), Await.DEADLINE);
        var notice = found.get().orElseThrow();
        heard = chat.told().size();
        return notice;
    }

    /// Starts a run that needs a person immediately, because etcd exits at each start.
    private void standsStill(SimulatedCluster cluster, String thread) throws InterruptedException {
        var name = cluster.inventory(List.of()).name();
        cluster.wipeMemberData(2);
        cluster.breakEtcd(2);
        says(Account.ofId("unix", "alice"), thread, "replace member 10.0.1.2 on " + name);
        var card = (Notice.CardShown) hears(thread, Notice.CardShown.class::isInstance);
        says(BOB, thread, "approve " + card.card().request().digest().brief());
        hears(thread, notice -> notice instanceof Notice.RunChanged run && run.state() == RunState.NEEDS_PERSON);
    }

    @Test
    void a_pasted_error_is_checked_only_against_the_cluster_that_is_named() throws InterruptedException {
        says(BOB, "a", "etcdserver: no leader");
        hears(
                "a",
                notice -> notice.text().contains("knew no leader")
                        && notice.text().contains("not checked any cluster"));
        says(BOB, "b", "prod-us says etcdserver: no leader");
        hears(
                "b",
                notice -> notice.text().contains("prod-us is healthy")
                        && notice.text().contains("has a leader now"));
    }

    @Test
    void a_stop_is_for_the_only_run_of_the_room() throws InterruptedException {
        standsStill(eu, "a");
        says(BOB, "c", "stop");
        hears("c", notice -> notice.text().contains("The run is needs-person, so `stop` does not apply."));
    }

    /// The order may have been meant for a run that has just ended.
    @Test
    void any_other_order_says_of_what() throws InterruptedException {
        standsStill(eu, "a");
        says(BOB, "c", "retry");
        hears("c", notice -> notice.text().contains("This room has several clusters."));
        says(BOB, "c", "retry on Prod-EU!");
        hears("a", notice -> notice.text().contains("running: bob said `retry`"));
    }
}
