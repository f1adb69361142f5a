package dev.quorate.chat.mattermost;

import java.util.List;
import java.util.Optional;

/// A post to send. `calls` are the ids of users to mention; their names can change, so they are looked up on sending.
/// `ack` is the command that a reaction to the post says.
record MattermostMessage(String markdown, List<String> calls, Optional<String> ack) {
    MattermostMessage(String markdown, List<String> calls) {
        this(markdown, calls, Optional.empty());
    }
}
