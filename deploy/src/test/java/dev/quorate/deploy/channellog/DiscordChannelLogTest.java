package dev.quorate.deploy.channellog;

import org.junit.jupiter.api.Tag;

@Tag("slow")
final class DiscordChannelLogTest extends ChannelLogContract {
    DiscordChannelLogTest() {
        super("discord", DiscordChannel::new);
    }
}
