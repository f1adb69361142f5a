package dev.quorate.chat.discord.inbound;

import java.util.Optional;

/// Advice for gateway rejections that waiting cannot fix. Source: the close event codes of the gateway,
/// discord-api-docs, topics/opcodes-and-status-codes.
final class GatewayAdvice {
    static final String BAD_TOKEN_ADVICE = "Discord rejects the bot's token. Reset it on the page Bot of the app in the"
            + " developer portal, put the new one into token-file and start again.";

    private GatewayAdvice() {}

    /// Returns the advice for a close code, or empty if the problem may be temporary.
    static Optional<String> forCloseCode(int closeCode) {
        return switch (closeCode) {
            case 4004 -> Optional.of(BAD_TOKEN_ADVICE);
            case 4010, 4011 ->
                Optional.of("The bot is in more guilds than one connection may serve. Remove it from those that are"
                        + " not under chats.discord.guilds and start again.");
            case 4012, 4013, 4014 ->
                Optional.of("Discord refuses the gateway's version or intents (" + closeCode + "), of which none is"
                        + " privileged. This build of Quorate is too old for Discord: upgrade Quorate.");
            default -> Optional.empty();
        };
    }
}
