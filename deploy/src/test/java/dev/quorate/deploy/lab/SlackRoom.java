package dev.quorate.deploy.lab;

import com.google.gson.JsonObject;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.testing.Await;
import dev.quorate.core.testing.WallClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A channel with a bot for the lab's hosts, in a fake Slack that records whatever the real one forbids and delivers
/// everything twice. The transcript is saved in `deploy/target`.
final class SlackRoom implements AutoCloseable {
    static final String ID = "C024BE91L";
    static final String ALICE = "U024BE7LH";
    static final String BOB = "U024BE7LJ";
    static final String CAROL = "U024BE7LG";

    private final FakeSlack slack;
    private final Path transcript;
    private final LabBot bot;

    private SlackRoom(FakeSlack slack, Path folder, String transcript, Map<String, String> edits)
            throws IOException, InterruptedException {
        this.slack = slack;
        this.transcript = Lab.checkout().resolve("deploy/target").resolve(transcript);
        slack.channel(ID, ALICE, BOB, CAROL);
        List.of(ALICE, BOB, CAROL).forEach(slack::person);
        slack.faults().doubled(true);
        var all = new HashMap<>(edits);
        all.putAll(configuration(folder, slack));
        bot = LabBot.in(folder, all);
        Await.until("a socket", () -> slack.openSockets() > 0);
    }

    /// - `folder`: for the bot's configuration and store; `transcript`: the name of the file with what was written
    static SlackRoom in(Path folder, String transcript) throws IOException, InterruptedException {
        return in(folder, transcript, Map.of());
    }

    /// `edits` are replacements in the text of the configuration.
    static SlackRoom in(Path folder, String transcript, Map<String, String> edits)
            throws IOException, InterruptedException {
        var slack = FakeSlack.start(new WallClock());
        try {
            return new SlackRoom(slack, folder, transcript, edits);
        } catch (IOException | InterruptedException | RuntimeException | AssertionError e) {
            slack.close();
            throw e;
        }
    }

    LabBot bot() {
        return bot;
    }

    FakeSlack slack() {
        return slack;
    }

    /// Asks at the top level, and returns the ts of the card that then waits for approval.
    String asks(String who, String words) throws InterruptedException {
        slack.person(who).mentions(ID, words);
        return Await.value(
                        "a card",
                        () -> slack.messages(ID).stream()
                                .filter(message -> message.toString().contains("\"action_id\":\"approve"))
                                .findFirst())
                .get("ts")
                .getAsString();
    }

    /// Clicks the button as soon as the card shows it.
    void clicks(String who, String card, String button) throws InterruptedException {
        var _ = Await.moment(
                "a button " + button,
                () -> Optional.of(card(card)).filter(shown -> shown.contains("\"action_id\":\"" + button + "\"")));
        slack.person(who).clicks(ID, card, button);
    }

    /// Opens the button's form, fills in `words` by field name, and submits it.
    void fillsIn(String who, String card, String button, Map<String, String> words) throws InterruptedException {
        var before = slack.lastView().map(SlackRoom::id);
        clicks(who, card, button);
        var form = Await.value(
                "a form",
                () -> slack.lastView().filter(view -> !Optional.of(id(view)).equals(before)));
        slack.person(who).submits(form, words).awaitAnswer();
    }

    void reads(String card, String words) {
        try {
            Await.until("`" + words + "`", () -> thread(card).contains(words));
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + thread(card), e);
        }
    }

    void isTold(String who, String words) {
        Await.until(
                who + " is told `" + words + "`",
                () -> slack.whispers(ID).stream()
                        .anyMatch(whisper -> whisper.get("user").getAsString().equals(who)
                                && whisper.get("text").getAsString().contains(words)));
    }

    String thread(String card) {
        return slack.transcript(ID, card);
    }

    /// The card as Slack has it.
    String card(String ts) {
        return slack.message(ID, ts).orElseThrow().toString();
    }

    private static String id(JsonObject view) {
        return view.get("id").getAsString();
    }

    private static Map<String, String> configuration(Path folder, FakeSlack slack) throws IOException {
        secret(folder, "slack-bot", FakeSlack.BOT_TOKEN);
        secret(folder, "slack-app", FakeSlack.APP_TOKEN);
        return Map.of(
                "rooms: [\"console:ops\"]", "rooms: [\"console:ops\", \"slack:" + ID + "\"]",
                "alice: {unix", "alice: {slack: " + ALICE + ", unix",
                "bob: {unix", "bob: {slack: " + BOB + ", unix",
                "carol: {unix", "carol: {slack: " + CAROL + ", unix",
                "chats:\n",
                        "chats:\n  slack: {mode: socket, bot-token-file: slack-bot, app-token-file: slack-app,"
                                + " api-url: \"" + slack.apiUrl() + "\"}\n");
    }

    static void secret(Path folder, String name, String value) throws IOException {
        var file = Files.createFile(
                folder.resolve(name),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, value);
    }

    /// Counts the thread's messages with these words. Each counts once, even if it is also shown elsewhere.
    long messagesWith(String card, String words) {
        return thread(card)
                .lines()
                .filter(line -> !line.stripLeading().startsWith("|") && line.contains(words))
                .count();
    }

    @Override
    public void close() throws IOException {
        var log = String.join("\n", bot.log());
        bot.close();
        Files.writeString(transcript, slack.transcript(ID) + "\n\nThe bot's own log:\n" + log + "\n");
        slack.close();
    }

    /// Edits are paced separately, so a card may lag behind its thread.
    void cardEnds(String card, String state) {
        Await.until(
                "a card without buttons",
                () -> card(card).contains(state) && !card(card).contains("action_id"));
    }
}
