package dev.quorate.chat.slack.api;

import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import java.util.Optional;
import java.util.regex.Pattern;

/// A Place in Slack's terms: where something was said, and by whom. Only this class reads and writes the thread of
/// such a Place, `top:1712345678.000100:U024BE7LH`.
///
/// - `at`: the ts of the message (TOP), the ts of the thread's root (THREAD), or the id of the command (COMMAND)
public record SlackLocation(String channel, Kind kind, String at, String user) {
    /// The name of Slack in places and accounts.
    public static final String CHAT_NAME = "slack";

    private static final String ROOM_PREFIX = CHAT_NAME + ":";
    private static final Pattern CHANNEL_ID = Pattern.compile("[CDG][A-Z0-9]{2,20}");
    private static final Pattern USER_ID = Pattern.compile("[UW][A-Z0-9]{2,20}");
    private static final Pattern MESSAGE_TS = Pattern.compile("[0-9]{1,12}\\.[0-9]{1,10}");
    private static final Pattern COMMAND_ID = Pattern.compile("[A-Za-z0-9._-]{1,100}");

    /// How the input reached the bot.
    public enum Kind {
        /// A message at the top level of the channel.
        TOP("top"),
        /// A message in a thread, or a click on one of the thread's messages.
        THREAD("in"),
        /// A slash command, which leaves no message.
        COMMAND("cmd");

        private final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    /// Throws if an id is not in Slack's format. Nothing else may get into a Place.
    public SlackLocation {
        if (!CHANNEL_ID.matcher(channel).matches()
                || !USER_ID.matcher(user).matches()
                || !(kind == Kind.COMMAND ? COMMAND_ID : MESSAGE_TS).matcher(at).matches()) {
            throw new IllegalArgumentException("not a location in Slack");
        }
    }

    /// Like the other factories, returns empty for ids in an unknown format, to which no reply can be sent.
    public static Optional<SlackLocation> atTopLevel(String channel, String ts, String user) {
        return tryCreate(channel, Kind.TOP, ts, user);
    }

    public static Optional<SlackLocation> inThread(String channel, String root, String user) {
        return tryCreate(channel, Kind.THREAD, root, user);
    }

    public static Optional<SlackLocation> ofCommand(String channel, String id, String user) {
        return tryCreate(channel, Kind.COMMAND, id, user);
    }

    /// Parses a place. Empty if it belongs to another chat or was not written by this class.
    public static Optional<SlackLocation> of(Place place) {
        var parts = place.thread().split(":", -1);
        if (!place.room().startsWith(ROOM_PREFIX) || parts.length != 3) {
            return Optional.empty();
        }
        for (var kind : Kind.values()) {
            if (kind.word.equals(parts[0])) {
                return tryCreate(place.room().substring(ROOM_PREFIX.length()), kind, parts[1], parts[2]);
            }
        }
        return Optional.empty();
    }

    /// Returns the channel of a Slack room and ignores the thread. Only the room counts for the approver check.
    public static Optional<String> channelOf(Place place) {
        return Optional.of(place.room())
                .filter(room -> room.startsWith(ROOM_PREFIX))
                .map(room -> room.substring(ROOM_PREFIX.length()))
                .filter(id -> CHANNEL_ID.matcher(id).matches());
    }

    public Place toPlace() {
        return new Place(ROOM_PREFIX + channel, kind.word + ":" + at + ":" + user);
    }

    /// Returns where to reply: the thread's root, or the message, which becomes one. Empty for a slash command.
    public Optional<String> threadRoot() {
        return kind == Kind.COMMAND ? Optional.empty() : Optional.of(at);
    }

    /// Returns what this user said here, for the engine. `delivery` is the same if the chat delivers it again.
    public IncomingMessage toIncoming(String text, IncomingMessage.Addressing addressing, String delivery) {
        return new IncomingMessage(
                People.Account.ofId(CHAT_NAME, user), toPlace(), text, addressing, Optional.of(delivery));
    }

    /// Like `toIncoming`, for a slash command or a click, which is always meant for the bot.
    public IncomingMessage toCommand(String text, String delivery) {
        return toIncoming(
                text, isDirect() ? IncomingMessage.Addressing.PRIVATE : IncomingMessage.Addressing.ADDRESSED, delivery);
    }

    /// Checks whether this is a conversation of one or two. A slash command can come from one that the bot is not in.
    public boolean isDirect() {
        return isDirect(channel);
    }

    static boolean isDirect(String channel) {
        return channel.startsWith("D");
    }

    private static Optional<SlackLocation> tryCreate(String channel, Kind kind, String at, String user) {
        try {
            return Optional.of(new SlackLocation(channel, kind, at, user));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
