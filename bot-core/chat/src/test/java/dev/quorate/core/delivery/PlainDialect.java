package dev.quorate.core.delivery;

import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatLimits;
import dev.quorate.core.delivery.chat.ChatLimits.Rate;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// A chat whose places say what they are: `chat:C1` with the thread `top 17.1 alice` or `in 17.1 alice`.
record PlainDialect(boolean letsOthersEdit, boolean keepsTombstones) implements ChatDialect {
    /// The id of a message whose edits have a limit of their own.
    static final String OLD = "old";

    PlainDialect() {
        this(false, false);
    }

    static Place top(String channel, String message, String user) {
        return new Place("chat:" + channel, "top " + message + " " + user);
    }

    static Place thread(String channel, String root, String user) {
        return new Place("chat:" + channel, "in " + root + " " + user);
    }

    @Override
    public String chat() {
        return "chat";
    }

    @Override
    public String name() {
        return "Chat";
    }

    @Override
    public ChatLimits limits() {
        return new ChatLimits(
                new Rate(Duration.ofMillis(1_112), 2),
                new Rate(Duration.ofSeconds(2), 5),
                new Rate(Duration.ofSeconds(2), 5),
                new Rate(Duration.ofSeconds(1), 10),
                1L << 20,
                600);
    }

    @Override
    public Optional<CommandOrigin> originOf(Place place) {
        var part = place.thread().split(" ", -1);
        if (part.length != 3) {
            return Optional.empty();
        }
        var root = Optional.of(part[1]);
        return Optional.of(new CommandOrigin(part[2], root, part[0].equals("in") ? root : Optional.empty()));
    }

    @Override
    public boolean isOldMessage(String message, Instant now) {
        return message.equals(OLD);
    }
}
