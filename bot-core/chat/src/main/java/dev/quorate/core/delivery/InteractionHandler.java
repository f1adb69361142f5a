package dev.quorate.core.delivery;

import dev.quorate.core.delivery.chat.ChatClient;
import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatRenderer;
import dev.quorate.core.port.NetworkDeadline;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles clicks, commands and forms, which a chat delivers once and wants acknowledged within three seconds. It does
/// not wait for a slow store. If the store fails, it notifies the user directly, without the outbox.
///
/// A typed message is passed on directly. Its answer belongs where it was typed, and not with an earlier click.
public record InteractionHandler<M>(
        MessageHandler handler, ChatClient<M> client, ChatRenderer<M> rendering, ChatDialect dialect)
        implements MessageHandler {
    public static final String STORE_FAILED_REPLY =
            "I could not save your command, because my database failed. Ask `status` to see whether it took effect."
                    + " If not, say it again.";
    private static final Logger LOG = LoggerFactory.getLogger(InteractionHandler.class);
    static final Duration HANDLER_TIMEOUT = Duration.ofSeconds(1);

    @Override
    public void handle(IncomingMessage incoming) {
        if (!incoming.isInteraction()) {
            client.forgetInteraction(
                    incoming.place().channel(), incoming.account().id());
            handler.handle(incoming);
            return;
        }
        try {
            var timeout = NetworkDeadline.of(HANDLER_TIMEOUT);
            var keeping = Thread.ofVirtual().name("keeping").start(() -> handleBlocking(incoming));
            keeping.join(timeout);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Waits for the store as long as it takes.
    public void handleBlocking(IncomingMessage incoming) {
        try {
            handler.handle(incoming);
        } catch (RuntimeException e) {
            LOG.error("what {} said could not be saved", incoming.account(), e);
            client.postEphemeral(
                    incoming.place().channel(),
                    incoming.account().id(),
                    dialect.originOf(incoming.place()).flatMap(ChatDialect.CommandOrigin::cardIn),
                    rendering.renderText(STORE_FAILED_REPLY));
        }
    }
}
