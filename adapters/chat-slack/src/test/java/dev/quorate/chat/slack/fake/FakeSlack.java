package dev.quorate.chat.slack.fake;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;

import com.github.tomakehurst.wiremock.WireMockServer;
import com.google.gson.JsonObject;
import dev.quorate.core.port.Clock;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.EditOracle;
import dev.quorate.core.testing.ViolationLog;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// A workspace of Slack on loopback, strict: what its documentation limits or forbids is refused where Slack
/// refuses it, and noted in `violations` in any case. Its Web API is at `apiUrl`, its sockets and upload
/// addresses are those that the Web API hands out.
///
/// The clock gives the messages their ts and measures the pace of the calls; acknowledgements and triggers,
/// which are about sockets and people, run in real time. Slack allows them three seconds. A busy machine can stand
/// still
/// for longer, so here they have the deadline of the tests.
public final class FakeSlack implements AutoCloseable {
    public static final String TEAM = Workspace.TEAM;
    public static final String BOT_USER = Workspace.BOT_USER;
    public static final String APP_TOKEN = FakeWebApi.APP_TOKEN;
    public static final String BOT_TOKEN = FakeWebApi.BOT_TOKEN;

    private final Clock clock;
    private final ViolationLog violationLog = new ViolationLog();
    private final EditOracle editOracle = new EditOracle(violationLog);
    private final Faults faults = new Faults();
    private final Workspace workspace;
    private final Deliveries deliveries;
    private final Sockets sockets;
    private final FakeWebApi api;
    private final WireMockServer http;
    private Optional<HttpPush> push = Optional.empty();

    private FakeSlack(Clock clock) {
        this.clock = clock;
        workspace = new Workspace(clock);
        deliveries = new Deliveries(violationLog, faults);
        sockets = new Sockets(deliveries, violationLog, faults);
        api = new FakeWebApi(workspace, violationLog, faults, new RateLimits(clock, violationLog), echo(), sockets);
        http = new WireMockServer(wireMockConfig()
                .bindAddress("127.0.0.1")
                .dynamicPort()
                .disableRequestJournal()
                .containerThreads(30)
                .extensions(api));
    }

    public static FakeSlack start(Clock clock) throws InterruptedException {
        var slack = new FakeSlack(clock);
        slack.sockets.listen();
        slack.http.start();
        slack.http.stubFor(any(anyUrl()).willReturn(aResponse().withStatus(200)));
        return slack;
    }

    /// Ends with a slash, as Slack's own does: METHOD follows.
    public String apiUrl() {
        return "http://127.0.0.1:" + http.port() + "/api/";
    }

    /// Returns the rules that the bot broke. A good test leaves this empty.
    public List<String> violations() {
        return violationLog.lines();
    }

    /// Lets the bot replace all of this message, which otherwise is a violation.
    public void allowsAnyEditOf(String message) {
        editOracle.exempt(message);
    }

    /// The addresses of sockets and uploads are handed out as `front` changes them.
    public void behind(UnaryOperator<String> front) {
        api.behind(front);
    }

    public Faults faults() {
        return faults;
    }

    /// Slack's time is up for everything that is sent and not acknowledged.
    public void timesOut() {
        deliveries.timeOut(Duration.ZERO);
    }

    /// A full member of the workspace.
    public Person person(String id) {
        return person(id, apiUrl());
    }

    /// Returns a person whose clicks have their response URLs on the host of `apiUrl`.
    public Person person(String id, String apiUrl) {
        synchronized (workspace) {
            if (workspace.findUser(id).isEmpty()) {
                workspace.user(id);
            }
            return new Person(id, workspace, deliveries, apiUrl.replace("/api/", "/actions/"));
        }
    }

    /// A channel with the bot and these people in it.
    public void channel(String id, String... members) {
        synchronized (workspace) {
            workspace.room(id).members().addAll(List.of(members));
        }
    }

    /// Changes what users.info says of somebody.
    public void changeUser(String id, Consumer<JsonObject> change) {
        synchronized (workspace) {
            change.accept(workspace.findUser(id).orElseThrow());
        }
    }

    /// Changes what conversations.info says of a room.
    public void changeRoom(String id, Consumer<JsonObject> change) {
        synchronized (workspace) {
            change.accept(workspace.findRoom(id).orElseThrow().info());
        }
    }

    public void scope(String name, boolean granted) {
        api.scope(name, granted);
    }

    /// From now on deliveries go to this address, signed, rather than through sockets.
    public void deliverTo(URI address, String signingSecret) {
        var way = new HttpPush(address, signingSecret, clock, deliveries);
        push.ifPresent(deliveries::closed);
        push = Optional.of(way);
        deliveries.open(way);
    }

    public static String signature(String secret, String stamp, String body) {
        return HttpPush.signature(secret, stamp, body);
    }

    public int openSockets() {
        return sockets.openSockets();
    }

    public int hellos() {
        return sockets.hellos();
    }

    public int pings() {
        return sockets.pings();
    }

    /// Adds a connection of the same app, which takes its share of the deliveries. Returns what closes it.
    public Runnable openForeignSocket() {
        return sockets.openForeign();
    }

    /// All sockets break.
    public void cutSockets() {
        sockets.cut();
    }

    /// Slack asks for new sockets in place of the old ones.
    public void refreshSockets() {
        sockets.refresh();
    }

    /// Sends an undocumented message through all sockets.
    public void saysOddly(String text) {
        sockets.say(text);
    }

