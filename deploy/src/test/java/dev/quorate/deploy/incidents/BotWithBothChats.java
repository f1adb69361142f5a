package dev.quorate.deploy.incidents;

import dev.quorate.chat.discord.DiscordChat;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.chat.slack.SlackChat;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.RunProgress;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.WallClock;
import dev.quorate.runbooks.stage.TestBot;
import dev.quorate.runbooks.stage.TestCluster;
import dev.quorate.store.SqliteAuditRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/// A whole bot in real time: record on disk, both chats, a cluster in memory for each incident. The acts of all runs
/// wait until they are let go together.
final class BotWithBothChats implements AutoCloseable {
    private final Clock clock = new WallClock();
    private final CountDownLatch gate = new CountDownLatch(1);
    private final FakeSlack slack;
    private final FakeDiscord discord;
    private final SqliteAuditRecord journal;
    private final Store store;
    private final List<BusyCluster> clusters;
    private final Engine engine;
    private final SlackChat slackChat;
    private final DiscordChat discordChat;

    BotWithBothChats(List<Incident> incidents, Path record, Duration act) throws InterruptedException {
        slack = FakeSlack.start(new WallClock());
        slack.forgetsWhatIsAcknowledged();
        discord = FakeDiscord.start(new WallClock());
        fill(incidents);
        journal = SqliteAuditRecord.open(record);
        store = journal.store();
        clusters = incidents.stream()
                .map(incident -> new BusyCluster(
                        incident,
                        new SimulatedCluster(new ClusterName(incident.name()), 3, clock),
                        clock,
                        gate,
                        act,
                        new AtomicInteger()))
                .toList();
        engine = TestBot.builder(clock, store)
                .clusters(clusters.stream().map(BotWithBothChats::watched).toList())
                .people(Engineer.roster())
                .build();
        slackChat = new SlackChat(
                new dev.quorate.chat.slack.SlackSettings(
                        slack.apiUrl(),
                        new dev.quorate.chat.slack.api.SlackToken(FakeSlack.BOT_TOKEN),
                        new dev.quorate.chat.slack.SlackSettings.Mode.Socket(
                                new dev.quorate.chat.slack.api.SlackToken(FakeSlack.APP_TOKEN)),
                        DirectNetwork.INSTANCE),
                new RemoteChat.Dependencies(
                        store, _ -> List.of(), engine::chooseEndpoint, clock, Optional.empty(), ChatDecorator.NONE));
        discordChat = new DiscordChat(
                new dev.quorate.chat.discord.DiscordSettings(
                        discord.apiUrl(),
                        Optional.of(discord.gatewayUrl()),
                        new dev.quorate.chat.discord.api.DiscordToken(FakeDiscord.TOKEN),
                        Set.of(FakeDiscord.GUILD),
                        DirectNetwork.INSTANCE),
                new DiscordChat.SlashCommands(engine.listCommands(), engine::suggestValues),
                new RemoteChat.Dependencies(
                        store, _ -> List.of(), engine::chooseEndpoint, clock, Optional.empty(), ChatDecorator.NONE));
        start();
    }

    private static TestCluster watched(BusyCluster cluster) {
        return new TestCluster(cluster.cluster().inventory(cluster.incident().rooms()), cluster, cluster);
    }

    private void fill(List<Incident> incidents) {
        var all = new ArrayList<>(Incident.everybody());
        all.add(Engineer.FLOODER);
        all.forEach(one -> {
            slack.person(one.slack());
            discord.person(one.discord());
        });
        var members = all.stream().map(Engineer::slack).toArray(String[]::new);
        incidents.forEach(incident -> {
            slack.channel(incident.slackRoom(), members);
            discord.channel(incident.discordRoom());
        });
    }

    private void start() {
        engine.connect(List.of(slackChat, discordChat));
        engine.recover();
        slackChat.start(engine, SlackMenus.of(engine));
        discordChat.start(engine);
        Await.until("a socket", () -> slack.openSockets() > 0);
        Await.until(
                "the gateway",
                () -> discordChat
                        .connectionState()
                        .filter(ConnectionState.Ready.class::isInstance)
                        .isPresent());
        Await.until("the commands", () -> !discord.commands(FakeDiscord.GUILD).isEmpty());
    }

    /// Makes all clusters lose a member at the same moment.
    void fail() {
        clusters.forEach(cluster -> cluster.cluster().wipeMemberData(2));
    }

    void letGo() {
        gate.countDown();
    }

    FakeSlack slack() {
        return slack;
    }

    FakeDiscord discord() {
        return discord;
    }

    int linesSaid() {
        return clusters.stream().mapToInt(cluster -> cluster.said().get()).sum();
    }

    List<RunProgress> runs() {
        return journal.runs().stream()
                .map(run -> RunProgress.of(journal.entries(run)))
                .toList();
    }

    /// Returns the metadata that this chat's sender keeps under the key, without the leading channel.
    Optional<String> metadata(String chat, String key) {
        return store.outbox().metadata(chat, key).map(posted -> posted.substring(posted.indexOf(' ') + 1));
    }

    boolean showsWhole(RunProgress run, boolean atSlack) {
        return atSlack ? slackChat.showsWholePlan(run.run()) : discordChat.showsWholePlan(run.run());
    }

    boolean isAllTold() {
        return store.outbox().pending("slack", 0, 1).isEmpty()
                && store.outbox().pending("discord", 0, 1).isEmpty();
    }

    @Override
    public void close() {
        slackChat.close();
        discordChat.close();
        engine.close();
        journal.close();
        slack.close();
        discord.close();
    }
}
