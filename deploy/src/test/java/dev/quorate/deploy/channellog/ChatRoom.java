package dev.quorate.deploy.channellog;

import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.engine.Engine;
import dev.quorate.deploy.chatfaults.FailingFront;
import java.util.List;

/// One channel of a fake chat service. The bot's calls pass a [FailingFront], whose error is the service's refusal of
/// a file.
interface ChatRoom extends AutoCloseable {
    List<String> PEOPLE = List.of("alice", "bob", "carol");

    FailingFront front();

    /// Returns the room as the configuration names it.
    String name();

    String idOf(String person);

    /// Connects the real adapter to the engine, recovers the engine, and starts the adapter.
    RemoteChat<?> connect(Engine engine, RemoteChat.Dependencies bot);

    /// Posts a top-level message that mentions the bot.
    void mention(String person, String words);

    /// Returns the top-level messages as they are now, oldest first.
    List<Post> read();

    List<String> violations();

    /// Replaces each `<@ID>` with `@name`.
    default String nameMentions(String text) {
        var named = text;
        for (var person : PEOPLE) {
            named = named.replace("<@" + idOf(person) + ">", "@" + person);
        }
        return named;
    }

    @Override
    void close();
}
