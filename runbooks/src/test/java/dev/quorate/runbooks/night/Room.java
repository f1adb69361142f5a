package dev.quorate.runbooks.night;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The chat of a stage, with a transcript.
final class Room {
    /// A bot that says more than this in one night will never stop.
    private static final int MOST_LINES = 20_000;

    private static final Duration TYPING = Duration.ofSeconds(3);

    /// The kind of a line that a stage adds after it has checked an answer.
    static final String CONTRADICTION = "contradiction";

    private final Console stage;
    private final List<String> contradictions = new ArrayList<>();
    private final List<String> transcript = new ArrayList<>();
    private final List<String> calls = new ArrayList<>();
    private String thread = "";
    private int heard;
    private boolean hasBotActed;

    Room(Console stage) {
        this.stage = stage;
    }

    /// Reads what has been posted first.
    void say(String person, String words) {
        readUnread();
        interrupt(person, words);
    }

    void interrupt(String person, String words) {
        note(person + "> " + words);
        thread = stage.say(person, words);
    }

    /// Whether the line answers the last words, and is of one of these kinds.
    boolean isAnswer(Line line, String... kinds) {
        return line.thread().equals(thread) && List.of(kinds).contains(line.kind());
    }

    void readUnread() {
        var _ = findUnread(_ -> false, TYPING);
    }

    Optional<Line> findUnread(Predicate<Line> fits, Duration simulatedPause) {
        return find(fits, () -> stage.hearUnread(simulatedPause));
    }

    /// Returns the next line that fits, or nothing after a silence of this length.
    Optional<Line> await(Predicate<Line> fits, Duration patience) {
        return find(fits, () -> stage.hear(patience));
    }

    private Optional<Line> find(Predicate<Line> fits, Supplier<Optional<Line>> next) {
        while (true) {
            var line = next.get();
            line.ifPresent(this::record);
            if (line.isEmpty() || fits.test(line.get())) {
                return line;
            }
        }
    }

    /// Whether the bot has told of an action since the last call.
    boolean hasBotActed() {
        var hasActed = hasBotActed;
        hasBotActed = false;
        return hasActed;
    }

    private void record(Line line) {
        // A helper container changes nothing in etcd, so it explains no change of the leader.
        hasBotActed |= line.kind().equals("step")
                && !line.text().contains("a helper container")
                && (!List.of("waiting", "failed").contains(line.state())
                        || line.text().contains("runs again"));
        if (line.kind().equals(CONTRADICTION)) {
            contradictions.add(line.text());
        }
        if (line.kind().equals("call")) {
            calls.add(line.text());
        }
        if (++heard > MOST_LINES) {
            throw new IllegalStateException("the bot does not stop talking: " + line);
        }
        if (!List.of("journal", "card").contains(line.kind()) && !line.state().equals("started")) {
            // The lines of a run begin with their state.
            var isOfRun =
                    List.of("run", "step").contains(line.kind()) || line.text().startsWith("health: ");
            note("  " + (isOfRun ? "" : (line.kind() + " " + line.state()).strip() + ": ")
                    + line.text().replace("\n", "\n    "));
            line.remarks().forEach(remark -> note("    - " + remark));
        }
    }

    void note(String text) {
        transcript.add(text);
    }

    /// Returns the watch's calls since the last time.
    List<String> takeCalls() {
        var taken = List.copyOf(calls);
        calls.clear();
        return taken;
    }

    List<String> contradictions() {
        return contradictions;
    }

    List<String> transcript() {
        return transcript;
    }
}
