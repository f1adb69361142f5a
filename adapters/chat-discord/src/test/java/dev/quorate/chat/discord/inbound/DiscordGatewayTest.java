package dev.quorate.chat.discord.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.discord.api.DiscordToken;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.discord.fake.Person;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.port.Clock;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.testing.WallClock;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests failures of the connection from Discord to the bot.
@Tag("slow")
final class DiscordGatewayTest {
    private static final String ROOM = "1100000000000000001";
    private static final Duration WITHOUT_A_SESSION = Duration.ofSeconds(4);

    private FakeDiscord discord;
    private Listener listener;
    private DiscordGateway gateway;
    private Person alice;

    @BeforeEach
    void make() throws InterruptedException {
        makeWith(new WallClock());
    }

    private void makeWith(Clock clock) throws InterruptedException {
        discord = FakeDiscord.start(clock);
        discord.channel(ROOM);
        alice = discord.person("1000000000000000001");
        listener = new Listener();
        gateway = listener.gateway(discord, clock);
    }

    @AfterEach
    void end() {
        gateway.close();
        listener.close();
        discord.close();
    }

    @Test
    void a_connection_that_breaks_or_is_replaced_is_resumed_and_misses_nothing() {
        start();
        discord.cutSockets();
        alice.mentions(ROOM, "health");
        awaitConnected(1);
        discord.reconnect();
        Await.until("the second resume", () -> discord.resumes() == 2);
        alice.mentions(ROOM, "members");
        awaitConnected(2);
        discord.invalidateSessions(true);
        Await.until("the third resume", () -> discord.resumes() == 3);
        alice.mentions(ROOM, "status");
        awaitConnected(3);

        assertThat(listener.texts()).containsExactlyInAnyOrder("health", "members", "status");
        assertThat(discord.identifies()).isEqualTo(1);
        assertThat(discord.violations()).isEmpty();
        assertThat(gateway.connectionState()).isInstanceOf(ConnectionState.Ready.class);
    }

    @Test
    void a_session_that_is_invalid_is_started_again_not_before_discord_takes_it() throws InterruptedException {
        // Discord's five seconds pass only if the bot pauses for them.
        discord.close();
        listener.close();
        makeWith(new SettableClock(new WallClock().now()));
        start();
        discord.invalidateSessions(false);
        Await.until("another session", () -> discord.identifies() == 2 && discord.connections() == 1);
        Await.until("readiness", () -> gateway.connectionState() instanceof ConnectionState.Ready);
        alice.mentions(ROOM, "health");

        awaitConnected(1);
        assertThat(discord.violations()).isEmpty();
    }

    @Test
    void a_discord_that_is_away_at_the_start_is_waited_for() {
        discord.faults().outage(true);
        gateway.start();
        Await.until("a try", () -> discord.calls() > 0);
        assertThat(gateway.connectionState()).isInstanceOf(ConnectionState.Connecting.class);
        discord.faults().outage(false);
        Await.until("readiness", () -> gateway.connectionState() instanceof ConnectionState.Ready);
        assertThat(discord.violations()).isEmpty();
    }

    /// JDA reports a failed login the same way as the end of a session. The clock does not pause, so a second session
    /// would start immediately.
    @Tag("long")
    @Tag("chats")
    @Test
    void a_login_that_failed_does_not_end_the_session_that_came_of_the_next() {
        gateway = listener.gateway(discord, new SettableClock(new WallClock().now()));
        var begun = gateway.connectionState();
        discord.faults().outage(true);
        gateway.start();
        Await.until("a login that failed", () -> !gateway.connectionState().equals(begun));
        discord.faults().outage(false);
        Await.until("the commands", () -> !discord.commands(FakeDiscord.GUILD).isEmpty());
        discord.faults().revokeToken(true);
        discord.cutSockets();
        Await.until("the refusal", () -> gateway.connectionState() instanceof ConnectionState.Refused);

        assertThat(discord.identifies()).isEqualTo(1);
    }

    @Test
    void an_outage_in_between_ends_in_a_resume() {
        start();
        discord.faults().outage(true);
        discord.cutSockets();
        Await.until("the loss", () -> gateway.connectionState() instanceof ConnectionState.Connecting);
        discord.faults().outage(false);
        Await.until("readiness", () -> gateway.connectionState() instanceof ConnectionState.Ready);
        assertThat(discord.identifies()).isEqualTo(1);
        assertThat(discord.resumes()).isEqualTo(1);
    }

    @Test
    void a_token_that_is_not_good_is_said_once_with_what_to_do_and_not_tried_again() {
        gateway = listener.gateway(discord, new WallClock(), new DiscordToken("another.token.altogether"));
        gateway.start();
        Await.until("the refusal", () -> gateway.connectionState() instanceof ConnectionState.Refused);
        var calls = discord.calls();

        assertThat(gateway.connectionState().text()).contains("token-file").contains("developer portal");
        gateway.close();
        assertThat(discord.calls()).isEqualTo(calls).isLessThanOrEqualTo(2);
        assertThat(discord.identifies()).isZero();
    }

    @Test
    void a_token_that_is_taken_away_in_between_is_said_too() {
        start();
        discord.faults().revokeToken(true);
        discord.cutSockets();
        Await.until("the refusal", () -> gateway.connectionState() instanceof ConnectionState.Refused);
        assertThat(gateway.connectionState().text()).contains("token-file");
    }

    @Test
    void no_session_is_begun_when_discord_has_none_left() {
        discord.identifiesLeft(0);
        gateway.start();
        Await.until("the question", () -> discord.calls() >= 2);
        gateway.close();
        assertThat(discord.identifies()).isZero();
        assertThat(discord.violations()).isEmpty();
    }

    /// Otherwise a bot that lost the lease while logging in would stay connected and answer alongside the leader.
    @Tag("long")
    @Tag("chats")
    @Test
    void who_is_closed_while_logging_in_begins_no_session() throws InterruptedException {
        var closed = new CountDownLatch(1);
        discord.faults().only("GET users/@me");
        discord.faults().holdAnswers(closed);
        gateway.start();
        Await.until("a login", () -> discord.calls() > 0);
        gateway.close();
        closed.countDown();
        new WallClock().pause(WITHOUT_A_SESSION);
        assertThat(discord.identifies()).isZero();
    }

    private void start() {
        gateway.start();
        Await.until("readiness", () -> gateway.connectionState() instanceof ConnectionState.Ready);
    }

    private void awaitConnected(int count) {
        Await.until("something heard", () -> listener.heard().size() >= count);
    }
}
