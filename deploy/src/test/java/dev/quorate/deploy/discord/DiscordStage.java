package dev.quorate.deploy.discord;

import dev.quorate.chat.discord.DiscordChat;
import dev.quorate.chat.discord.DiscordSettings;
import dev.quorate.chat.discord.api.DiscordToken;
import dev.quorate.chat.discord.api.MessageRef;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.discord.fake.Interaction;
import dev.quorate.chat.discord.fake.Person;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryAuditRecord;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.SettableClock;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.forgery.HeldCluster;
import dev.quorate.deploy.forgery.ThreadPicture;
import dev.quorate.runbooks.stage.TestBot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The bot as it is served, on Discord, with a cluster in memory that lost a member. The engine and the cluster have a
/// clock that is turned by hand, Discord has the real one.
final class DiscordStage implements AutoCloseable {
    static final String OPS = "1100000000000000001";
    static final String ALICE = "1000000000000000001";
    static final String BOB = "1000000000000000002";
    static final String NOBODY = "1000000000000000009";

    private final SettableClock clock = new SettableClock(Instant.now());
    private final Store store = new MemoryAuditRecord().toStore();
    private final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod"), 3, clock);
    private final HeldCluster held = new HeldCluster(cluster);
    private final FakeDiscord discord;
    private final Engine engine;
    private final DiscordChat chat;

    private DiscordStage(FakeDiscord discord, UnaryOperator<MessageHandler> decorator) {
        this.discord = discord;
        discord.channel(OPS);
        List.of(ALICE, BOB, NOBODY).forEach(discord::person);
        cluster.wipeMemberData(2);
        engine = TestBot.builder(clock, store)
                .cluster(cluster.inventory(List.of("discord:" + OPS)), held)
                .people(roster())
                .build();
        chat = new DiscordChat(
                new DiscordSettings(
                        discord.apiUrl(),
                        Optional.of(discord.gatewayUrl()),
                        new DiscordToken(FakeDiscord.TOKEN),
                        Set.of(FakeDiscord.GUILD),
                        DirectNetwork.INSTANCE),
                new DiscordChat.SlashCommands(engine.listCommands(), engine::suggestValues),
                new RemoteChat.Dependencies(
                        store,
                        _ -> List.of(BOB),
                        engine::chooseEndpoint,
                        new WallClock(),
                        Optional.empty(),
                        ChatDecorator.NONE));
        engine.connect(List.of(chat));
        engine.recover();
        chat.start(decorator.apply(engine));
        Await.until(
                "the gateway",
                () -> chat.connectionState()
                        .filter(ConnectionState.Ready.class::isInstance)
                        .isPresent());
        Await.until("the commands", () -> !discord.commands(FakeDiscord.GUILD).isEmpty());
    }

    static DiscordStage opened() throws InterruptedException {
        return opened(UnaryOperator.identity());
    }

    /// `decorator` puts another handler in the engine's place.
    static DiscordStage opened(UnaryOperator<MessageHandler> decorator) throws InterruptedException {
        return new DiscordStage(FakeDiscord.start(new WallClock()), decorator);
    }

    private static MemoryPeople roster() {
        var oncall = Set.of("etcd-oncall");
        return new MemoryPeople(Map.of(
                Account.ofId("discord", ALICE), new dev.quorate.core.approval.Person("alice", oncall),
                Account.ofId("discord", BOB), new dev.quorate.core.approval.Person("bob", oncall)));
    }

    FakeDiscord discord() {
        return discord;
    }

    Person person(String id) {
        return discord.person(id);
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    /// Waits until the only plan's card is posted in the channel, and returns its message id.
    String card() {
        Await.until("the card", () -> posted().isPresent());
        return posted().orElseThrow();
    }

    private Optional<String> posted() {
        return run().flatMap(run -> store.outbox().metadata("discord", "card/" + run))
                .map(key ->
                        MessageRef.parse(key.substring(key.indexOf(' ') + 1)).id());
    }

    Optional<RunId> run() {
        return store.auditRecord().runs().stream().findFirst();
    }

    String digest() {
        return progress().request().digest().hex();
    }

    RunProgress progress() {
        return RunProgress.of(store.auditRecord().entries(run().orElseThrow()));
    }

    List<RunEvent> events() {
        return store.auditRecord().entries(run().orElseThrow()).stream()
                .map(entry -> entry.event())
                .toList();
    }

    /// Waits until the run is in this state and all its notices are delivered.
    void awaitTold(RunState state) {
        Await.until("the state " + state, () -> progress().state() == state);
        Await.until(
                "everything told", () -> store.outbox().pending("discord", 0, 1).isEmpty());
    }

    /// Approves by the given act, and lets the run take its time.
    void runsSlowly(Runnable approval) {
        held.hold();
        approval.run();
        held.replaceSlowly(clock::advance, () -> ThreadPicture.awaitLines(store, "discord"));
    }

    Interaction presses(String person, String button) {
        return person(person).clicks(OPS, card(), button + ":" + digest());
    }

    @Override
    public void close() {
        chat.close();
        engine.close();
        discord.close();
    }
}
