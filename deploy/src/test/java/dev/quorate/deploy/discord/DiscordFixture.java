package dev.quorate.deploy.discord;

import dev.quorate.chat.discord.DiscordChat;
import dev.quorate.chat.discord.DiscordSettings;
import dev.quorate.chat.discord.api.DiscordLocation;
import dev.quorate.chat.discord.api.DiscordToken;
import dev.quorate.chat.discord.api.MessageRef;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.run.Place;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.forgery.ChatFixture;
import dev.quorate.deploy.forgery.ForgeryStage;
import dev.quorate.deploy.forgery.OpenPlan;
import dev.quorate.deploy.forgery.Rooms;
import dev.quorate.deploy.forgery.SeenRefusal;
import dev.quorate.deploy.forgery.Speaker;
import dev.quorate.deploy.forgery.Verb;
import dev.quorate.deploy.page.LinkCounter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The bot as it is served, on Discord, with clusters in memory. The scene has a clock that is turned by hand, Discord
/// has the real one.
final class DiscordFixture implements ChatFixture {
    static final String OPS = "1100000000000000001";
    static final String LAB = "1100000000000000002";
    /// Followed by other servers, once `spoil` was called.
    static final String SHARED = "1100000000000000003";
    /// The bot is in it; no cluster is bound to it.
    static final String UNBOUND = "1100000000000000004";
    /// A channel of a server that has the bot but is not in the configuration.
    static final String UNSERVED = "1100000000000000005";
    /// A channel of a server without the bot.
    static final String ABROAD = "1100000000000000006";
    /// A conversation of people without the bot.
    static final String OTHERS = "1100000000000000007";

    private static final int ANNOUNCEMENTS = 5;

    private final FakeDiscord discord;
    private final ForgeryStage forgeryStage;
    private final DiscordChat chat;
    private final DiscordInput wire;
    private final Set<String> heard = ConcurrentHashMap.newKeySet();

    private DiscordFixture(FakeDiscord discord) {
        this.discord = discord;
        DiscordPeople.join(discord);
        List.of(OPS, LAB, SHARED, UNBOUND).forEach(discord::channel);
        discord.stage().guild("900000000000000777");
        discord.stage().channel(UNSERVED, "900000000000000777");
        discord.stage().foreignGuild("900000000000000999");
        discord.stage().channel(ABROAD, "900000000000000999");
        discord.stage().conversationOfOthers(OTHERS);
        wire = new DiscordInput(discord);
        forgeryStage = new ForgeryStage(DiscordPeople.roster(), bound());
        chat = chat(discord, forgeryStage);
        forgeryStage.connect(chat);
        chat.start(this::handle);
        Await.until(
                "the gateway",
                () -> chat.connectionState()
                        .filter(ConnectionState.Ready.class::isInstance)
                        .isPresent());
        Await.until("the commands", () -> !discord.commands(FakeDiscord.GUILD).isEmpty());
    }

    static DiscordFixture opened() throws InterruptedException {
        return new DiscordFixture(FakeDiscord.start(new WallClock()));
    }

    private static DiscordChat chat(FakeDiscord discord, ForgeryStage forgeryStage) {
        return new DiscordChat(
                new DiscordSettings(
                        discord.apiUrl(),
                        Optional.of(discord.gatewayUrl()),
                        new DiscordToken(FakeDiscord.TOKEN),
                        Set.of(FakeDiscord.GUILD),
                        DirectNetwork.INSTANCE),
                new DiscordChat.SlashCommands(
                        forgeryStage.engine().listCommands(), forgeryStage.engine()::suggestValues),
                new RemoteChat.Dependencies(
                        forgeryStage.store(),
                        _ -> List.of(),
                        forgeryStage.engine()::chooseEndpoint,
                        new WallClock(),
                        LinkCounter.PAGE,
                        ChatDecorator.NONE));
    }

