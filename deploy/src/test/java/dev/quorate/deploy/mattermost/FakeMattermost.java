package dev.quorate.deploy.mattermost;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.chat.mattermost.MattermostSettings;
import dev.quorate.contract.FlushingServer;
import dev.quorate.core.testing.ChatMarkup;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.EditOracle;
import dev.quorate.core.testing.ViolationLog;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.java_websocket.WebSocket;
import org.java_websocket.handshake.ClientHandshake;

/// The part of Mattermost's API v4 that the bot uses, with its refusals. It shares no code with the product.
public final class FakeMattermost extends FlushingServer implements AutoCloseable {
    public static final String TOKEN = "k7w3u5oxa3f1xnbmzg4hs8qe9c";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern LINK = Pattern.compile(
            "\\[[^]]*]\\(([^)]+)\\)|((?:(?:https?|ftp|tel|mailto):|www\\d{0,3}\\.|[\\w.-]+\\.\\p{L}{2,4}/)\\S+)");
    private static final String BOT = id("quorate");

    final Map<String, ObjectNode> users = new ConcurrentHashMap<>();
    final ObjectNode channel = JSON.createObjectNode();
    public final List<String> files = new CopyOnWriteArrayList<>();
    /// The number of posts that are stored but answered with a proxy's 502.
    final AtomicInteger answersToLose = new AtomicInteger();
    final AtomicInteger postsToLimit = new AtomicInteger();

    private final List<ObjectNode> posts = new CopyOnWriteArrayList<>();
    private final ViolationLog violationLog = new ViolationLog();
    private final EditOracle editOracle = new EditOracle(violationLog);
    private final Map<String, String> botTexts = new HashMap<>();
    private final List<String> fileNames = new ArrayList<>();
    private final List<ObjectNode> reactions = new ArrayList<>();
    private final List<String> events = new ArrayList<>();
    private final Set<WebSocket> sockets = new HashSet<>();
    private final HttpServer http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    private Consumer<String> tap = _ -> {};

    private record Answer(int status, JsonNode body) {}

    public FakeMattermost() throws IOException, InterruptedException {
        for (var name : List.of("quorate", "alice", "bob", "carol")) {
            users.put(
                    id(name),
                    JSON.createObjectNode()
                            .put("id", id(name))
                            .put("username", name)
                            .put("delete_at", 0)
                            .put("roles", "system_user"));
        }
        http.createContext("/api/v4/", this::handle);
        http.start();
        listen();
    }

    public static String id(String name) {
        return name + "x".repeat(26 - name.length());
    }

    public MattermostSettings settings(String token) {
        return new MattermostSettings(
                "http://127.0.0.1:" + http.getAddress().getPort() + "/",
                Optional.of("ws://127.0.0.1:" + getPort()),
                token,
                DirectNetwork.INSTANCE);
    }

    /// Passes on the URL and the body of each request from now on.
    public synchronized void tap(Consumer<String> listener) {
        tap = listener;
    }

    public synchronized void says(String person, String room, String root, String text, String... props) {
        var post = JSON.createObjectNode()
                .put("channel_id", id(room))
                .put("root_id", root)
                .put("message", text);
        for (var prop : props) {
            post.withObjectProperty("props").put(prop, "true");
        }
        keep(post, id(person));
    }

    /// Clicks on the reaction that the bot has put below its newest post with one.
    public synchronized void clicksReaction(String person) {
        react(reactions.getLast().deepCopy().put("user_id", id(person)));
    }

    /// Reacts to the newest post, whoever wrote it.
    synchronized void reacts(String person, String emoji) {
        react(JSON.createObjectNode()
                .put("user_id", id(person))
                .put("post_id", posts.getLast().path("id").asText())
                .put("emoji_name", emoji));
    }

    private ObjectNode react(ObjectNode reaction) {
        reaction.put("create_at", System.currentTimeMillis());
        send("reaction_added", JSON.createObjectNode().put("reaction", reaction.toString()));
        return reaction;
    }

    public synchronized List<String> told() {
        return posts.stream()
                .filter(post -> post.path("user_id").asText().equals(BOT))
                .map(post -> post.path("message").asText())
                .toList();
    }

    /// Returns the rules that the bot broke. A good test leaves this empty.
    public List<String> violations() {
        return violationLog.lines();
    }

    /// A copy of everybody's posts, oldest first.
    public synchronized List<ObjectNode> posts() {
        return posts.stream().map(ObjectNode::deepCopy).toList();
    }

    /// Returns the name of an uploaded file. Its content is in `files`, at the same index.
    public synchronized String fileName(int index) {
        return fileNames.get(index);
    }

