package dev.quorate.chat.discord.inbound;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.discord.DiscordChat;
import dev.quorate.chat.discord.DiscordSettings;
import dev.quorate.chat.discord.api.DiscordToken;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.LongDeadlines;
import dev.quorate.core.testing.WallClock;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Discord waits three seconds for an acknowledgment, and the store may take longer.
@Tag("slow")
final class SlowStoreTest {
    private static final String ROOM = "1100000000000000001";

    private FakeDiscord discord;

    @BeforeEach
    void start() throws InterruptedException {
        discord = FakeDiscord.start(new WallClock());
        discord.channel(ROOM);
    }

    @AfterEach
    void stop() {
        discord.close();
    }

    @Test
    void a_command_is_acknowledged_while_the_store_is_still_busy_with_it() {
        var busy = new Semaphore(0);
        var settings = new DiscordSettings(
                discord.apiUrl(),
                Optional.of(discord.gatewayUrl()),
                new DiscordToken(FakeDiscord.TOKEN),
                Set.of(FakeDiscord.GUILD),
                DirectNetwork.INSTANCE);
        var commands = new DiscordChat.SlashCommands(Listener.grammar().listCommandForms(), new Listener());
        var dependencies = new RemoteChat.Dependencies(
                new MemoryAuditRecord().toStore(),
                _ -> List.of(),
                _ -> new Url("http", "10.0.1.1", 2379),
                new WallClock(),
                Optional.empty(),
                ChatDecorator.NONE);
        try (var chat = new DiscordChat(settings, commands, dependencies)) {
            chat.start(_ -> busy.acquireUninterruptibly());
            Await.until("readiness", () -> chat.receiveFailure().isEmpty());
            Await.until(
                    "the commands", () -> !discord.commands(FakeDiscord.GUILD).isEmpty());
            LongDeadlines.except(() -> {
                var command = discord.person("1000000000000000001").commands(ROOM, "quorate health");

                Await.until("the command at the store", busy::hasQueuedThreads);
                return command.awaitAnswer();
            });
            assertThat(discord.violations()).isEmpty();
        } finally {
            busy.release();
        }
    }
}
