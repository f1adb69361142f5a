package dev.quorate.chat.slack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.chat.slack.api.SlackToken;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.FreePorts;
import dev.quorate.core.testing.WallClock;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Slack over HTTP, from a signed mention to its answer.
@Tag("slow")
final class HttpChatTest {
    private static final String SECRET = "8f742231b10e8888abcd99yyyzzz85a5";
    private static final String CHANNEL = "C024BE91L";

    @Test
    void a_mention_through_http_is_answered_to_the_asker_alone() throws Exception {
        var clock = new WallClock();
        var store = new MemoryAuditRecord().toStore();
        var listen = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.claim());
        try (var slack = FakeSlack.start(clock)) {
            slack.channel(CHANNEL, "U024BE7LH", "U024BE7LJ");
            var settings = new SlackSettings(
                    slack.apiUrl(),
                    new SlackToken(FakeSlack.BOT_TOKEN),
                    new SlackSettings.Mode.Http(listen, new SlackToken(SECRET)),
                    DirectNetwork.INSTANCE);
            try (var chat = new SlackChat(
                    settings,
                    new RemoteChat.Dependencies(
                            store,
                            _ -> List.of(),
                            _ -> new Url("http", "10.0.1.1", 2379),
                            clock,
                            Optional.empty(),
                            ChatDecorator.NONE))) {
                chat.start(
                        said -> {
                            store.outbox().put(Instant.now(), List.of(answer(said)));
                            chat.wakeSender();
                        },
                        SlackMenus.NONE);
                Await.until(
                        "ready",
                        () -> chat.connectionState()
                                .filter(ConnectionState.Ready.class::isInstance)
                                .isPresent());
                slack.deliverTo(URI.create("http://127.0.0.1:" + listen.getPort()), SECRET);
                slack.person("U024BE7LH").mentions(CHANNEL, "help");

                Await.until("an answer", () -> !slack.whispers(CHANNEL).isEmpty());
                slack.awaitAcknowledgements();
            }
            assertThat(slack.whispers(CHANNEL)).singleElement().satisfies(whisper -> {
                assertThat(whisper.get("user").getAsString()).isEqualTo("U024BE7LH");
                assertThat(whisper.get("text").getAsString()).contains("heard help");
            });
            assertThat(slack.transcript(CHANNEL)).doesNotContain("heard help");
            assertThat(slack.violations()).isEmpty();
        }
    }

    private static Outgoing answer(IncomingMessage said) {
        return new Outgoing(said.place(), new Notice.Answered("heard " + said.text(), Notice.Audience.ASKER));
    }
}
