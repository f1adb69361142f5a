package dev.quorate.chat.slack.inbound;

import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.core.port.Clock;
import java.time.Duration;

/// Tells a user why a mention was ignored: the account is from another workspace, or the channel is shared. Does not
/// reply every time, because people of other organizations could keep the bot busy that way.
record ExternalMentionRejecter(ClickReplies replies, Clock clock, Deduplicator deduplicator) {
    private static final Duration REPLY_INTERVAL = Duration.ofMinutes(15);
    private static final String FOREIGN_USER_REPLY =
            "I did nothing. This Slack account belongs to another workspace. Let a full"
                    + " member of this workspace ask.";
    private static final String SHARED_CHANNEL_REPLY =
            "I did nothing. This channel is shared with another organization, or about to"
                    + " be. Ask in a channel of this workspace alone, which my configuration names under `rooms`.";

    void reject(SlackLocation location, boolean isInternalUser) {
        var now = clock.now().getEpochSecond() / REPLY_INTERVAL.toSeconds();
        if (deduplicator.recordIfNew(location.channel() + " " + location.user() + " " + now)) {
            replies.replyPrivately(location, isInternalUser ? SHARED_CHANNEL_REPLY : FOREIGN_USER_REPLY);
        }
    }
}
