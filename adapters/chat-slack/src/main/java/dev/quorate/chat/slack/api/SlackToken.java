package dev.quorate.chat.slack.api;

/// A Slack secret. It must not get into a log, so `toString` hides it.
public record SlackToken(String secret) {
    public SlackToken {
        if (secret.isBlank()) {
            throw new IllegalArgumentException("a token of Slack is empty");
        }
    }

    @Override
    public String toString() {
        return "[token]";
    }
}
