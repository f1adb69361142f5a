package dev.quorate.chat.slack.inbound;

import com.google.gson.JsonObject;
import com.slack.api.Slack;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.MessageHandler;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// Builds the inbound connections from Slack.
///
/// - `slack`: the SDK, with the address of the Web API in its configuration
/// - `changed`: receives the member id of an account that Slack reports as changed
/// - `isAbsent`: whether the bot is missing from a channel; returns within two seconds
public record SlackListener(
        Slack slack,
        String botToken,
        MessageHandler handler,
        MessageIndex messageIndex,
        ModalForms modals,
        ClickReplies replies,
        Consumer<String> changed,
        Predicate<String> isAbsent,
        Clock clock,
        BiConsumer<BotIdentity, JsonObject> surfaces) {
    public Transport bySocket(String appToken, Network network) {
        var api = new InboundApi(slack, botToken, Optional.of(appToken));
        return new SocketTransport(network, api, intakes(api), clock);
    }

    /// Throws if the signing secret is missing or too short to be Slack's.
    public Transport byHttp(InetSocketAddress listen, String signingSecret) {
        return byHttp(listen, new Signature(signingSecret, clock));
    }

    HttpTransport byHttp(InetSocketAddress listen, Signature signature) {
        var api = new InboundApi(slack, botToken, Optional.empty());
        return new HttpTransport(listen, signature, api, intakes(api), clock);
    }

    Function<BotIdentity, Intake> intakes(FormOpener formOpener) {
        return self -> new Intake(
                slack,
                new RequestRouter(
                        self,
                        handler,
                        new Messages(
                                self,
                                messageIndex,
                                handler,
                                new Outsiders(replies, clock, new Deduplicator()),
                                changed),
                        new Clicks(self, messageIndex, handler, modals, formOpener, replies, clock, new Deduplicator()),
                        isAbsent),
                payload -> surfaces.accept(self, payload));
    }
}
