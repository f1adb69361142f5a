package dev.quorate.deploy.channellog;

import org.junit.jupiter.api.Tag;

@Tag("slow")
final class MattermostChannelLogTest extends ChannelLogContract {
    MattermostChannelLogTest() {
        super("mattermost", _ -> new MattermostChannel());
    }
}
