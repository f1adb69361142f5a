package dev.quorate.chat.slack.inbound;

import dev.quorate.chat.slack.api.SlackLocation;

/// Replies to clicks that are not commands for the engine. Both methods return immediately.
public interface ClickReplies {
    /// Shows the whole plan to everybody in the thread.
    void showPlan(String digest, SlackLocation location);

    /// Sends a text that only this person sees.
    void replyPrivately(SlackLocation location, String text);
}