    private static Map<String, List<String>> bound() {
        var ops = List.of("discord:" + OPS);
        var lab = List.of("discord:" + LAB);
        return Map.of(
                "alpha",
                ops,
                "beta",
                ops,
                "old",
                ops,
                "gamma",
                lab,
                "delta",
                List.of("discord:" + SHARED, ForgeryStage.CONSOLE),
                "stuck",
                ops,
                "busy",
                ops,
                "halted",
                lab,
                ForgeryStage.GUARDED,
                List.of("discord:" + LAB, ForgeryStage.CONSOLE));
    }

    private void handle(IncomingMessage incoming) {
        forgeryStage.engine().handle(incoming);
        incoming.delivery().ifPresent(heard::add);
    }

    FakeDiscord discord() {
        return discord;
    }

    @Override
    public ForgeryStage scene() {
        return forgeryStage;
    }

    @Override
    public DiscordInput input() {
        return wire;
    }

    @Override
    public Rooms rooms() {
        return new Rooms(OPS, LAB, SHARED, UNBOUND);
    }

    @Override
    public DiscordPeople alice() {
        return DiscordPeople.ALICE;
    }

    @Override
    public DiscordPeople bob() {
        return DiscordPeople.BOB;
    }

    @Override
    public DiscordPeople carol() {
        return DiscordPeople.CAROL;
    }

    /// Asks at the console for the room that `spoil` changes, because Discord's data on a room is cached for a minute.
    @Override
    public OpenPlan asked(Speaker asker, String cluster, String channel) {
        var words = "replace member 10.0.1.2 on " + cluster + " because its disk died";
        if (channel.equals(SHARED)) {
            discord.person(((DiscordPeople) asker).id()).writes(channel, "I ask at the console");
            forgeryStage.says(asker.person(), words);
        } else {
            discord.person(((DiscordPeople) asker).id()).mentions(channel, words);
        }
        Await.until("the card of " + cluster, () -> shown(cluster, channel).isPresent());
        return shown(cluster, channel).orElseThrow();
    }

    private Optional<OpenPlan> shown(String cluster, String channel) {
        return forgeryStage
                .run(cluster)
                .flatMap(run -> id("card/" + run.run())
                        .flatMap(card -> id("root/" + run.run())
                                .map(root -> new OpenPlan(
                                        cluster,
                                        run.request().asker(),
                                        run.run(),
                                        run.request().digest().hex(),
                                        channel,
                                        card,
                                        root))));
    }

    private Optional<String> id(String key) {
        return forgeryStage
                .metadata("discord", key)
                .map(at -> MessageRef.parse(at).id());
    }

    @Override
    public void presses(Speaker who, OpenPlan plan, Verb verb) {
        var person = discord.person(((DiscordPeople) who).id());
        var pressed = person.clicks(plan.channel(), plan.card(), verb.word() + ":" + plan.digest());
        if (pressed.awaitAnswer().path("type").asInt() == 9) {
            person.submits(pressed, verb == Verb.ABORT ? Map.of("sure", "abort") : Map.of())
                    .awaitAnswer();
        }
    }

    @Override
    public void awaitButton(OpenPlan plan, Verb verb) {
        Await.until(
                "the button " + verb.word(),
                () -> discord.message(plan.channel(), plan.card())
                        .orElseThrow()
                        .toString()
                        .contains("\"" + verb.word() + ":"));
    }

    /// Turns the shared room into a channel that other servers can follow.
    @Override
    public void spoil() {
        discord.stage().room(SHARED, room -> room.put("type", ANNOUNCEMENTS));
    }

    /// Events arrive in order, so once the bot has received the last one, it has received all.
    @Override
    public void settle() {
        wire.mentions(DiscordPeople.CAROL, OPS, "whoami");
        var written = wire.written();
        Await.until("all that was written", () -> written.stream().allMatch(id -> heard.contains("msg/" + id)));
        discord.awaitAnswers();
        forgeryStage.settle();
    }

    @Override
    public List<SeenRefusal> saidAtOnce() {
        return wire.refused();
    }

    @Override
    public String account(Place place) {
        return DiscordLocation.of(place).map(spot -> "discord:" + spot.user()).orElse(place.room());
    }

    @Override
    public void close() {
        chat.close();
        forgeryStage.close();
        discord.close();
    }
}
