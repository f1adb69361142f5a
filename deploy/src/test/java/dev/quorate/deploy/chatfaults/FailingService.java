package dev.quorate.deploy.chatfaults;

import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.deploy.forgery.ForgeryStage;
import java.util.List;
/// A fake chat service behind a [FailingFront], with one room, as its people use it.

interface FailingService extends AutoCloseable {
    List<String> PEOPLE = List.of("alice", "bob", "carol");

    FailingFront front();

    /// Returns the room as the configuration names it.
    String room();

    String idOf(String person);

    /// Connects the real adapter to the stage, and starts it.
    RemoteChat<?> start(ForgeryStage stage, RemoteChat.Dependencies bot);

    void mention(String person, String words);

    /// Clicks Approve, and submits the form. Returns false if a failed call keeps the form from opening.
    boolean clickApprove(String person, String card, String digest);

    /// Returns every message in the room and its threads, private ones too.
    String transcript();

    /// Returns how a mention of this person looks in the transcript.
    default String mentionOf(String person) {
        return "<@" + idOf(person) + ">";
    }

    @Override
    void close();
}
