package dev.quorate.deploy.channellog;

import dev.quorate.core.approval.ApprovalDecision;
import dev.quorate.core.approval.Person;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.incident.Incident;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.ForwardingHosts;
import dev.quorate.core.port.HostPort;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.watch.WatchSettings;
import dev.quorate.deploy.chatfaults.FailingFront;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The real engine with its watch, on a simulated cluster and in one real chat adapter. Time passes only when the test
/// says so, and the chat catches up after each round of the watch.
final class ChannelNight implements AutoCloseable {
    private static final ClusterName NAME = new ClusterName("prod");
    private static final Set<String> ON_CALL = Set.of("etcd-oncall");

    /// Longer than the pause between two calls that any chat asks for.
    private static final Duration CHAT_PAUSE = Duration.ofSeconds(2);

    /// The bot has caught up once its outbox is empty and it has let so many pauses pass without a call.
    private static final int QUIET_PAUSES = 3;

    /// Opens a channel in a fake service that has this clock.
    interface Chat {
        ChatRoom open(Clock clock) throws IOException, InterruptedException;
    }

    final SettableClock clock;
    final SimulatedCluster cluster;
    final ChatTraffic traffic = new ChatTraffic();

    private final Store store = new MemoryAuditRecord().toStore();
    private final ChatTime chatTime;
    private final ChatRoom room;
    private final String chatName;
    private Engine engine;
    private RemoteChat<?> chat;
    private boolean isChatAway;

    ChannelNight(Chat service, Instant start) throws IOException, InterruptedException {
        clock = new SettableClock(start);
        cluster = new SimulatedCluster(NAME, 3, clock);
        chatTime = new ChatTime(clock);
        room = service.open(chatTime.forService());
        chatName = new Place(room.name(), "").chat();
        engine = buildEngine();
        chat = connect();
        passes(Duration.ofMinutes(1));
    }

    private Engine buildEngine() {
        var people = ChatRoom.PEOPLE.stream()
                .collect(Collectors.toMap(
                        name -> People.Account.ofId(chatName, room.idOf(name)), name -> new Person(name, ON_CALL)));
        var ports = new TestCluster(cluster.inventory(List.of(room.name())), cluster, new TalkativeHosts(cluster));
        return TestBot.builder(clock, store)
                .clusters(List.of(ports))
                .people(new MemoryPeople(people))
                .watch(WatchSettings.of(Map.of(NAME, ON_CALL), true, WatchSettings.DEFAULT_INTERVAL))
                .withoutRateLimit()
                .build();
    }

    private RemoteChat<?> connect() {
        var connected = room.connect(
                engine,
                new RemoteChat.Dependencies(
                        store,
                        request -> ChatRoom.PEOPLE.stream()
                                .filter(name -> !name.equals(request.asker()))
                                .map(room::idOf)
                                .toList(),
                        engine::chooseEndpoint,
                        chatTime.forAdapter(),
                        Optional.empty(),
                        traffic));
        Await.until(
                "the connection",
                () -> connected.connectionState().isPresent()
                        && connected.receiveFailure().isEmpty());
        return connected;
    }

    void restarts() {
        chat.close();
        engine.close();
        clock.advance(Duration.ofSeconds(30));
        engine = buildEngine();
        chat = connect();
    }

    void passes(Duration time) throws InterruptedException {
        for (var left = time; left.isPositive(); left = left.minus(WatchSettings.DEFAULT_INTERVAL)) {
            clock.advance(WatchSettings.DEFAULT_INTERVAL);
            engine.runPeriodicTasks();
            engine.watch().runOneRound();
            if (isChatAway) {
                chat.wakeSender();
                Await.until("the end of a failing call", () -> !traffic.isCalling());
            } else if (!isOutboxEmpty()) {
                catchUp();
            }
        }
    }

    void seconds(int count) throws InterruptedException {
        passes(Duration.ofSeconds(count));
    }

    /// Every call of the bot ends with a closed connection.
    void chatGoesAway() {
        isChatAway = true;
        room.front().fail(".*", FailingFront.Fault.CLOSED_CONNECTION, Integer.MAX_VALUE);
    }

    void chatReturns() {
        Await.until("a failed call", () -> room.front().failures.get() > 0 && !traffic.isCalling());
        room.front().fail(".*", FailingFront.Fault.CLOSED_CONNECTION, 0);
        isChatAway = false;
        catchUp();
    }

