package dev.quorate.runbooks.simulation;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.port.chat.People.Account;
import dev.quorate.core.port.store.Outbox.OutboxEntry;
import dev.quorate.core.port.store.Outbox.Outgoing;
import dev.quorate.core.run.Place;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunId;
import dev.quorate.core.run.RunProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A chat that is sometimes down. It fetches its outbox entries after a short delay and shows each to people once.
final class FaultyChat implements ChatPort.Queued {
    private final World world;
    private final String name;
    private final List<Outgoing> written = new ArrayList<>();
    private final List<Outgoing> shown = new ArrayList<>();
    private final Set<RunId> cards = new HashSet<>();
    private long last;
    private Duration awayUntil = Duration.ZERO;
    private boolean coming;

    FaultyChat(World world, String name) {
        this.world = world;
        this.name = name;
    }

    @Override
    public String chat() {
        return name;
    }

    @Override
    public void tellUnstored(Place place, Notice notice) {
        world.process().blockIfDead();
        world.people.read(new Outgoing(place, notice));
    }

    @Override
    public void wakeSender() {
        if (!coming) {
            coming = true;
            world.time.in(world.odds.seconds(0, 2), this::fetch);
        }
    }

    void goesAway(Duration time) {
        awayUntil = world.time.elapsed().plus(time);
        world.note(name + " is away");
    }

    private void fetch() {
        coming = false;
        if (world.time.elapsed().compareTo(awayUntil) < 0) {
            wakeSender();
            return;
        }
        for (var outboxEntry : world.memory.outbox().pending(name, 0, 20)) {
            show(outboxEntry);
        }
        if (!world.memory.outbox().pending(name, 0, 1).isEmpty()) {
            wakeSender();
        }
    }

    private void show(OutboxEntry outboxEntry) {
        if (outboxEntry.number() <= last) {
            throw new InvariantViolation("letter " + outboxEntry.number() + " came after " + last);
        }
        last = outboxEntry.number();
        shown.add(outboxEntry.outgoing());
        world.memory.outbox().markDelivered(name, List.of(outboxEntry.number()), Map.of());
        if (outboxEntry.outgoing().notice() instanceof Notice.CardShown(var card)) {
            cards.add(card.run());
        }
        world.people.read(outboxEntry.outgoing());
    }

    /// Notes the outbox entries that were written together with one event of a run.
    void written(List<Outgoing> outboxEntries) {
        outboxEntries.stream().filter(one -> one.place().chat().equals(name)).forEach(written::add);
    }

    /// Checks that the event's write includes an outbox entry for each place that shows the run.
    static void told(RunEntry entry, RunProgress run, List<Outgoing> outboxEntries) {
        for (var place : run.places()) {
            if (isKeptOut(entry.event(), place)) {
                continue;
            }
            if (outboxEntries.stream()
                    .noneMatch(outboxEntry -> outboxEntry.place().equals(place))) {
                throw new InvariantViolation("nothing is told in " + place.room() + " of " + entry.event());
            }
        }
    }

    /// Checks that the events were posted in order, each once. Two events may have the same text, so outbox entries
    /// are compared by identity.
    @SuppressWarnings("ReferenceEquality")
    void promisesKept() {
        Set<Outgoing> ours = Collections.newSetFromMap(new IdentityHashMap<>());
        ours.addAll(written);
        if (!world.memory.outbox().pending(name, 0, 1).isEmpty()) {
            throw new InvariantViolation(name + " has letters left that nobody comes for");
        }
        var told = shown.stream().filter(ours::contains).toList();
        if (told.size() != written.size()) {
            throw new InvariantViolation(
                    name + " was told " + told.size() + " of " + written.size() + " notices of events");
        }
        for (var place = 0; place < told.size(); place++) {
            if (told.get(place) != written.get(place)) {
                throw new InvariantViolation(name + " was told notice " + place + " out of order");
            }
        }
    }

    boolean showed(RunId run) {
        return cards.contains(run);
    }

    @Override
    public boolean showsWholePlan(RunId run) {
        return cards.contains(run);
    }

    @Override
    public Optional<Refusal> refusalFor(Account account, Place place) {
        world.process().breathe();
        return Optional.empty();
    }

    /// In their own chat, a refused voter is answered privately.
    private static boolean isKeptOut(RunEvent event, Place place) {
        return event instanceof RunEvent.VoteRefused refused
                && refused.account().startsWith(place.chat() + ":");
    }
}
