package dev.quorate.chat.discord.api;

import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.run.Place;
import java.util.Optional;
import java.util.regex.Pattern;

/// A Place in Discord's terms: where something was said, and by whom. Only this class reads and writes the thread of
/// such a Place, `top:1310000000000000001:80351110224678912`.
///
/// - `channel`: never a thread; for a thread, its parent channel
/// - `at`: the id of the message (TOP, DIRECT), of the thread (THREAD), or of the interaction (COMMAND)
public record DiscordLocation(String channel, Kind kind, String at, String user) {
    /// The name of Discord in places and accounts.
    public static final String CHAT_NAME = "discord";

    private static final String ROOM_PREFIX = CHAT_NAME + ":";
    private static final Pattern ID = Pattern.compile("[0-9]{1,20}");

    /// How the input reached the bot.
    public enum Kind {
        /// A message at the top level of the channel.
        TOP("top"),
        /// A message in a thread, or a click on a message that has or may have a thread.
        THREAD("in"),
        /// A slash command, which leaves no message.
        COMMAND("cmd"),
        /// A direct message to the bot.
        DIRECT("dm");

        private final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    /// Throws if an id is not in Discord's format. Nothing else may get into a Place.
    public DiscordLocation {
        if (!isId(channel) || !isId(at) || !isId(user)) {
            throw new IllegalArgumentException("not a location in Discord");
        }
    }

    public static DiscordLocation atTopLevel(String channel, String message, String user) {
        return new DiscordLocation(channel, Kind.TOP, message, user);
    }

    public static DiscordLocation inThread(String channel, String thread, String user) {
        return new DiscordLocation(channel, Kind.THREAD, thread, user);
    }

    public static DiscordLocation ofCommand(String channel, String interaction, String user) {
        return new DiscordLocation(channel, Kind.COMMAND, interaction, user);
    }

    public static DiscordLocation inDirectMessage(String channel, String message, String user) {
        return new DiscordLocation(channel, Kind.DIRECT, message, user);
    }

    /// Parses a place. Empty if it belongs to another chat or was not written by this class.
    public static Optional<DiscordLocation> of(Place place) {
        var parts = place.thread().split(":", -1);
        var channel = channelOf(place);
        if (channel.isEmpty() || parts.length != 3 || !isId(parts[1]) || !isId(parts[2])) {
            return Optional.empty();
        }
        for (var kind : Kind.values()) {
            if (kind.word.equals(parts[0])) {
                return Optional.of(new DiscordLocation(channel.get(), kind, parts[1], parts[2]));
            }
        }
        return Optional.empty();
    }

    /// Returns the channel of a Discord room and ignores the thread. Only the room counts for the approver check.
    public static Optional<String> channelOf(Place place) {
        return Optional.of(place.room())
                .filter(room -> room.startsWith(ROOM_PREFIX))
                .map(room -> room.substring(ROOM_PREFIX.length()))
                .filter(DiscordLocation::isId);
    }

    public Place toPlace() {
        return new Place(ROOM_PREFIX + channel, kind.word + ":" + at + ":" + user);
    }

    /// Returns the thread, if the input came from one.
    public Optional<String> thread() {
        return kind == Kind.THREAD ? Optional.of(at) : Optional.empty();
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

    /// Checks whether this is a conversation between the bot and one person.
    public boolean isDirect() {
        return kind == Kind.DIRECT;
    }

    /// Whether this is an id of Discord's, a number of up to 64 bits as text.
    public static boolean isId(String text) {
        return ID.matcher(text).matches();
    }
}
