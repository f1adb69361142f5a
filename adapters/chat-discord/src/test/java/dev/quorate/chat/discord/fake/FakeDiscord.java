package dev.quorate.chat.discord.fake;

import static com.github.tomakehurst.wiremock.client.WireMock.aResponse;
import static com.github.tomakehurst.wiremock.client.WireMock.any;
import static com.github.tomakehurst.wiremock.client.WireMock.anyUrl;
import static com.github.tomakehurst.wiremock.core.WireMockConfiguration.wireMockConfig;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.tomakehurst.wiremock.WireMockServer;
import dev.quorate.core.port.Clock;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.EditOracle;
import dev.quorate.core.testing.ViolationLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Discord on loopback, strict: what its documentation limits or forbids is refused where Discord refuses it,
/// and noted in `violations` in any case. Its REST API is at `apiUrl`, its gateway at `gatewayUrl`.
///
/// The clock gives the messages their ids and measures the pace of the calls and the life of tokens; the three
/// seconds for an answer, which are about sockets and people, run in real time.
public final class FakeDiscord implements AutoCloseable {
    public static final String GUILD = World.GUILD;
    /// The role that Discord makes for the bot, which has the bot's name.
    public static final String BOT_ROLE = Guild.BOT_ROLE;
    public static final String BOT_USER = World.BOT_USER;
    public static final String APPLICATION = World.APP;
    public static final String TOKEN = RestApi.TOKEN;

    private final ViolationLog violationLog = new ViolationLog();
    private final EditOracle editOracle = new EditOracle(violationLog);
    private final Faults faults = new Faults();
    private final List<Ring> rings = new ArrayList<>();
    private final World world;
    private final Identifies identifies;
    private final FakeInteractions interactions;
    private final FakeGateway gateway;
    private final Deliveries deliveries;
    private final FakeMessages messages;
    private final Threads threads;
    private final RateLimits rateLimits;
    private final RestApi api;
    private final WireMockServer http;

    private FakeDiscord(Clock clock) {
        world = new World(clock);
        identifies = new Identifies(clock, violationLog);
        interactions = new FakeInteractions(violationLog, faults);
        gateway = new FakeGateway(violationLog, faults, identifies, this::greeting);
        deliveries = new Deliveries(faults, gateway::dispatch);
        messages = new FakeMessages(world, deliveries, editOracle);
        threads = new Threads(world, violationLog, deliveries, messages);
        rateLimits = new RateLimits(clock, violationLog);
        api = new RestApi(world, violationLog, faults, rateLimits, interactions, routes());
        http = new WireMockServer(wireMockConfig()
                .bindAddress("127.0.0.1")
                .dynamicPort()
                .disableRequestJournal()
                .containerThreads(30)
                .extensions(api));
    }

    private List<Route> routes() {
        var drafts = new Drafts(world, violationLog);
        var posting = new MessageRoutes(world, violationLog, messages, drafts, threads, rings);
        var answers = new Answers(messages, drafts, posting);
        return Routes.of(
                new LookupRoutes(world, identifies, gateway::address),
                posting,
                threads,
                new CommandRoutes(world, violationLog),
                new InteractionRoutes(interactions, violationLog, answers),
                new WebhookRoutes(world, interactions, violationLog, answers));
    }

    private List<Session.Event> greeting() {
        rateLimits.newClient();
        synchronized (world) {
            return GatewayPayloads.greeting(world);
        }
    }

    public static FakeDiscord start(Clock clock) throws InterruptedException {
        var discord = new FakeDiscord(clock);
        discord.gateway.listen();
        discord.http.start();
        discord.http.stubFor(any(anyUrl()).willReturn(aResponse().withStatus(200)));
        return discord;
    }

    /// Ends with a slash, as JDA's own does.
    public String apiUrl() {
        return "http://127.0.0.1:" + http.port() + "/api/v10/";
    }

    public String gatewayUrl() {
        return gateway.address();
    }

    /// Returns the rules that the bot broke. A good test leaves this empty.
    public List<String> violations() {
        return violationLog.lines();
    }

    /// Lets the bot replace all of this message, which otherwise is a violation.
    public void allowsAnyEditOf(String message) {
        editOracle.exempt(message);
    }

    /// Returns whom the bot's messages notified, in order.
    public List<Ring> rings() {
        synchronized (world) {
            return List.copyOf(rings);
        }
    }

    public Faults faults() {
        return faults;
    }

    /// The guild, its people and its channels, and how to change them.
    public Stage stage() {
        return new Stage(world, messages, deliveries, threads);
    }

