package dev.quorate.deploy.channellog;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.chat.mattermost.MattermostChat;
import dev.quorate.chat.mattermost.MattermostSettings;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.testing.ChatMarkup;
import dev.quorate.deploy.chatfaults.FailingFront;
import dev.quorate.deploy.mattermost.FakeMattermost;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;

final class MattermostChannel implements ChatRoom {
    private static final String CHANNEL = "ops";

    private final FakeMattermost server = new FakeMattermost();
    private final MattermostSettings direct = server.settings(FakeMattermost.TOKEN);
    private final FailingFront front = new FailingFront(
            direct.url(), 403, "{\"id\":\"api.file.attachments.disabled.app_error\",\"status_code\":403}");

    MattermostChannel() throws IOException, InterruptedException {}

    @Override
    public FailingFront front() {
        return front;
    }

    @Override
    public String name() {
        return "mattermost:" + FakeMattermost.id(CHANNEL);
    }

    @Override
    public String idOf(String person) {
        return FakeMattermost.id(person);
    }

    @Override
    public RemoteChat<?> connect(Engine engine, RemoteChat.Dependencies bot) {
        var chat = new MattermostChat(
                new MattermostSettings(
                        front.before(direct.url()), direct.socketUrl(), direct.token(), direct.network()),
                bot);
        engine.connect(List.of(chat));
        engine.recover();
        chat.start(engine);
        return chat;
    }

    @Override
    public void mention(String person, String words) {
        server.says(person, CHANNEL, "", "@quorate " + words);
    }

    @Override
    public List<Post> read() {
        return read("", server.posts());
    }

    private List<Post> read(String root, List<? extends JsonNode> all) {
        return all.stream()
                .filter(post -> post.path("root_id").asText().equals(root))
                .map(post -> toPost(post, read(post.path("id").asText(), all)))
                .toList();
    }

    /// The hint at the reaction stands for a button.
    private Post toPost(JsonNode post, List<Post> thread) {
        var text = ChatMarkup.toPlainText(post.path("message").asText());
        var files = post.path("file_ids")
                .valueStream()
                .map(id -> Integer.parseInt(id.asText().replaceAll("\\D", "")) - 1)
                .collect(Collectors.toMap(server::fileName, server.files::get));
        var buttons = text.lines().filter(line -> line.matches("Reply with .*|To say ack, click .*"));
        return new Post(post.path("user_id").asText().equals(idOf("quorate")), text, buttons.toList(), files, thread);
    }

    @Override
    public List<String> violations() {
        return server.violations();
    }

    @Override
    public void close() {
        front.close();
        server.close();
    }
}
