package dev.quorate.runbooks.stage;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The test bot with three chats. Slack and Discord are away all the time: what they would
/// be told is read from the outbox. People sit at the console. Everybody has an account in each chat.
public final class ThreeChatBot extends TestBot {
    public static final String SLACK = "slack:C1";
    public static final String DISCORD = "discord:1";
    public static final String CONSOLE = CONSOLE_ROOM;
    public static final List<String> ROOMS = List.of(SLACK, DISCORD, CONSOLE);

    /// Returns why an account may not decide. Called each time that its chat is asked.
    public interface Eligibility {
        Optional<Refusal> about(String look) throws InterruptedException;
    }

    /// Each look at an account: `discord looks at discord:bob in discord:1`.
    public final List<String> looks = new CopyOnWriteArrayList<>();
    /// Asked at each of these looks.
    public volatile Eligibility doubts = _ -> Optional.empty();
    /// Chats that throw whenever they should fetch their outbox entries.
    public volatile Set<String> broken = Set.of();

    public ThreeChatBot() {
        this(ROOMS, 1);
    }

    public ThreeChatBot(List<String> rooms, int approvals) {
        super("prod-eu", START);
        this.rooms = rooms;
        chat = new ScriptedChat("console", "unix");
        otherChats = List.of(new Away("slack"), new Away("discord"));
        configuration
                .rule(approvals(approvals))
                .people(roster(List.of("slack", "discord", "unix"), "alice", "bob", "carol"));
        cluster.wipeMemberData(2);
        connect();
    }

    /// Records each check of an account, and can be made to fail.
    private final class Away extends AwayChat {
        Away(String name) {
            super(name, true);
        }

        @Override
        public void wakeSender() {
            if (broken.contains(chat())) {
                throw new IllegalStateException(chat() + " is broken");
            }
        }

        @Override
        public Optional<Refusal> refusalFor(Account account, Place place) {
            var look = chat() + " looks at " + account + " in " + place.room();
            looks.add(look);
            try {
                return doubts.about(look);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException(e);
            }
        }
    }

    /// Kills the bot without notice and restarts it with these rooms in its configuration.
    public void diesAndReturns(List<String> rooms) {
        close();
        this.rooms = rooms;
        start();
    }

    /// Sends the text and returns the first notice in the same place.
    public Notice reply(String room, String who, String text) {
        var place = says(room, who, text);
        return await(place.chat(), told -> told.place().equals(place)).notice();
    }

    /// Where a replacement was asked for, and the digest of the plan that was posted there.
    public record Asked(Place place, String plan) {}

    public Asked asks(String room, String who) {
        var place = says(room, who, "replace member 10.0.1.2 because it is dead");
        var card = await(place.chat(), told -> told.place().equals(place) && told.notice() instanceof Notice.CardShown)
                .notice();
        return new Asked(
                place, ((Notice.CardShown) card).card().request().digest().brief());
    }

    /// All places where anything was told.
    public Set<Place> places() {
        return ROOMS.stream()
                .map(room -> new Place(room, "").chat())
                .flatMap(chat -> told(chat).stream())
                .map(Outgoing::place)
                .collect(Collectors.toSet());
    }

    public Outgoing await(String chat, Predicate<Outgoing> fits) {
        try {
            return Await.value(
                    "a notice in " + chat,
                    () -> told(chat).stream().filter(fits).findFirst());
        } catch (AssertionError e) {
            var texts = told(chat).stream().map(told -> told.notice().text()).toList();
            throw new IllegalStateException("nothing of the kind in " + chat + " among " + texts, e);
        }
    }

    /// Waits until the card at the console shows this state. The console is notified last, because outbox entries are
    /// written with the event.
    public void awaits(RunState state) {
        await("console", told -> told.notice() instanceof Notice.CardShown(var card) && card.state() == state);
    }
}