    /// The targets of the links in the bot's posts that the web client lets people click. It shows none under
    /// `unsafe_links`, and none in code.
    synchronized List<String> clickableLinks() {
        return posts.stream()
                .filter(post -> post.path("user_id").asText().equals(BOT))
                .filter(post -> !post.at("/props/unsafe_links").asText().equals("true"))
                .flatMap(post -> LINK.matcher(
                                post.path("message").asText().replaceAll("(?s)```.*?```|\\\\\\p{Punct}|`[^`]+`", " "))
                        .results())
                .map(link -> link.group(link.group(1) == null ? 2 : 1))
                .toList();
    }

    /// The threads with a post of the bot that has these words.
    synchronized List<String> threadsWith(String words) {
        return posts.stream()
                .filter(post -> post.path("user_id").asText().equals(BOT))
                .filter(post -> post.path("message").asText().contains(words))
                .map(post -> post.path("root_id").asText())
                .toList();
    }

    /// The channels with a post that has these words. The bot's direct channel with bob is `tobob`.
    synchronized List<String> channelsWith(String words) {
        return posts.stream()
                .filter(post -> post.toString().contains(words))
                .map(post -> post.path("channel_id").asText())
                .toList();
    }

    /// Changes a post's text, as its author can, and anybody with the permission `edit_others_posts`.
    synchronized ObjectNode edit(String id, String text) {
        var post = post(id).orElseThrow();
        if (!post.path("message").asText().equals(text)) {
            post.put("message", text)
                    .put(
                            "edit_at",
                            Math.max(
                                    System.currentTimeMillis(),
                                    post.path("edit_at").asLong() + 1));
        }
        return post;
    }

    /// The bot may undo what somebody else made of its post, so the edit is compared with its own last text.
    private ObjectNode editAsBot(String id, String text) {
        var before = Objects.requireNonNullElse(botTexts.put(id, text), "");
        editOracle.check(id, ChatMarkup.toPlainText(before), ChatMarkup.toPlainText(text));
        return edit(id, text);
    }

    synchronized void delete(String id) {
        posts.removeIf(post -> post.path("id").asText().equals(id)
                || post.path("root_id").asText().equals(id));
    }

    public synchronized boolean isConnected() {
        return !sockets.isEmpty();
    }

    void cutSockets() {
        synchronized (this) {
            sockets.clear();
        }
        getConnections().forEach(socket -> socket.closeConnection(1006, ""));
    }

    private ObjectNode keep(ObjectNode post, String user) {
        posts.add(post.put("id", id("p" + events.size()))
                .put("user_id", user)
                .put("type", "")
                .put("create_at", System.currentTimeMillis()));
        send("posted", JSON.createObjectNode().put("channel_type", "O").put("post", post.toString()));
        return post;
    }

    private void send(String event, JsonNode data) {
        events.add(JSON.createObjectNode()
                .put("event", event)
                .put("seq", events.size())
                .set("data", data)
                .toString());
        sockets.stream().filter(WebSocket::isOpen).forEach(socket -> socket.send(events.getLast()));
    }

    private synchronized void handle(HttpExchange call) throws IOException {
        try (call) {
            var body = new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            tap.accept(call.getRequestURI() + "\n" + body);
            var answer = ("Bearer " + TOKEN).equals(call.getRequestHeaders().getFirst("Authorization"))
                    ? answer(call, body)
                    : no(401, "api.context.session_expired.app_error");
            call.getResponseHeaders().add("X-Ratelimit-Reset", "1");
            call.sendResponseHeaders(answer.status(), 0);
            call.getResponseBody().write(JSON.writeValueAsBytes(answer.body()));
        }
    }

