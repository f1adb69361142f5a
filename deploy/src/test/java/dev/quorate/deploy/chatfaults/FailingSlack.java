package dev.quorate.deploy.chatfaults;

import dev.quorate.chat.slack.SlackChat;
import dev.quorate.chat.slack.SlackSettings;
import dev.quorate.chat.slack.api.SlackToken;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.chat.slack.inbound.SlackMenus;
import dev.quorate.core.delivery.RemoteChat;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.DirectNetwork;
import dev.quorate.core.testing.WallClock;
import dev.quorate.deploy.forgery.ForgeryStage;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;

final class FailingSlack implements FailingService {
    private static final String CHANNEL = "C0OPS0001";

    private final FakeSlack slack = FakeSlack.start(new WallClock());
    private final FailingFront front =
            new FailingFront(slack.apiUrl(), 200, "{\"ok\":false,\"error\":\"never_heard_of\"}");

    FailingSlack() throws IOException, InterruptedException {
        slack.behind(front::before);
        slack.channel(CHANNEL, PEOPLE.stream().map(this::idOf).toArray(String[]::new));
    }

    @Override
    public FailingFront front() {
        return front;
    }

    @Override
    public String room() {
        return "slack:" + CHANNEL;
    }

    @Override
    public String idOf(String person) {
        return "U0" + person.toUpperCase(Locale.ROOT);
    }

    @Override
    public RemoteChat<?> start(ForgeryStage stage, RemoteChat.Dependencies bot) {
        var mode = new SlackSettings.Mode.Socket(new SlackToken(FakeSlack.APP_TOKEN));
        var chat = new SlackChat(
                new SlackSettings(
                        front.before(slack.apiUrl()),
                        new SlackToken(FakeSlack.BOT_TOKEN),
                        mode,
                        DirectNetwork.INSTANCE),
                bot);
        stage.connect(chat);
        chat.start(stage.engine(), SlackMenus.of(stage.engine()));
        return chat;
    }

    @Override
    public void mention(String person, String words) {
        slack.person(idOf(person)).mentions(CHANNEL, words);
    }

    @Override
    public boolean clickApprove(String name, String card, String digest) {
        var person = slack.person(idOf(name), front.before(slack.apiUrl()));
        if (!slack.message(CHANNEL, card).orElseThrow().toString().contains("approve-after-reading")) {
            person.clicks(CHANNEL, card, "approve");
            return true;
        }
        var form = slack.lastView();
        var whispers = slack.whispers(CHANNEL).size();
        person.clicks(CHANNEL, card, "approve-after-reading");
        Await.until(
                "a form, or the hint to type",
                () -> !slack.lastView().equals(form)
                        || slack.whispers(CHANNEL).stream()
                                .skip(whispers)
                                .anyMatch(said -> said.toString().contains("mention me and type")));
        if (slack.lastView().equals(form)) {
            return false;
        }
        person.submits(
                slack.lastView().orElseThrow(), Map.of("reason", "I have read it", "cluster", ForgeryStage.LOST));
        return true;
    }

    @Override
    public String transcript() {
        return String.join("\n", slack.sent(CHANNEL));
    }

    @Override
    public void close() {
        front.close();
        slack.close();
    }
}
