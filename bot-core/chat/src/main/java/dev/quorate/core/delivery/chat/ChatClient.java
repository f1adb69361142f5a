package dev.quorate.core.delivery.chat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The calls that send something to a chat. Each makes one attempt, blocks until it is answered or times out, and
/// never throws for a failure of the chat or the network.
public interface ChatClient<M> {
    /// Posts a message and returns its id.
    Result<String> post(Post<M> post);

    /// Replaces a whole message and returns its id.
    Result<String> update(String channel, String id, M message);

    /// Shows a message to one person, or in public if the chat cannot. Chats do not store it, so the person may never
    /// see it.
    Result<Boolean> postEphemeral(String channel, String user, Optional<String> thread, M message);

    /// Makes later private messages to this person independent of their last click or slash command.
    default void forgetInteraction(String channel, String user) {}

    /// Shows a secret to one person. It never falls back to a public message.
    Result<SecretDelivery> sendSecret(String channel, String user, Optional<String> thread, M message);

    /// Where a secret was shown.
    enum SecretDelivery {
        IN_THE_CHANNEL,
        IN_A_DIRECT_MESSAGE
    }

    /// Uploads a file as a message of its own and returns the file's id.
    Result<String> upload(Upload file, FileBody body);

    /// Returns our messages that are not older than `since`, from the thread or the channel's top level.
    Result<List<OwnMessage>> listOwnMessages(String channel, Optional<String> thread, Instant since);

    /// Returns a URL that opens one of our messages; empty if the chat has none or does not answer.
    Optional<String> permalink(String channel, String id);

    /// Looks up one of our messages by its id. Returns false if it was deleted, or if somebody else has edited it.
    Result<Boolean> isIntact(String channel, String id);

    /// Like `isIntact`, for a message with a file. Returns false also if only the file was deleted.
    default Result<Boolean> isFileIntact(String channel, String id) {
        return isIntact(channel, id);
    }

    /// - `broadcast`: a thread reply that is also shown in the channel
    record Post<M>(String channel, Optional<String> thread, boolean broadcast, M message, MessageKey key) {}

    /// - `comment`: the text of the message with the file; only our own text, because chats parse markup in it
    /// - `altText`: describes a picture; empty for other files
    record Upload(
            String channel, Optional<String> thread, String fileName, String title, String altText, String comment) {}

    /// One of our messages as the chat has it; `fileTitles` are those of the files that it carries.
    record OwnMessage(String id, Optional<MessageKey> key, List<String> fileTitles) {
        public OwnMessage {
            fileTitles = List.copyOf(fileTitles);
        }
    }
}
