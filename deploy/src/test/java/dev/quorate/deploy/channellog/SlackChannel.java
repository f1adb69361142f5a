package dev.quorate.deploy.channellog;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.quorate.chat.slack.SlackChat;
import dev.quorate.chat.slack.SlackSettings;
import dev.quorate.chat.slack.api.SlackToken;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.fake.VisibleText;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.Clock;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.deploy.chatfaults.FailingFront;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

final class SlackChannel implements ChatRoom {
    private static final String CHANNEL = "C0OPS0001";

    private final FakeSlack slack;
    private final FailingFront front;

    SlackChannel(Clock clock) throws IOException, InterruptedException {
        slack = FakeSlack.start(clock);
        front = new FailingFront(slack.apiUrl(), 200, "{\"ok\":false,\"error\":\"file_uploads_disabled\"}");
        slack.channel(CHANNEL, PEOPLE.stream().map(this::idOf).toArray(String[]::new));
        PEOPLE.forEach(person -> slack.person(idOf(person)));
    }

    @Override
    public FailingFront front() {
        return front;
    }

    @Override
    public String name() {
        return "slack:" + CHANNEL;
    }

    @Override
    public String idOf(String person) {
        return "U0" + person.toUpperCase(Locale.ROOT);
    }

    @Override
    public RemoteChat<?> connect(Engine engine, RemoteChat.Dependencies bot) {
        Await.until("the end of the last bot's socket", () -> slack.openSockets() == 0);
        var mode = new SlackSettings.Mode.Socket(new SlackToken(FakeSlack.APP_TOKEN));
        var settings = new SlackSettings(
                front.before(slack.apiUrl()), new SlackToken(FakeSlack.BOT_TOKEN), mode, DirectNetwork.INSTANCE);
        var chat = new SlackChat(settings, bot);
        engine.connect(List.of(chat));
        engine.recover();
        chat.start(engine, SlackMenus.NONE);
        Await.until("a socket", () -> slack.openSockets() > 0);
        return chat;
    }

    @Override
    public void mention(String person, String words) {
        slack.person(idOf(person)).mentions(CHANNEL, words);
    }

    @Override
    public List<Post> read() {
        var all = slack.messages(CHANNEL);
        return all.stream()
                .filter(message ->
                        !isReply(message) || textOf(message, "reply_broadcast").equals("true"))
                .map(message -> toPost(message, repliesTo(message, all)))
                .toList();
    }

    private List<Post> repliesTo(JsonObject root, List<JsonObject> all) {
        return all.stream()
                .filter(message ->
                        isReply(message) && textOf(message, "thread_ts").equals(textOf(root, "ts")))
                .map(message -> toPost(message, List.of()))
                .toList();
    }

    private static boolean isReply(JsonObject message) {
        return message.has("thread_ts") && !textOf(message, "thread_ts").equals(textOf(message, "ts"));
    }

    private Post toPost(JsonObject message, List<Post> thread) {
        var buttons = childrenOf(message, "blocks")
                .filter(block -> textOf(block, "type").equals("actions"))
                .flatMap(block -> childrenOf(block, "elements"))
                .filter(button -> !button.has("url"))
                .map(button -> textOf(button.getAsJsonObject("text"), "text"));
        var files = childrenOf(message, "files")
                .collect(Collectors.toMap(
                        file -> textOf(file, "name"),
                        file -> new String(slack.file(textOf(file, "id")), StandardCharsets.UTF_8)));
        return new Post(message.has("bot_id"), nameMentions(VisibleText.of(message)), buttons.toList(), files, thread);
    }

    private static Stream<JsonObject> childrenOf(JsonObject parent, String name) {
        return parent.has(name)
                ? parent.getAsJsonArray(name).asList().stream().map(JsonElement::getAsJsonObject)
                : Stream.empty();
    }

    private static String textOf(JsonObject parent, String name) {
        return parent.has(name) ? parent.get(name).getAsString() : "";
    }

    @Override
    public List<String> violations() {
        return slack.violations();
    }

    @Override
    public void close() {
        front.close();
        slack.close();
    }
}