    /// Drops acknowledged entries from `deliveries`, so that a flood does not fill the heap.
    public void forgetsWhatIsAcknowledged() {
        deliveries.forget();
    }

    /// Everything that was ever on its way to the bot.
    public List<Delivery> deliveries() {
        return deliveries.all();
    }

    /// Sends an earlier delivery again, in a new envelope.
    public Delivery repeats(Delivery told) {
        return deliveries.send(told.type(), told.payload());
    }

    public void awaitAcknowledgements() {
        Await.until(
                "an acknowledgement of everything",
                () -> deliveries.oldestUnacknowledged().isEmpty());
    }

    /// Passes on the URL and the body of each request from now on. A method's form is decoded.
    public void tap(Consumer<String> listener) {
        http.addMockServiceRequestListener((request, _) -> listener.accept(request.getUrl() + "\n"
                + (request.getUrl().startsWith("/api/")
                        ? URLDecoder.decode(request.getBodyAsString(), StandardCharsets.UTF_8)
                        : request.getBodyAsString())));
    }

    /// How many requests the Web API had.
    public long calls() {
        return api.served();
    }

    /// A copy of the messages of a channel, oldest first.
    public List<JsonObject> messages(String channel) {
        synchronized (workspace) {
            return workspace.findRoom(channel).orElseThrow().messages().values().stream()
                    .map(JsonObject::deepCopy)
                    .toList();
        }
    }

    public Optional<JsonObject> message(String channel, String ts) {
        synchronized (workspace) {
            return Optional.ofNullable(
                            workspace.findRoom(channel).orElseThrow().messages().get(ts))
                    .map(JsonObject::deepCopy);
        }
    }

    /// As long as it is on, Slack accepts files and shows them nowhere. They appear when it is off again.
    public void hidesFiles(boolean on) {
        synchronized (workspace) {
            workspace.hidesFiles(on);
        }
    }

    /// The channel has this message from before, as `messages` gave it.
    public void restore(String channel, JsonObject message) {
        synchronized (workspace) {
            workspace.findRoom(channel).orElseThrow().messages().put(Json.text(message, "ts"), message);
        }
    }

    /// Deletes a message, as an administrator or a retention rule would.
    public void delete(String channel, String ts) {
        synchronized (workspace) {
            workspace.findRoom(channel).orElseThrow().delete(ts);
        }
    }

    /// Deletes the files of a message. Slack keeps the message, and of each file only the id.
    public void deleteFiles(String channel, String ts) {
        synchronized (workspace) {
            workspace.findRoom(channel).orElseThrow().deleteFiles(ts);
        }
    }

    /// Returns a channel's ephemeral messages, with `user` and `text`.
    public List<JsonObject> whispers(String channel) {
        synchronized (workspace) {
            return workspace.findRoom(channel).orElseThrow().whispers().stream()
                    .map(JsonObject::deepCopy)
                    .toList();
        }
    }

    /// Every message, edit, whisper and file that the bot ever sent to a channel, as it was then.
    public List<String> sent(String channel) {
        synchronized (workspace) {
            return List.copyOf(workspace.findRoom(channel).orElseThrow().sent());
        }
    }

    /// The bytes of a file, by its id.
    public byte[] file(String id) {
        synchronized (workspace) {
            return workspace.uploads().get(id).bytes();
        }
    }

    /// The modal that was opened last.
    public Optional<JsonObject> lastView() {
        synchronized (workspace) {
            return workspace.views().entrySet().stream()
                    .max(Map.Entry.comparingByKey())
                    .map(entry -> entry.getValue().deepCopy());
        }
    }

    /// A channel as people read it.
    public String transcript(String channel) {
        synchronized (workspace) {
            return Transcript.of(List.copyOf(
                    workspace.findRoom(channel).orElseThrow().messages().values()));
        }
    }

    /// One message as people read it.
    public String reads(JsonObject message) {
        return Transcript.of(List.of(message));
    }

    /// Returns the ids of all channels, including direct conversations.
    public Set<String> rooms() {
        synchronized (workspace) {
            return workspace.rooms();
        }
    }

    /// A thread as people read it.
    public String transcript(String channel, String root) {
        synchronized (workspace) {
            return Transcript.of(workspace.findRoom(channel).orElseThrow().thread(root));
        }
    }

    private ChatMethods.Echo echo() {
        return new ChatMethods.Echo() {
            @Override
            public void posted(JsonObject message, String channel) {
                var event = message.deepCopy();
                event.addProperty("channel", channel);
                echoed(event);
            }

            @Override
            public void changed(JsonObject message, JsonObject before, String channel) {
                editOracle.check(Json.text(message, "ts"), VisibleText.of(before), VisibleText.of(message));
                echoed(Json.of(
                        "type",
                        "message",
                        "subtype",
                        "message_changed",
                        "channel",
                        channel,
                        "hidden",
                        true,
                        "ts",
                        workspace.nextTs(),
                        "message",
                        message.deepCopy(),
                        "previous_message",
                        before));
            }
        };
    }

    private void echoed(JsonObject event) {
        deliveries.send("events_api", Person.eventPayload(workspace, TEAM, event));
    }

    @Override
    public void close() {
        http.stop();
        deliveries.close();
        try {
            sockets.stop(500);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Makes the workspace part of this Enterprise Grid.
    public void joinsGrid(String enterprise) {
        workspace.enterprise = enterprise;
    }
}
