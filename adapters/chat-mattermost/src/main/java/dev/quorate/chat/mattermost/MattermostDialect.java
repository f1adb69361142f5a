package dev.quorate.chat.mattermost;

import dev.quorate.core.delivery.chat.ChatDialect;
import dev.quorate.core.delivery.chat.ChatLimits;
import dev.quorate.core.run.Place;
import java.time.Duration;
import java.util.Optional;

/// Mattermost's limits and conventions. The thread of a place is `USER POST ROOT`; a top-level post is its own root.
final class MattermostDialect implements ChatDialect {
    static final String CHAT_NAME = "mattermost";
    /// A server that limits calls allows 10 a second by default. Files may have 50 MB on old servers.
    private static final ChatLimits.Rate RATE = new ChatLimits.Rate(Duration.ofMillis(700), 5);

    static Place toPlace(String channel, String user, String post, String root) {
        return new Place(CHAT_NAME + ":" + channel, user + " " + post + " " + (root.isEmpty() ? post : root));
    }

    @Override
    public String chat() {
        return CHAT_NAME;
    }

    @Override
    public String name() {
        return "Mattermost";
    }

    @Override
    public ChatLimits limits() {
        return new ChatLimits(RATE, RATE, RATE, RATE, 48L << 20, 2_400);
    }

    @Override
    public Optional<CommandOrigin> originOf(Place place) {
        var parts = place.thread().split(" ", -1);
        if (!place.chat().equals(CHAT_NAME) || parts.length != 3) {
            return Optional.empty();
        }
        var root = Optional.of(parts[2]);
        return Optional.of(new CommandOrigin(parts[0], root, root.filter(id -> !id.equals(parts[1]))));
    }

    /// Whoever has the permission `edit_others_posts` can.
    @Override
    public boolean letsOthersEdit() {
        return true;
    }
}
