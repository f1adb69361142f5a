package dev.quorate.runbooks.stage;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Policy;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.engine.Engine;
import dev.quorate.core.engine.Parts;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.observe.Watched;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.port.ChatPort;
import dev.quorate.core.port.Incoming;
import dev.quorate.core.port.Outbox.OutboxEntry;
import dev.quorate.core.port.Outbox.Outgoing;
import dev.quorate.core.port.People.Account;
import dev.quorate.core.rehearsal.MemoryJournal;
import dev.quorate.core.rehearsal.Roster;
import dev.quorate.core.rehearsal.ScriptedChat;
import dev.quorate.core.rehearsal.SettableClock;
import dev.quorate.core.rehearsal.SimulatedCluster;
import dev.quorate.core.run.Entry;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import dev.quorate.core.testing.Await;
import dev.quorate.runbooks.Runbooks;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// A whole bot on the rehearsal ports with three chats. Slack and Discord are away all the time: what they would
/// be told is read from the outbox. People sit at the console. Everybody has an account in each chat.
public final class ThreeChatBot implements AutoCloseable {
    public static final String SLACK = "slack:C1";
    public static final String DISCORD = "discord:1";
    public static final String CONSOLE = "console:ops";
    public static final List<String> ROOMS = List.of(SLACK, DISCORD, CONSOLE);

    /// Returns why an account may not decide. Called each time that its chat is asked.
    public interface Eligibility {
        Optional<Refusal> about(String look) throws InterruptedException;
    }

    public final SettableClock clock = new SettableClock(RehearsalBot.START);
    public final SimulatedCluster cluster = new SimulatedCluster(new ClusterName("prod-eu"), 3, clock);
    public final PortInterceptor interceptor = new PortInterceptor(cluster);
    /// Each look at an account: `discord looks at discord:bob in discord:1`.
    public final List<String> looks = new CopyOnWriteArrayList<>();
    /// Asked at each of these looks.
    public volatile Eligibility doubts = _ -> Optional.empty();
    /// Chats that throw whenever they should fetch their outbox entries.
    public volatile Set<String> broken = Set.of();

    private final MemoryJournal journal = new MemoryJournal();
    private final ScriptedChat console = new ScriptedChat("console", "unix");
    private final int approvals;
    private Engine engine;
    private int said;

    public ThreeChatBot() {
        this(ROOMS, 1);
    }

    public ThreeChatBot(List<String> rooms, int approvals) {
        this.approvals = approvals;
        cluster.wipe(2);
        engine = opened(rooms);
    }

    private Engine opened(List<String> rooms) {
        var rule = new Rule(approvals, Set.of("etcd-oncall"), Duration.ofMinutes(15), false, false);
        var made = new Engine(new Parts(
                List.of(new Watched(cluster.inventory(rooms), interceptor, interceptor)),
                Runbooks.all(),
                new Policy(Map.of(Risk.CHANGING, rule, Risk.DESTRUCTIVE, rule, Risk.DISASTER, rule)),
                people(),
                journal.store(),
                clock));
        made.connect(List.of(new Away("slack"), new Away("discord"), console));
        return made;
    }

    private static Roster people() {
        var people = new HashMap<Account, Person>();
        for (var name : List.of("alice", "bob", "carol")) {
            for (var chat : List.of("slack", "discord", "unix")) {
                people.put(new Account(chat, name), new Person(name, Set.of("etcd-oncall")));
            }
        }
        return new Roster(people);
    }

    /// A chat that never fetches its outbox entries.
    private final class Away implements ChatPort.Queued {
        private final String name;

        Away(String name) {
            this.name = name;
        }

        @Override
        public String chat() {
            return name;
        }

        @Override
        public void tellUnstored(Place place, Notice.Incident incident) {
            throw new AssertionError("the outbox has refused " + incident);
        }

        @Override
        public void collect() {
            if (broken.contains(name)) {
                throw new IllegalStateException(name + " is broken");
            }
        }

        @Override
        public boolean showsWhole(RunId run) {
            return true;
        }

        @Override
        public Optional<Refusal> refusalFor(Account account, Place place) {
            var look = name + " looks at " + account + " in " + place.room();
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
        engine.close();
        engine = opened(rooms);
        engine.recover();
    }

    /// Sends the text and returns its place.
    public Place says(String room, String who, String text) {
        var place = new Place(room, "t" + ++said);
        var chat = place.chat();
        engine.handle(new Incoming(new Account(chat.equals("console") ? "unix" : chat, who), place, text));
        return place;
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
                place,
                ((Notice.CardShown) card).card().request().plan().digest().brief());
    }

    /// Everything that was told in one chat, in order.
    public List<Outgoing> told(String chat) {
        return chat.equals("console")
                ? console.told().stream()
                        .map(told -> new Outgoing(told.place(), told.notice()))
                        .toList()
                : journal.store().outbox().waiting(chat, 0, 10_000).stream()
                        .map(OutboxEntry::outgoing)
                        .toList();
    }

    public List<Notice> told(Place place) {
        return told(place.chat()).stream()
                .filter(told -> told.place().equals(place))
                .map(Outgoing::notice)
                .toList();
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

    public List<RunEvent> record() {
        return journal.entries(journal.runs().getFirst()).stream()
                .map(Entry::event)
                .toList();
    }

    @Override
    public void close() {
        engine.close();
    }
}