    void chatRefusesUploads() {
        room.front().fail("POST files.*|.* file", FailingFront.Fault.UNKNOWN_ERROR, Integer.MAX_VALUE);
    }

    void acknowledges(String person) {
        room.mention(person, "ack");
        await("the ack", () -> incident().isAcknowledged());
        catchUp();
    }

    /// Returns once the card is shown.
    void asks(String person, String words) {
        var before = runs().size();
        room.mention(person, words);
        await("a plan", () -> runs().size() > before);
        catchUp();
    }

    void approves(String person) {
        var before = run().votes().size();
        var command = ApprovalDecision.approveCommand(run().request(), run().votes());
        room.mention(person, command.replace("because ...", "because I have read it"));
        await("the vote of " + person, () -> run().votes().size() > before);
    }

    /// Sends a command such as `deny` for the newest plan. `more` follows the plan's id.
    void orders(String person, String command, String more) {
        room.mention(person, (command + " " + run().digest().brief() + " " + more).strip());
    }

    void awaitRun(RunState state) {
        await("a run that is " + state, () -> run().state() == state);
    }

    /// Lets the chat's time pass until the condition holds. It stands still during a call, which takes real time.
    void await(String what, Callable<Boolean> condition) {
        Await.until(what, () -> {
            if (!traffic.isCalling()) {
                chatTime.skip(CHAT_PAUSE);
                chat.wakeSender();
            }
            return condition.call();
        });
    }

    void catchUp() {
        var calls = new AtomicInteger(traffic.calls());
        var quiet = new AtomicInteger();
        await("an empty outbox", () -> {
            var now = traffic.calls();
            var isQuiet = calls.getAndSet(now) == now && !traffic.isCalling() && isOutboxEmpty();
            return quiet.updateAndGet(pauses -> isQuiet ? pauses + 1 : 0) > QUIET_PAUSES;
        });
    }

    private boolean isOutboxEmpty() {
        return store.outbox().pending(chatName, 0, 1).isEmpty();
    }

    Channel channel() {
        return new Channel(room.read());
    }

    List<String> violations() {
        return room.violations();
    }

    /// The oldest first.
    List<Incident> incidents() {
        return store.incidents().all().reversed().stream()
                .map(id -> new Incident(store.incidents().entries(id)))
                .toList();
    }

    Incident incident() {
        return incidents().getLast();
    }

    /// The record of each run, the oldest first.
    List<List<RunEntry>> runs() {
        return store.auditRecord().runs().reversed().stream()
                .map(store.auditRecord()::entries)
                .toList();
    }

    RunProgress run() {
        return RunProgress.of(runs().getLast());
    }

    /// The channel, the text files in it, and the record of the incidents.
    String transcript() {
        var channel = channel();
        var files = channel.files().entrySet().stream()
                .filter(file -> file.getKey().endsWith(".md"))
                .map(file -> "=== " + file.getKey() + "\n" + file.getValue());
        var events = incidents().stream()
                .flatMap(incident -> incident.entries().stream())
                .map(entry -> entry.at() + " " + Post.flatten(entry.event().toString()));
        return Stream.of(channel.posts().stream().map(Post::transcript), files, Stream.of("=== The record"), events)
                .flatMap(Function.identity())
                .collect(Collectors.joining("\n", "", "\n"));
    }

    @Override
    public void close() {
        traffic.releaseUploads();
        chat.close();
        engine.close();
        room.close();
    }

    /// Like a real etcd, a member goes on logging after it is ready. So its last lines are not those that matter.
    private record TalkativeHosts(HostPort hosts) implements ForwardingHosts {
        private static final List<String> CHATTER = List.of(
                "established a TCP streaming connection with peer 84520a66ae161036 (stream MsgApp v2 writer)",
                "established a TCP streaming connection with peer 910054c0ee2bca8d (stream Message writer)",
                "established a TCP streaming connection with peer 84520a66ae161036 (stream MsgApp v2 reader)",
                "established a TCP streaming connection with peer 910054c0ee2bca8d (stream Message reader)",
                "b4440afdc37948ba initialized peer connection; fast-forwarding 8 ticks (election ticks 10)");

        @Override
        public JournalTail followJournal(Address host, String unit, Consumer<String> reader) {
            return hosts.followJournal(host, unit, line -> {
                reader.accept(line);
                if (line.contains(RunReview.READY)) {
                    CHATTER.forEach(reader);
                }
            });
        }
    }
}
