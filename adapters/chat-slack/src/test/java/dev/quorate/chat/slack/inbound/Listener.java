package dev.quorate.chat.slack.inbound;

import com.slack.api.Slack;
import com.slack.api.SlackConfig;
import com.slack.api.model.block.Blocks;
import com.slack.api.model.block.composition.BlockCompositions;
import com.slack.api.model.block.element.BlockElements;
import com.slack.api.model.view.View;
import com.slack.api.model.view.Views;
import dev.quorate.chat.slack.api.SlackLocation;
import dev.quorate.chat.slack.cards.SlackModals;
import dev.quorate.chat.slack.fake.FakeSlack;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.run.RunId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/// A fake of everything that the inbound side calls. It records what it receives.
final class Listener implements MessageHandler, MessageIndex, ModalForms, ClickReplies {
    static final String DIGEST = "ab12".repeat(16);
    static final String STATED = "cd34".repeat(16);

    private final List<IncomingMessage> heard = new CopyOnWriteArrayList<>();
    private final List<String> asides = new CopyOnWriteArrayList<>();
    private final List<String> changed = new CopyOnWriteArrayList<>();
    private final Map<String, CardLocation> cards = new HashMap<>();
    private final Map<String, CardLocation> onItsWay = new ConcurrentHashMap<>();
    private final Set<String> threads = new HashSet<>();
    private volatile Runnable effort = () -> {};

    SlackListener inbound(FakeSlack slack, Clock clock) {
        return inbound(slack, clock, FakeSlack.BOT_TOKEN);
    }

    SlackListener inbound(FakeSlack slack, Clock clock, String botToken) {
        var config = new SlackConfig();
        config.setMethodsEndpointUrlPrefix(slack.apiUrl());
        return new SlackListener(
                Slack.getInstance(config),
                botToken,
                this,
                this,
                this,
                this,
                changed::add,
                ELSEWHERE::equals,
                clock,
                (_, _) -> {});
    }

    /// Sets work that runs for each received message, to add a delay or a failure.
    void effort(Runnable work) {
        effort = work;
    }

    /// Adds a card that is posted but becomes known only after the first lookup.
    void hasJustArrived(String digest, String channel, String ts) {
        onItsWay.put(digest, new CardLocation(channel, ts));
    }

    synchronized void addCard(String digest, String channel, String ts) {
        cards.put(digest, new CardLocation(channel, ts));
    }

    synchronized void joins(String channel, String root) {
        threads.add(channel + "/" + root);
    }

    /// A channel without the bot.
    static final String ELSEWHERE = "C0ELSEWHERE";

    List<IncomingMessage> heard() {
        return List.copyOf(heard);
    }

    List<String> texts() {
        return heard.stream().map(IncomingMessage::text).toList();
    }

    List<String> asides() {
        return List.copyOf(asides);
    }

    List<String> changed() {
        return List.copyOf(changed);
    }

    @Override
    public void handle(IncomingMessage incoming) {
        effort.run();
        heard.add(incoming);
    }

    @Override
    public Optional<RunId> findRun(String digest) {
        var arrived = Optional.ofNullable(onItsWay.remove(digest));
        arrived.ifPresent(cardLocation -> addCard(digest, cardLocation.channel(), cardLocation.id()));
        return findCard(digest).map(_ -> new RunId("run-1"));
    }

    @Override
    public boolean isShownWhole(RunId run) {
        return true;
    }

    @Override
    public synchronized boolean isOurThread(String channel, String root) {
        return threads.contains(channel + "/" + root);
    }

    @Override
    public synchronized Optional<CardLocation> findCard(String digest) {
        return Optional.ofNullable(cards.get(digest));
    }

    @Override
    public View denialForm(String digest) {
        return modal("Deny the plan");
    }

    @Override
    public Optional<View> approvalForm(String digest) {
        return digest.equals(STATED) ? Optional.of(modal("Approve the plan")) : Optional.empty();
    }

    @Override
    public void showPlan(String digest, SlackLocation location) {
        asides.add("show " + digest + " to " + location.user());
    }

    @Override
    public void replyPrivately(SlackLocation location, String text) {
        asides.add("whisper to " + location.user() + ": " + text);
    }

    private static View modal(String title) {
        return Views.view(view -> view.type("modal")
                .title(Views.viewTitle(text -> text.type("plain_text").text(title)))
                .submit(Views.viewSubmit(text -> text.type("plain_text").text("Send")))
                .blocks(List.of(input(SlackModals.REASON_INPUT), input(SlackModals.CLUSTER_INPUT))));
    }

    private static com.slack.api.model.block.LayoutBlock input(String id) {
        return Blocks.input(input -> input.blockId(id)
                .label(BlockCompositions.plainText(id))
                .element(BlockElements.plainTextInput(text -> text.actionId(id).multiline(true))));
    }
}
