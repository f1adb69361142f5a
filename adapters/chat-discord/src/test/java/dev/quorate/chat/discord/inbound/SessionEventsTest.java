package dev.quorate.chat.discord.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.discord.api.CircuitBreaker;
import dev.quorate.chat.discord.api.DiscordRest;
import dev.quorate.chat.discord.api.DiscordToken;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.WallClock;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import net.dv8tion.jda.api.events.GenericEvent;
import net.dv8tion.jda.api.events.session.SessionDisconnectEvent;
import net.dv8tion.jda.api.events.session.SessionResumeEvent;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each event has its own thread. These tests hold the threads, and let them finish in the wrong order.
@Tag("slow")
final class SessionEventsTest {
    private final Queue<Held> losses = new ConcurrentLinkedQueue<>();
    private final Queue<Held> resumes = new ConcurrentLinkedQueue<>();
    private FakeDiscord discord;
    private DiscordRest rest;
    private DiscordGateway gateway;

    private record Held(Thread thread, Semaphore gate) {
        void finish() {
            gate.release();
            Await.until("the end of an event", () -> !thread.isAlive());
        }
    }

    @BeforeEach
    void connect() throws InterruptedException {
        var clock = new WallClock();
        var token = new DiscordToken(FakeDiscord.TOKEN);
        var breaker = new CircuitBreaker(clock);
        discord = FakeDiscord.start(clock);
        rest = new DiscordRest(discord.apiUrl(), token, DirectNetwork.INSTANCE, breaker, clock);
        var address = new DiscordGateway.Address(
                discord.apiUrl(), Optional.of(discord.gatewayUrl()), token, DirectNetwork.INSTANCE);
        gateway = new DiscordGateway(address, rest, breaker, this::receive, clock);
        gateway.start();
        Await.until("readiness", () -> gateway.connectionState() instanceof ConnectionState.Ready);
    }

    @AfterEach
    void end() {
        gateway.close();
        rest.close();
        discord.close();
    }

    @Test
    void a_loss_that_is_handled_after_the_resume_is_not_reported() {
        discord.cutSockets();
        next(resumes).finish();
        next(losses).finish();

        assertThat(gateway.connectionState())
                .isEqualTo(new ConnectionState.Ready("connected to the gateway, where it was left"));
    }

    @Test
    void a_resume_that_is_handled_after_the_next_loss_does_not_hide_it() {
        discord.cutSockets();
        next(losses).finish();
        var resume = next(resumes);
        discord.faults().outage(true);
        discord.cutSockets();
        next(losses).finish();
        resume.finish();

        assertThat(gateway.connectionState()).isEqualTo(new ConnectionState.Connecting("the connection was lost"));
    }

    private void receive(GenericEvent event) {
        switch (event) {
            case SessionDisconnectEvent _ -> hold(losses);
            case SessionResumeEvent _ -> hold(resumes);
            default -> {}
        }
    }

    private static void hold(Queue<Held> events) {
        var gate = new Semaphore(0);
        events.add(new Held(Thread.currentThread(), gate));
        gate.acquireUninterruptibly();
    }

    private static Held next(Queue<Held> events) {
        Await.until("an event of the session", () -> !events.isEmpty());
        return events.remove();
    }
}
