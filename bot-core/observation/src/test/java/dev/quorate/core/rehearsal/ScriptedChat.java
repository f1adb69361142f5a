package dev.quorate.core.rehearsal;

import dev.quorate.core.notice.Notice;
import dev.quorate.core.port.chat.ChatPort;
import dev.quorate.core.run.Place;
import dev.quorate.core.text.TextEscaper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// A chat that only records which notice was posted where, in order.
public final class ScriptedChat implements ChatPort.Live {
    /// One posted notice.
    public record Told(Place place, Notice notice) {}

    private final String name;
    private final Predicate<String> accounts;
    private final List<Told> told = new ArrayList<>();

    /// Creates a bot's only chat. It knows every kind of account, because its people come from everywhere.
    public ScriptedChat(String name) {
        this(name, _ -> true);
    }

    /// Creates one of several chats. It knows only accounts of this kind.
    public ScriptedChat(String name, String accounts) {
        this(name, accounts::equals);
    }

    private ScriptedChat(String name, Predicate<String> accounts) {
        this.name = name;
        this.accounts = accounts;
    }

    @Override
    public String chat() {
        return name;
    }

    @Override
    public boolean ownsAccounts(String kind) {
        return accounts.test(kind);
    }

    @Override
    public synchronized void showNotice(Place place, Notice notice) {
        told.add(new Told(place, notice instanceof Notice.Abridged(var whole, _) ? whole : notice));
        notifyAll();
    }

    public synchronized List<Told> told() {
        return List.copyOf(told);
    }

    /// The transcript of all rooms, as people read it.
    public synchronized List<String> transcript() {
        return lines(_ -> true);
    }

    /// Returns the lines of one room in order. A run's card is included only where it was first shown.
    public synchronized List<String> lines(String room) {
        return lines(line -> line.place().room().equals(room));
    }

    private List<String> lines(Predicate<Told> isWanted) {
        Set<String> cards = new TreeSet<>();
        return told.stream()
                .filter(isWanted)
                .filter(line -> !(line.notice() instanceof Notice.CardShown(var card))
                        || cards.add(card.run().value()))
                .flatMap(line -> Arrays.stream(line.notice().text().split("\n", -1)))
                .map(TextEscaper::escapeLine)
                .toList();
    }

    /// Waits in real time until a notice fits, and returns the first that does.
    public synchronized Notice await(Predicate<Notice> fits, Duration atMost) throws InterruptedException {
        var start = System.nanoTime();
        while (true) {
            var found = told.stream().map(Told::notice).filter(fits).findFirst();
            if (found.isPresent()) {
                return found.get();
            }
            var left = atMost.toNanos() - (System.nanoTime() - start);
            if (left <= 0) {
                throw new IllegalStateException("nothing of the kind was told in " + atMost + "; told was:\n"
                        + String.join("\n", transcript()));
            }
            wait(Math.max(1, left / 1_000_000));
        }
    }
}
