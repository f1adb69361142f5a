package dev.quorate.chat.mattermost;

import java.util.List;
import java.util.Optional;

/// A post to send. `calls` are the ids of users to mention; their names can change, so they are looked up on sending.
/// `ack` is the command that a reaction to the post says. `hasLink`: it has a link of the bot's own.
record MattermostMessage(String markdown, List<String> calls, Optional<String> ack, boolean hasLink) {}
