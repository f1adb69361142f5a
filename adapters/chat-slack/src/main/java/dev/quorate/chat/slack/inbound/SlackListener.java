package dev.quorate.chat.slack.inbound;

import com.google.gson.JsonObject;
import com.slack.api.Slack;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.MessageHandler;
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
    public SlackTransport socketTransport(String appToken, Network network) {
        var api = new InboundApi(slack, botToken, Optional.of(appToken));
        return new SocketTransport(network, api, bridgeFactory(api), clock, SocketTransport.PING_INTERVAL);
    }

    /// Throws if the signing secret is missing or too short to be Slack's.
    public SlackTransport httpTransport(InetSocketAddress listen, String signingSecret) {
        return httpTransport(listen, new SignatureVerifier(signingSecret, clock));
    }

    HttpTransport httpTransport(InetSocketAddress listen, SignatureVerifier signature) {
        var api = new InboundApi(slack, botToken, Optional.empty());
        return new HttpTransport(listen, signature, api, bridgeFactory(api), clock);
    }

    Function<BotIdentity, BoltBridge> bridgeFactory(FormOpener formOpener) {
        return self -> {
            var outsiders = new ExternalMentionRejecter(replies, clock, new Deduplicator());
            var events = new SlackEventHandler(self, messageIndex, handler, outsiders, changed);
            var clicks = new SlackClickHandler(
                    self, messageIndex, handler, modals, formOpener, replies, clock, new Deduplicator());
            var router = new RequestRouter(self, handler, events, clicks, isAbsent);
            return new BoltBridge(slack, router, payload -> surfaces.accept(self, payload));
        };
    }
}
