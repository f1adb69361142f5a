package dev.quorate.chat.discord.inbound;

import dev.quorate.chat.discord.api.CircuitBreaker;
import dev.quorate.chat.discord.api.DiscordLocation;
import dev.quorate.chat.discord.api.DiscordRest;
import dev.quorate.chat.discord.api.DiscordToken;
import dev.quorate.chat.discord.api.InteractionTokens;
import dev.quorate.chat.discord.cards.ButtonTag;
import dev.quorate.chat.discord.fake.FakeDiscord;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.CompletionItem;
import dev.quorate.core.command.Grammar;
import dev.quorate.core.delivery.channel.MessageIndex;
import dev.quorate.core.delivery.chat.ChatDecorator;
import dev.quorate.core.layout.ButtonId;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Phrase;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.MessageHandler;
import dev.quorate.core.run.RunId;
import dev.quorate.core.testing.DirectNetwork;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import net.dv8tion.jda.api.components.label.Label;
import net.dv8tion.jda.api.components.textinput.TextInput;
import net.dv8tion.jda.api.components.textinput.TextInputStyle;
import net.dv8tion.jda.api.modals.Modal;

/// Fakes everything that the inbound side calls, and records what it receives. It accepts each delivery once, as the
/// engine does.
final class Listener implements MessageHandler, MessageIndex, ButtonForms, OptionCompleter, AutoCloseable {
    static final String DIGEST = "ab12".repeat(16);

    private record Named(String name, Phrase phrase, String summary) implements Runbook {
        @Override
        public Planned plan(Ask ask, ClusterState seen) {
            throw new AssertionError("nothing is planned here");
        }
    }

    static Grammar grammar() {
        return new Grammar(List.of(
                new Named("replace-member", Phrase.of("replace member X:MEMBER"), "replace a failed member"),
                new Named(
                        "recover", Phrase.of("recover cluster from X:MEMBER [lost Y,Z:MEMBERS]"), "after a disaster")));
    }

    private final List<IncomingMessage> heard = new CopyOnWriteArrayList<>();
    private final Set<Optional<String>> deliveries = ConcurrentHashMap.newKeySet();
    private final List<String> asides = new CopyOnWriteArrayList<>();
    private final Map<String, CardLocation> cards = new HashMap<>();
    private final Map<String, CardLocation> onItsWay = new ConcurrentHashMap<>();
    private final Set<String> threads = new HashSet<>();
    private Optional<DiscordRest> rest = Optional.empty();
    private volatile Runnable effort = () -> {};

    DiscordGateway gateway(FakeDiscord discord, Clock clock) {
        return gateway(discord, clock, new DiscordToken(FakeDiscord.TOKEN));
    }

    DiscordGateway gateway(FakeDiscord discord, Clock clock, DiscordToken token) {
        var breaker = new CircuitBreaker(clock);
        var calls = new DiscordRest(discord.apiUrl(), token, DirectNetwork.INSTANCE, breaker, clock);
        rest = Optional.of(calls);
        var address = new DiscordGateway.Address(
                discord.apiUrl(), Optional.of(discord.gatewayUrl()), token, DirectNetwork.INSTANCE);
        return new DiscordListener(
                        Set.of(FakeDiscord.GUILD),
                        grammar().listCommandForms(),
                        this,
                        this,
                        this,
                        this,
                        new InteractionTokens(clock),
                        ChatDecorator.NONE,
                        clock)
                .createGateway(address, calls, breaker);
    }

    /// Sets work to run for each message, to add a delay or a failure.
    void effort(Runnable work) {
        effort = work;
    }

    /// Adds a card that is posted, but is known only after the first lookup.
    void hasJustArrived(String digest, String channel, String message) {
        onItsWay.put(digest, new CardLocation(channel, message));
    }

    synchronized void addCard(String digest, String channel, String message) {
        cards.put(digest, new CardLocation(channel, message));
    }

    List<IncomingMessage> heard() {
        return List.copyOf(heard);
    }

    List<String> texts() {
        return heard.stream().map(IncomingMessage::text).toList();
    }

    List<String> asides() {
        return List.copyOf(asides);
    }

    @Override
    public void handle(IncomingMessage incoming) {
        effort.run();
        if (deliveries.add(incoming.delivery())) {
            heard.add(incoming);
        }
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
    public Optional<Modal> approvalForm(String digest) {
        return Optional.of(modal(ButtonId.APPROVE, digest, "reason", "cluster"));
    }

    @Override
    public Optional<Modal> denialForm(String digest) {
        return Optional.of(modal(ButtonId.DENY, digest, "reason"));
    }

    @Override
    public Optional<Modal> abortForm(String digest) {
        return Optional.of(modal(ButtonId.ABORT, digest, "sure"));
    }

    @Override
    public void showPlan(String digest, DiscordLocation location) {
        asides.add("show " + digest + " to " + location.user());
    }

    @Override
    public List<CompletionItem> suggest(Phrase.Kind kind, String room, Optional<String> cluster, String typed) {
        return List.of(
                new CompletionItem("10.0.1.2", kind + " in " + room + " of " + cluster.orElse("any") + ", " + typed));
    }

    private static Modal modal(ButtonId button, String digest, String... inputs) {
        var modal = Modal.create(new ButtonTag(button, digest).customId(), "Is it meant?");
        for (var input : inputs) {
            modal.addComponents(Label.of(
                    input,
                    TextInput.create(input, TextInputStyle.SHORT)
                            .setRequired(false)
                            .build()));
        }
        return modal.build();
    }

    @Override
    public void close() {
        rest.ifPresent(DiscordRest::close);
    }
}