    private Answer answer(HttpExchange call, String body) throws IOException {
        var path = call.getRequestURI().getPath().substring("/api/v4/".length()).replaceFirst("/me$", "/" + BOT);
        var id = path.replaceFirst(".*(\\w{26}).*", "$1");
        var query = String.valueOf(call.getRequestURI().getQuery());
        return switch (call.getRequestMethod() + " " + path.replaceAll("\\w{26}", "ID")) {
            case "GET users/ID" ->
                users.containsKey(id) ? new Answer(200, users.get(id)) : no(404, "app.user.missing_account.const");
            case "GET channels/ID/members/ID" ->
                users.containsKey(id)
                        ? new Answer(200, JSON.valueToTree(Map.of("channel_id", path.split("/", -1)[1], "user_id", id)))
                        : no(404, "app.channel.get_member.missing.app_error");
            case "GET channels/ID" -> new Answer(200, channel.deepCopy().put("id", id));
            case "GET channels/ID/posts" -> page(id, query);
            case "GET posts/ID" -> found(post(id));
            case "POST channels/direct" -> {
                var pair = JSON.readTree(body);
                yield pair.size() == 2
                                && pair.get(0).asText().equals(BOT)
                                && users.containsKey(pair.get(1).asText())
                        ? new Answer(
                                201,
                                JSON.createObjectNode()
                                        .put(
                                                "id",
                                                id("to" + pair.get(1).asText().replaceFirst("x+$", ""))))
                        : no(400, "api.context.invalid_body_param.app_error");
            }
            case "POST posts" -> create((ObjectNode) JSON.readTree(body));
            case "POST reactions" -> {
                var reaction = (ObjectNode) JSON.readTree(body);
                if (!reaction.path("user_id").asText().equals(BOT)
                        || post(reaction.path("post_id").asText()).isEmpty()) {
                    yield no(403, "api.reaction.save_reaction.user_id.app_error");
                }
                reactions.add(reaction);
                yield new Answer(200, react(reaction));
            }
            case "PUT posts/ID/patch" ->
                post(id).isEmpty()
                        ? no(403, "api.context.permissions.app_error")
                        : new Answer(
                                200,
                                editAsBot(
                                        id, JSON.readTree(body).path("message").asText()));
            case "POST files" -> {
                if (!query.matches("channel_id=\\w{26}&filename=.+")
                        || !call.getRequestHeaders().containsKey("Content-Length")) {
                    yield no(400, "api.context.invalid_url_param.app_error");
                }
                files.add(body);
                fileNames.add(query.replaceFirst(".*&filename=", ""));
                yield new Answer(
                        201, JSON.valueToTree(Map.of("file_infos", List.of(Map.of("id", id("f" + files.size()))))));
            }
            default -> no(404, "api.context.404.app_error");
        };
    }

    private Answer create(ObjectNode post) {
        if (postsToLimit.getAndDecrement() > 0) {
            return new Answer(429, JSON.valueToTree("limit exceeded"));
        }
        if (post.path("message").asText().length() > 16_383) {
            return no(400, "model.post.is_valid.message_length.app_error");
        }
        var root = post.path("root_id").asText();
        if (!root.isEmpty()
                && post(root)
                        .filter(first -> first.path("root_id").asText().isEmpty())
                        .isEmpty()) {
            return no(400, "api.post.create_post.root_id.app_error");
        }
        post.path("file_ids")
                .forEach(file -> post.withObjectProperty("metadata")
                        .withArrayProperty("files")
                        .addObject()
                        .set("id", file));
        var kept = keep(post, BOT);
        botTexts.put(kept.path("id").asText(), kept.path("message").asText());
        return answersToLose.getAndDecrement() > 0 ? no(502, "") : new Answer(201, kept);
    }

    private Answer page(String room, String query) {
        var list = JSON.createObjectNode();
        posts.reversed().stream()
                .filter(post -> post.path("channel_id").asText().equals(room))
                .skip(200 * Long.parseLong(query.replace("per_page=200&page=", "")))
                .limit(200)
                .forEach(post -> {
                    list.withArrayProperty("order").add(post.path("id"));
                    list.withObjectProperty("posts").set(post.path("id").asText(), post);
                });
        return new Answer(200, list);
    }

    private Optional<ObjectNode> post(String id) {
        return posts.stream()
                .filter(post -> post.path("id").asText().equals(id))
                .findFirst();
    }

    private static Answer found(Optional<ObjectNode> thing) {
        return thing.map(it -> new Answer(200, it)).orElse(no(404, "app.get.app_error"));
    }

    private static Answer no(int status, String error) {
        return new Answer(status, JSON.createObjectNode().put("id", error).put("status_code", status));
    }

    @Override
    public synchronized void onOpen(WebSocket socket, ClientHandshake handshake) {
        var asked = handshake.getResourceDescriptor().split("\\?connection_id=" + id("c") + "&sequence_number=", -1);
        if (!asked[0].equals("/api/v4/websocket")
                || !handshake.getFieldValue("Authorization").equals("Bearer " + TOKEN)) {
            socket.close();
            return;
        }
        sockets.add(socket);
        if (asked.length == 1) {
            send("hello", JSON.createObjectNode().put("connection_id", id("c")));
        } else {
            events.stream().skip(Long.parseLong(asked[1])).forEach(socket::send);
        }
    }

    @Override
    public void onClose(WebSocket socket, int code, String reason, boolean remote) {}

    @Override
    public void onMessage(WebSocket socket, String message) {}

    @Override
    public void onError(WebSocket socket, Exception error) {}

    @Override
    public void close() {
        http.stop(0);
        try {
            stop(1000, "");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
