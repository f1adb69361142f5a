package dev.quorate.core.delivery;

import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.delivery.chat.Result;
import dev.quorate.core.layout.MessageLayout;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.run.Place;
import java.util.Optional;

/// Sends a secret link to one person. It is tried once, because a retry would have to store it.
record SecretLinkSender<M>(ChatClient<M> client, ChatRenderer<M> rendering, ChatDialect dialect) {

    private static final String RETRY_HINT = "Say `page` again in a minute.";

    /// Returns what is left to tell at the place.
    Optional<Notice> send(Place place, String words, MessageLayout.Link link) {
        var origin = dialect.originOf(place).orElseThrow();
        var message = rendering.renderText(words, link);
        return switch (client.sendSecret(place.channel(), origin.user(), origin.cardIn(), message)) {
            case Result.Done<ChatClient.SecretDelivery>(var where) ->
                switch (where) {
                    case IN_THE_CHANNEL -> Optional.empty();
                    case IN_A_DIRECT_MESSAGE ->
                        Optional.of(
                                new Notice.Answered("I sent you the link in a direct message.", Notice.Audience.ASKER));
                };
            case Result.Refused<ChatClient.SecretDelivery> no ->
                failureNotice(
                        "refused a private message to you (" + no.error() + ").",
                        "Allow direct messages from me, then say `page` again.");
            case Result.Later<ChatClient.SecretDelivery> _ -> failureNotice("limits my messages.", RETRY_HINT);
            case Result.Unreached<ChatClient.SecretDelivery> _, Result.Unknown<ChatClient.SecretDelivery> _ ->
                failureNotice("did not answer.", RETRY_HINT);
        };
    }

    private Optional<Notice> failureNotice(String why, String instead) {
        return Optional.of(new Notice.Refused(
                new Refusal(
                        RefusalCode.BOT_UNAVAILABLE,
                        "I could not give you the link.",
                        dialect.name() + " " + why,
                        instead),
                Notice.Audience.ASKER));
    }
}
