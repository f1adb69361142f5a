package dev.quorate.deploy.slack;

import dev.quorate.chat.slack.SlackChat;
import dev.quorate.chat.slack.SlackSettings;
import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.chat.slack.api.SlackToken;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.delivery.chat.ConnectionState;
import dev.quorate.core.port.Clock;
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
import java.util.concurrent.CopyOnWriteArrayList;

/// The bot as it is served, on Slack, with clusters in memory. The scene has a clock that is turned by hand, Slack
/// has the real one.
final class SlackFixture implements ChatFixture {
    static final String OPS = "C0OPS0001";
    static final String LAB = "C0LAB0001";
    /// Shared with another organization, once `spoil` was called.
    static final String SHARED = "C0SHARED1";
    static final String LOST = "C0LOST001";
    /// The bot is in it; no cluster is bound to it.
    static final String UNBOUND = "C0UNBOUN1";

    /// Who is called for a card.
    final List<String> called = new CopyOnWriteArrayList<>();

    private final FakeSlack slack;
    private final ForgeryStage forgeryStage;
    private final SlackChat chat;
    private final SlackInput wire;

    SlackFixture(FakeSlack slack) {
        this(slack, new WallClock());
    }

    SlackFixture(FakeSlack slack, Clock chatClock) {
        this.slack = slack;
        SlackPeople.join(slack);
        List.of(OPS, LAB, SHARED, LOST, UNBOUND).forEach(channel -> slack.channel(channel, SlackPeople.ids()));
        wire = new SlackInput(slack);
        forgeryStage = new ForgeryStage(SlackPeople.roster(), bound());

        chat = new SlackChat(
                settings(slack),
                new RemoteChat.Dependencies(
                        forgeryStage.store(),
                        _ -> List.copyOf(called),
                        forgeryStage.engine()::chooseEndpoint,
                        chatClock,
                        LinkCounter.PAGE,
                        ChatDecorator.NONE));
        forgeryStage.connect(chat);
        chat.start(forgeryStage.engine(), SlackMenus.of(forgeryStage.engine()));
        Await.until("a socket", () -> slack.openSockets() > 0);
    }

    static SlackFixture opened() throws InterruptedException {
        return new SlackFixture(FakeSlack.start(new WallClock()));
    }

    private static Map<String, List<String>> bound() {
        var ops = List.of("slack:" + OPS);
        var lab = List.of("slack:" + LAB);
        return Map.of(
                "alpha",
                List.of("slack:" + OPS, ForgeryStage.CONSOLE),
                ForgeryStage.LOST,
                List.of("slack:" + LOST),
                "beta",
                ops,
                "old",
                ops,
                "gamma",
                lab,
                "delta",
                List.of("slack:" + SHARED),
                "stuck",
                ops,
                "busy",
                ops,
                "halted",
                lab,
                ForgeryStage.GUARDED,
                List.of("slack:" + LAB, ForgeryStage.CONSOLE));
    }

    FakeSlack slack() {
        return slack;
    }

    @Override
    public ForgeryStage scene() {
        return forgeryStage;
    }

    @Override
    public SlackInput input() {
        return wire;
    }

    @Override
    public Rooms rooms() {
        return new Rooms(OPS, LAB, SHARED, UNBOUND);
    }

    @Override
    public SlackPeople alice() {
        return SlackPeople.ALICE;
    }

    @Override
    public SlackPeople bob() {
        return SlackPeople.BOB;
    }

    @Override
    public SlackPeople carol() {
        return SlackPeople.CAROL;
    }

    @Override
    public OpenPlan asked(Speaker asker, String cluster, String channel) {
        var words = "replace member 10.0.1.2 on " + cluster + " because its disk died";
        return asked((SlackPeople) asker, words, cluster, channel);
    }

    OpenPlan asked(SlackPeople asker, String words, String cluster, String channel) {
        slack.person(asker.id()).mentions(channel, words);
        return awaitShown(cluster, channel);
    }

    OpenPlan awaitShown(String cluster, String channel) {
        Await.until("the card of " + cluster, () -> shown(cluster, channel).isPresent());
        return shown(cluster, channel).orElseThrow();
    }

    private Optional<OpenPlan> shown(String cluster, String channel) {
        return forgeryStage
                .run(cluster)
                .flatMap(run -> forgeryStage
                        .metadata("slack", "card/" + run.run())
                        .flatMap(card -> forgeryStage
                                .metadata("slack", "root/" + run.run())
                                .map(root -> new OpenPlan(
                                        cluster,
                                        run.request().asker(),
                                        run.run(),
                                        run.request().digest().hex(),
                                        channel,
                                        card,
                                        root))));
    }

    @Override
    public void presses(Speaker who, OpenPlan plan, Verb verb) {
        slack.person(((SlackPeople) who).id()).clicks(plan.channel(), plan.card(), verb.word());
    }

    @Override
    public void awaitButton(OpenPlan plan, Verb verb) {
        Await.until(
                "the button " + verb.word(),
                () -> slack.message(plan.channel(), plan.card())
                        .orElseThrow()
                        .toString()
                        .contains("\"action_id\":\"" + verb.word()));
    }

    /// Waits until the bot also knows that the whole plan is shown.
    void awaitWhole(OpenPlan plan) {
        Await.until("all of " + plan.brief(), () -> chat.showsWholePlan(plan.run()));
    }

    /// Revokes the bot's token for sockets, and waits until the bot notices.
    void revoke() {
        slack.faults().revoke(FakeSlack.APP_TOKEN);
        slack.cutSockets();
        Await.until(
                "the refusal",
                () -> chat.connectionState()
                        .filter(ConnectionState.Refused.class::isInstance)
                        .isPresent());
    }

    /// Shares the room with another organization.
    @Override
    public void spoil() {
        slack.changeRoom(SHARED, room -> room.addProperty("is_ext_shared", true));
    }

    @Override
    public void settle() {
        slack.awaitAcknowledgements();
        forgeryStage.settle();
    }

    @Override
    public List<SeenRefusal> saidAtOnce() {
        return List.of();
    }

    @Override
    public String account(Place place) {
        return "slack:" + SlackLocation.of(place).orElseThrow().user();
    }

    @Override
    public void close() {
        chat.close();
        forgeryStage.close();
        slack.close();
    }

    static SlackSettings settings(FakeSlack slack) {
        return new SlackSettings(
                slack.apiUrl(),
                new SlackToken(FakeSlack.BOT_TOKEN),
                new SlackSettings.Mode.Socket(new SlackToken(FakeSlack.APP_TOKEN)),
                DirectNetwork.INSTANCE);
    }
}
