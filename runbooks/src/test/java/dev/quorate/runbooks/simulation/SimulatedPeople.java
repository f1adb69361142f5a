package dev.quorate.runbooks.simulation;

import dev.quorate.core.approval.Person;
import dev.quorate.core.approval.Vote;
import dev.quorate.core.notice.Card;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.IncomingMessage;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.memory.MemoryPeople;
import dev.quorate.core.port.store.AuditRecord;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunState;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// People in two chats who ask, approve, err, repeat themselves and give orders; and the chats' way of
/// delivering what they say: late, twice, in another order, again until somebody acknowledges it.
final class SimulatedPeople {
    private static final Map<String, String> ROOMS = Map.of("slack", "slack:C1", "discord", "discord:1");
    private static final List<String> CHATS = List.of("slack", "discord");
    private static final int PATIENCE = 8;

    private final World world;
    private final Set<RunId> seen = new HashSet<>();
    private int orders;
    private int number;
    final MessageAudit said;
    final ConcurrentAskers askers;

    SimulatedPeople(World world) {
        this.world = world;
        said = new MessageAudit(world);
        askers = new ConcurrentAskers(world, this);
    }

    static MemoryPeople roster() {
        var people = new HashMap<Account, Person>();
        for (var chat : CHATS) {
            for (var name : List.of("alice", "bob", "carol")) {
                people.put(Account.ofId(chat, name), new Person(name, Set.of("etcd-oncall")));
            }
            people.put(Account.ofId(chat, "dave"), new Person("dave", Set.of()));
        }
        return new MemoryPeople(people);
    }

    void asks(String who, String what, Duration when) {
        world.time.in(when, () -> says(who, what));
    }

    /// Lets a person read the notice and react to it.
    void read(Outgoing told) {
        world.keeps(() -> said.shown(told));
        switch (told.notice()) {
            case Notice.CardShown(var card) when card.state() == RunState.WAITING && seen.add(card.run()) -> vote(card);
            case Notice.RunChanged changed -> order(changed);
            default -> {}
        }
    }

    private void vote(Card card) {
        if (world.draw.isCrowded()) {
            askers.vote(card);
            return;
        }
        var plan = card.digest().brief();
        var rule = card.request().rule();
        var rest = rule.typeClusterName() ? " on prod-eu because it is time" : "";
        for (var left = world.odds.upTo(4); left > 0; left--) {
            vote(world.odds.is(0.05) ? "deny " + plan + " because no" : "approve " + plan + rest);
        }
        if (world.odds.is(0.1)) {
            vote("approve 00000000" + rest);
        }
        if (world.odds.is(0.1)) {
            vote("approve " + plan);
        }
        if (world.odds.is(0.8)) {
            var soon = world.odds.seconds(1, 90);
            world.time.in(soon, () -> says("bob", "approve " + plan + rest));
            world.time.in(
                    world.odds.is(0.3) ? soon : world.odds.seconds(1, 90),
                    () -> says("carol", "approve " + plan + rest));
        }
    }

    private void vote(String text) {
        var who = world.odds.is(0.35)
                ? "bob"
                : world.odds.is(0.3)
                        ? "carol"
                        : List.of("alice", "dave", "mallory").get(world.odds.upTo(3) - 1);
        world.time.in(
                world.odds.is(0.1) ? world.odds.seconds(300, 1100) : world.odds.seconds(1, 120), () -> says(who, text));
    }

    private void order(Notice.RunChanged run) {
        if (world.draw.isCrowded()) {
            askers.order(run);
            return;
        }
        var order = switch (run.state()) {
            case NEEDS_PERSON -> world.odds.is(0.65) ? "retry" : "abort";
            case STOPPED -> world.odds.is(0.7) ? "resume" : "abort";
            case RUNNING -> world.odds.is(0.05) ? "stop" : "";
            case WAITING, PAUSED, DONE, FAILED, DENIED, EXPIRED, VOID -> "";
        };
        if (!order.isEmpty() && orders < PATIENCE && world.odds.is(0.8)) {
            orders++;
            world.time.in(world.odds.seconds(1, 90), () -> says(world.odds.is(0.7) ? "bob" : "mallory", order));
        }
    }

    private void says(String who, String text) {
        var chat = CHATS.get(world.odds.upTo(2) - 1);
        var delivery = Optional.of("d" + ++number);
        var place = new Place(Optional.ofNullable(ROOMS.get(chat)).orElseThrow(), "t" + number);
        var incoming = new IncomingMessage(
                Account.ofId(chat, who), place, text, IncomingMessage.Addressing.ADDRESSED, delivery);
        world.note(who + " says in " + chat + ": " + text);
        said.said(incoming);
        deliver(incoming);
        if (world.odds.is(0.2)) {
            world.time.in(world.odds.seconds(0, 420), () -> deliver(incoming));
        }
    }

    private void deliver(IncomingMessage incoming) {
        world.time.in(
                world.odds.is(0.1) ? world.odds.seconds(5, 60) : world.odds.seconds(0, 1), () -> attempt(incoming));
    }

    /// Redelivers the message until it is acknowledged.
    private void attempt(IncomingMessage incoming) {
        if (!world.process().listens()) {
            world.time.in(Duration.ofSeconds(10), () -> attempt(incoming));
            return;
        }
        world.process().handle("ears", engine -> {
            try {
                engine.handle(incoming);
                said.taken(incoming);
            } catch (AuditRecord.StoreException e) {
                world.time.in(Duration.ofSeconds(5), () -> attempt(incoming));
            }
        });
    }

    /// Checks that an approval counts only if the voter's chat had shown the plan.
    void couldRead(RunId run, Vote vote) {
        var chat = vote.account().split(":", 2)[0];
        if (vote instanceof Vote.Yes && !world.post(chat).showed(run)) {
            throw new InvariantViolation(vote.account() + " approved what " + chat + " had not shown");
        }
    }
}
