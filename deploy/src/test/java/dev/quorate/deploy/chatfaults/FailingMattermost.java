package dev.quorate.deploy.chatfaults;

import dev.quorate.chat.mattermost.MattermostChat;
import dev.quorate.chat.mattermost.MattermostSettings;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.testing.Await;
import dev.quorate.deploy.forgery.ForgeryStage;
import dev.quorate.deploy.mattermost.FakeMattermost;
import java.io.IOException;

final class FailingMattermost implements FailingService {
    private final FakeMattermost server = new FakeMattermost();
    private final MattermostSettings direct = server.settings(FakeMattermost.TOKEN);
    private final FailingFront front =
            new FailingFront(direct.url(), 400, "{\"id\":\"api.never_heard_of.app_error\",\"status_code\":400}");

    FailingMattermost() throws IOException, InterruptedException {}

    @Override
    public FailingFront front() {
        return front;
    }

    @Override
    public String room() {
        return "mattermost:" + FakeMattermost.id("ops");
    }

    @Override
    public String idOf(String person) {
        return FakeMattermost.id(person);
    }

    @Override
    public RemoteChat<?> start(ForgeryStage stage, RemoteChat.Dependencies bot) {
        var chat = new MattermostChat(
                new MattermostSettings(
                        front.before(direct.url()), direct.socketUrl(), direct.token(), direct.network()),
                bot);
        stage.connect(chat);
        chat.start(stage.engine());
        Await.until("a socket", server::isConnected);
        return chat;
    }

    @Override
    public void mention(String person, String words) {
        server.says(person, "ops", "", "@quorate " + words);
    }

    @Override
    public boolean clickApprove(String person, String card, String digest) {
        throw new AssertionError("Mattermost has no buttons");
    }

    @Override
    public String transcript() {
        return String.join("\n", server.told());
    }

    @Override
    public String mentionOf(String person) {
        return "@" + person;
    }

    @Override
    public void close() {
        front.close();
        server.close();
    }
}
