package dev.quorate.chat.slack.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.testing.WallClock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The warning about another installation, and the connections of our own that must not raise it.
@Tag("slow")
final class SharedAppTest {
    private static final String ROOM = "C024BE91L";
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);
    private static final Duration RECOUNT_INTERVAL = Duration.ofMinutes(2);

    private final FakeSlack slack = FakeSlack.start(new WallClock());
    private final SettableClock clock = new SettableClock(new WallClock().now());
    private final Listener listener = new Listener();
    private final SocketTransport transport;

    SharedAppTest() throws InterruptedException {
        var inbound = listener.inbound(slack, clock);
        var api = new InboundApi(inbound.slack(), FakeSlack.BOT_TOKEN, Optional.of(FakeSlack.APP_TOKEN));
        transport = new SocketTransport(
                DirectNetwork.INSTANCE, api, inbound.bridgeFactory(api), clock, Duration.ofMillis(20));
    }

    @AfterEach
    void disconnect() {
        transport.close();
        slack.close();
    }

    @Test
    void another_installation_is_reported_until_it_is_gone() {
        var closeOther = slack.openForeignSocket();
        connectBy(transport::start);
        recountAfter(GRACE_PERIOD);
        assertThat(transport.listWarnings()).singleElement().asString().contains("give it its own Slack app");
        assertThat(countHeardOfFourCommands()).isEqualTo(2);

        connectBy(slack::cutSockets);
        assertThat(transport.listWarnings()).hasSize(1);
        recountAfter(RECOUNT_INTERVAL);
        assertThat(transport.listWarnings()).hasSize(1);

        closeOther.run();
        recountAfter(RECOUNT_INTERVAL);
        assertThat(transport.listWarnings()).isEmpty();
        assertThat(countHeardOfFourCommands()).isEqualTo(4);
    }

    @Test
    void an_installation_that_comes_later_is_noticed_at_the_next_refresh() {
        connectBy(transport::start);
        var _ = slack.openForeignSocket();
        connectBy(slack::refreshSockets);
        recountAfter(GRACE_PERIOD);

        assertThat(transport.listWarnings()).hasSize(1);
    }

    @Test
    void the_overlap_at_a_refresh_causes_neither_a_warning_nor_a_recount() {
        connectBy(transport::start);
        connectBy(slack::refreshSockets);
        var calls = slack.calls();
        pass(Duration.ofHours(1));

        assertThat(transport.listWarnings()).isEmpty();
        assertThat(slack.calls()).isEqualTo(calls);
    }

    @Test
    void the_predecessor_at_a_restart_or_a_takeover_is_no_other_installation() {
        var closePredecessor = slack.openForeignSocket();
        connectBy(transport::start);
        pass(GRACE_PERIOD.minusSeconds(1));
        assertThat(transport.listWarnings()).isEmpty();

        closePredecessor.run();
        recountAfter(GRACE_PERIOD);
        assertThat(transport.listWarnings()).isEmpty();
    }

    @Test
    void each_reconnect_gives_slack_time_to_notice_the_broken_connection() {
        connectBy(transport::start);
        for (var round = 0; round < 3; round++) {
            var expireBroken = slack.openForeignSocket();
            connectBy(slack::cutSockets);
            pass(GRACE_PERIOD.minusSeconds(1));
            assertThat(transport.listWarnings()).isEmpty();
            expireBroken.run();
        }

        recountAfter(GRACE_PERIOD);
        assertThat(transport.listWarnings()).isEmpty();
    }

    @Test
    void a_failed_recount_keeps_the_connection_and_is_repeated_later() {
        var _ = slack.openForeignSocket();
        connectBy(transport::start);
        slack.faults().only("apps.connections.open");
        slack.faults().serverErrors(1);
        pass(GRACE_PERIOD);
        assertThat(transport.connectionState()).isInstanceOf(ConnectionState.Ready.class);
        assertThat(transport.listWarnings()).isEmpty();
        assertThat(countHeardOfFourCommands()).isEqualTo(2);

        recountAfter(RECOUNT_INTERVAL);
        assertThat(transport.listWarnings()).hasSize(1);
    }

    private void recountAfter(Duration time) {
        connectBy(() -> clock.advance(time));
    }

    private void connectBy(Runnable cause) {
        var before = slack.hellos();
        cause.run();
        Await.until("a new socket in place of the old one", () -> slack.hellos() > before && slack.openSockets() == 1);
        awaitWholeRound();
    }

    private void pass(Duration time) {
        clock.advance(time);
        awaitWholeRound();
    }

    /// The transport decides between two pings. The first one to be counted may have been on its way already.
    private void awaitWholeRound() {
        var before = slack.pings();
        Await.until("three pings", () -> slack.pings() >= before + 3);
    }

    private int countHeardOfFourCommands() {
        var alice = slack.person("U024BE7LH");
        slack.channel(ROOM, alice.id());
        var before = listener.heard().size();
        for (var at = 0; at < 4; at++) {
            alice.commands(ROOM, "health");
        }
        slack.awaitAcknowledgements();
        return listener.heard().size() - before;
    }
}
