package dev.quorate.runbooks.stage;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Rule;
import dev.quorate.core.intake.RecordContinuity;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.IncomingMessage.Addressing;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.core.testing.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// The test bot in a chat that is always down, so tests read its notices from the outbox. Tests can change its people
/// and what is known about their accounts.
public final class OutboxBot extends TestBot implements ChatPort.Queued, People {
    public static final String ROOM = "slack:C1";

    public final Map<String, Set<String>> groups = new ConcurrentHashMap<>(Map.of(
            "alice", Set.of("etcd-oncall"),
            "bob", Set.of("etcd-oncall"),
            "carol", Set.of("etcd-oncall")));
    /// Maps an account to its person, where their names differ.
    public final Map<String, String> names = new ConcurrentHashMap<>();

    /// Whether somebody may speak for somebody else.
    public volatile boolean allowAs;

    /// Called for each account lookup, with the number of earlier lookups of that account.
    public volatile BiFunction<String, Integer, Optional<Refusal>> doubts = (_, _) -> Optional.empty();

    /// Whether the chat has shown all of each plan.
    public volatile boolean showsWhole = true;

    /// The rule for every risk level. It applies from the next start.
    public volatile Rule rule = approvals(1);

    /// Whether the cluster is in the configuration, from the next start on.
    public volatile boolean watches = true;

    private final Map<String, Integer> looks = new ConcurrentHashMap<>();
    private final Store store;

    private int said;
    private volatile boolean dead;

    public OutboxBot() {
        this(store -> store);
    }

    public OutboxBot(UnaryOperator<Store> wrapped) {
        super("prod-eu", START);
        store = wrapped.apply(journal.toStore());
        rooms = List.of(CONSOLE_ROOM, ROOM);
        entries = entry -> watches ? List.of(entry) : List.of();
        configuration.store(store).people(this).rule(rule);
        cluster.wipeMemberData(2);
        connect();
    }

    public void looksForWhatOthersKept() {
        engine().handleStoredMessages();
    }

    @Override
    List<ChatPort> chats() {
        return List.of(this);
    }

    @Override
    String room() {
        return ROOM;
    }

    /// Kills the bot without notice.
    public void dies() {
        engine().close();
        dead = true;
    }

    /// Shuts down cleanly, and waits until no run is executing.
    public void parks() {
        engine().parkRunsForShutdown(Await.DEADLINE);
    }

    public void returns() {
        returns(RecordContinuity.UNKNOWN);
    }

    public void returns(RecordContinuity continuity) {
        configuration.rule(rule);
        connect();
        dead = false;
        engine().recover(continuity);
    }

    @Override
    public String chat() {
        return "slack";
    }

    /// Writes past a failing store, so that tests read all notices in one place.
    @Override
    public void tellUnstored(Place place, Notice notice) {
        journal.toStore().outbox().put(clock.now(), List.of(new Outgoing(place, notice)));
    }

    @Override
    public void wakeSender() {
        // Tests read the outbox themselves.
    }

    @Override
    public boolean showsWholePlan(RunId run) {
        return showsWhole;
    }

    @Override
    public Optional<Refusal> refusalFor(Account account, Place place) {
        return doubts.apply(account.id(), looks.merge(account.id(), 1, Integer::sum) - 1);
    }

    @Override
    public Optional<Person> findByAccount(Account account) {
        return account.by().isPresent() && !allowAs
                ? Optional.empty()
                : findByName(names.getOrDefault(account.id(), account.id()));
    }

    @Override
    public List<Person> all() {
        return groups.keySet().stream()
                .flatMap(name -> findByName(name).stream())
                .toList();
    }

    @Override
    public Optional<Person> findByName(String name) {
        return Optional.ofNullable(groups.get(name)).map(known -> new Person(name, known));
    }

    @Override
    public Set<Account> accounts(String name) {
        return Set.of(Account.ofId("slack", name));
    }

    public void hears(IncomingMessage incoming) {
        engine().handle(incoming);
    }

    public IncomingMessage said(String who, String text, Addressing addressing) {
        var id = "Ev" + ++said;
        return new IncomingMessage(Account.ofId("slack", who), new Place(ROOM, id), text, addressing, Optional.of(id));
    }

    /// Sends the text and returns the first notice in the same place.
    public Notice reply(String who, String text, Addressing addressing) throws InterruptedException {
        var incoming = said(who, text, addressing);
        var before = outboxEntries().size();
        hears(incoming);
        if (text.matches("(approve|deny|stop|resume|retry|abort)\\b.*")) {
            // An accepted command gets no reply of its own. The run's thread reports it.
            Await.until("the handling of `" + text + "`", () -> dead || isDone(incoming) || hasFailed(incoming));
            if (outboxEntries().stream()
                    .noneMatch(outboxEntry -> outboxEntry.place().equals(incoming.place()))) {
                await(_ -> outboxEntries().size() > before);
                return outboxEntries().get(before).notice();
            }
        }
        return await(outboxEntry -> outboxEntry.place().equals(incoming.place()));
    }

    @Override
    public Notice reply(String who, String text) throws InterruptedException {
        return reply(who, text, Addressing.ADDRESSED);
    }

    private boolean isDone(IncomingMessage incoming) {
        return store.inbox().unfinished(clock.now()).stream()
                .noneMatch(unfinishedMessage ->
                        unfinishedMessage.incoming().place().equals(incoming.place()));
    }

    /// A message at which the store failed stays in the inbox until the next tick.
    private boolean hasFailed(IncomingMessage incoming) {
        return outboxEntries().stream()
                .anyMatch(told -> told.place().equals(incoming.place())
                        && told.notice().text().startsWith("My own database (not etcd's) failed"));
    }

    /// Asks for a replacement and returns the plan's digest as posted.
    public String plan() throws InterruptedException {
        return plan("replace member 10.0.1.2 because it is dead");
    }

    @Override
    public Notice awaitNotice(Predicate<Notice> fits) throws InterruptedException {
        return await(outboxEntry -> fits.test(outboxEntry.notice()));
    }

    public Notice await(Predicate<Outgoing> fits) throws InterruptedException {
        try {
            return Await.value(
                            "a notice",
                            () -> outboxEntries().stream().filter(fits).findFirst())
                    .notice();
        } catch (AssertionError e) {
            if (!Thread.interrupted()) {
                throw new IllegalStateException("nothing of the kind among:\n" + texts(), e);
            }
        }
        throw new InterruptedException();
    }

    /// Waits in real time for a condition that no outbox entry reports.
    public void await(BooleanSupplier condition) {
        try {
            Await.until("a condition", condition::getAsBoolean);
        } catch (AssertionError e) {
            throw new IllegalStateException("it did not come to that; the record has\n" + record(), e);
        }
    }

    /// Waits until the engine is done with every message.
    public void awaitEmptyInbox() {
        try {
            Await.until(
                    "an empty inbox",
                    () -> store.inbox().unfinished(clock.now()).isEmpty());
        } catch (AssertionError e) {
            throw new AssertionError("still to be done: " + store.inbox().unfinished(clock.now()), e);
        }
    }

    public List<Outgoing> outboxEntries() {
        return posted();
    }

    public List<String> texts() {
        return outboxEntries().stream()
                .map(outboxEntry -> outboxEntry.notice().text())
                .toList();
    }
}
