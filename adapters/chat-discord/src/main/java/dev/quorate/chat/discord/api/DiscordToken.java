package dev.quorate.chat.discord.api;

import java.util.regex.Pattern;

/// The bot's token. It must not get into a log, so `toString` hides it.
public record DiscordToken(String secret) {
    private static final Pattern TOKEN_FORMAT = Pattern.compile("[A-Za-z0-9._~:=+-]+");

    /// Throws if the text cannot be a token, because it goes into headers and URLs unescaped.
    public DiscordToken {
        if (!TOKEN_FORMAT.matcher(secret).matches()) {
            throw new IllegalArgumentException("the token of Discord is empty, or has a sign in it that none has");
        }
    }

    @Override
    public String toString() {
        return "[token]";
    }
}