    /// A member of the guild, without roles.
    public Person person(String id) {
        synchronized (world) {
            if (world.findUser(id).isEmpty()) {
                world.home().member(world.user(id, "user-" + id), false);
            }
            return new Person(id, world, messages, deliveries, interactions);
        }
    }

    /// A channel of the guild, with the bot in it.
    public void channel(String id) {
        stage().channel(id, GUILD);
    }

    /// Sets the number of calls per window for a route such as `POST channels/{channel}/messages`.
    public void limit(String route, int calls) {
        rateLimits.limit(route, calls);
    }

    /// How many connections have a session.
    public int connections() {
        return gateway.connected();
    }

    /// Returns how many session starts were attempted, accepted or not.
    public int identifies() {
        return identifies.count();
    }

    public int resumes() {
        return gateway.resumes();
    }

    /// Sets how many more sessions may start today.
    public void identifiesLeft(int left) {
        identifies.remaining(left);
    }

    /// Sets how many sessions may start within five seconds. Discord allows one.
    public void identifiesTogether(int most) {
        identifies.concurrency(most);
    }

    /// All connections break.
    public void cutSockets() {
        gateway.cut();
    }

    /// Discord asks for new connections in place of the old ones.
    public void reconnect() {
        gateway.reconnect();
    }

    /// Invalidates the sessions and tells the bot whether they can be resumed.
    public void invalidateSessions(boolean resumable) {
        gateway.invalidateAll(resumable);
    }

    /// Returns the number of events sent to the bot.
    public int told() {
        return deliveries.count();
    }

    /// Sends an earlier event again, given its index in `deliveries`.
    public void repeats(int index) {
        deliveries.repeat(index);
    }

    public void awaitAnswers() {
        Await.until("an answer to everything", () -> interactions.all().stream().allMatch(Interaction::isAnswered));
    }

    /// Passes on the URL and the body of each request from now on.
    public void tap(Consumer<String> listener) {
        http.addMockServiceRequestListener(
                (request, _) -> listener.accept(request.getUrl() + "\n" + request.getBodyAsString()));
    }

    /// How many requests the REST API had.
    public long calls() {
        return api.served();
    }

    /// Returns how many recent requests were refused with 401, 403 or 429.
    public int invalidRequests() {
        return rateLimits.invalidRequests();
    }

    /// Returns a guild's slash commands, or the global ones for the empty string.
    public List<ObjectNode> commands(String guild) {
        synchronized (world) {
            return world.commands().getOrDefault(guild, List.of()).stream()
                    .map(ObjectNode::deepCopy)
                    .toList();
        }
    }

    /// A copy of the messages of a channel or thread, oldest first.
    public List<ObjectNode> messages(String channel) {
        synchronized (world) {
            return world.room(channel).messages().values().stream()
                    .map(ObjectNode::deepCopy)
                    .toList();
        }
    }

    public Optional<ObjectNode> message(String channel, String id) {
        synchronized (world) {
            return Optional.ofNullable(world.room(channel).messages().get(id)).map(ObjectNode::deepCopy);
        }
    }

    /// Returns the text that users without embeds see. Some switch embeds off, and Discord hides them in some rooms.
    public static String readsWithoutEmbeds(JsonNode message) {
        return ComponentRules.read(message);
    }

    /// Returns a channel's ephemeral messages, each with its recipient as `seen_by`.
    public List<ObjectNode> whispers(String channel) {
        synchronized (world) {
            return world.room(channel).whispers().stream()
                    .map(ObjectNode::deepCopy)
                    .toList();
        }
    }

    /// The bodies with which the bot posted and edited in a channel, each with `call`, `message` and `body`.
    public List<ObjectNode> sent(String channel) {
        synchronized (world) {
            return world.room(channel).sent().stream().map(ObjectNode::deepCopy).toList();
        }
    }

    /// The thread that was made from a message; it has the message's id.
    public Optional<ObjectNode> thread(String message) {
        synchronized (world) {
            return world.findRoom(message)
                    .filter(Room::isThread)
                    .map(room -> room.info().deepCopy());
        }
    }

    /// The bytes of a file, by its id.
    public byte[] file(String id) {
        synchronized (world) {
            return world.files().get(id).clone();
        }
    }

    /// A channel with its threads, or one thread, as people read it.
    public String transcript(String channel) {
        synchronized (world) {
            return Transcript.of(world, world.room(channel));
        }
    }

    @Override
    public void close() {
        http.stop();
        interactions.close();
        try {
            gateway.stop(500);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
