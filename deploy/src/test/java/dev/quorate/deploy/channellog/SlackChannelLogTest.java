package dev.quorate.deploy.channellog;

import org.junit.jupiter.api.Tag;

@Tag("slow")
final class SlackChannelLogTest extends ChannelLogContract {
    SlackChannelLogTest() {
        super("slack", SlackChannel::new);
    }
}
