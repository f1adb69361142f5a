package dev.quorate.runbooks.night;

import dev.quorate.runbooks.night.Night.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Asks for plans, has every card approved, and follows the runs. Faults strike while it watches.
final class Runs {
    private static final int ALL = 100;
    /// A defragmentation may take this many times as long as another step.
    private static final int MOST_WAITS = 12;

    static final Duration ANSWER = Duration.ofMinutes(3);
    private static final Duration BETWEEN_VOTES = Duration.ofSeconds(2);
    /// Longer than any step waits.
    private static final Duration STEP = Duration.ofMinutes(11);
    /// How long it takes to notice that the bot's disk is full.
    private static final Duration STANDSTILL = Duration.ofSeconds(20);

    private static final Set<String> HALTED = Set.of("stopped", "needs-person");
    private static final Set<String> OVER = Set.of("done", "failed", "void", "denied", "expired");

    private final String cluster;
    private final Room room;
    private final Bystander faults;
    private final List<String> events;

    private Optional<Night.Stop> stop = Optional.empty();
    private Optional<Line> open = Optional.empty();
    private boolean isHalted;

    /// Whoever judges the runs, or disturbs them.
    interface Bystander {
        default void beginRun(Line plan) {}

        default void endRun() {}

        default void inspect() {}

        default void strike(Moment moment, int percent) {}

        default boolean isBotDiskFull() {
            return false;
        }

        default void mendBot() {}
    }

    Runs(String cluster, Room room, Bystander faults, List<String> events) {
        this.cluster = cluster;
        this.room = room;
        this.faults = faults;
        this.events = events;
    }

    /// The plan whose run has not ended.
    Optional<Line> open() {
        return open;
    }

    /// Waits for a run that is still at work, as after the bot has got its disk back.
    void catchUp() {
        for (var waits = 0; waits < MOST_WAITS && open.isPresent() && !isHalted; waits++) {
            var _ = atRest(follow(open.get()));
        }
    }

    Optional<Line> ask(String words) {
        return ask(words, Optional.empty());
    }

    /// Returns the refusal, or the line with which the run halts or ends.
    Optional<Line> ask(String words, Optional<Night.Stop> stopping) {
        room.say("alice", words + " because it is time");
        var answer = room.await(line -> room.isAnswer(line, "plan", "refusal", "error"), ANSWER);
        if (answer.filter(line -> line.kind().equals("plan")).isPresent()) {
            stop = stopping;
            open = answer;
            faults.beginRun(answer.get());
            var rest = approve(answer.get()).filter(Runs::isAtRest).or(() -> follow(answer.get()));
            stop = Optional.empty();
            return atRest(rest);
        }
        if (faults.isBotDiskFull()) {
            faults.mendBot();
            return ask(words, stopping);
        }
        return answer;
    }

    /// Returns the run's first line, if it has come already.
    private Optional<Line> approve(Line plan) {
        room.readUnread();
        for (var person : List.of("bob", "carol").subList(0, plan.missing())) {
            room.interrupt(person, "approve " + plan.plan() + " on " + cluster + " because I agree");
            var vote =
                    room.await(line -> room.isAnswer(line, "vote", "refusal", "error") || goesOn(plan, line), ANSWER);
            var begun = vote.flatMap(answer -> goesOn(plan, answer)
                    ? vote
                    : room.findUnread(line -> line.kind().equals("run"), BETWEEN_VOTES));
            if (vote.isEmpty() || begun.isPresent()) {
                return begun;
            }
        }
        return Optional.empty();
    }

    /// Gives an order to the open run, and finds a second person if the bot asks for one. Returns the refusal, or the
    /// run's next rest.
    Optional<Line> order(String words) {
        var plan = open.orElseThrow();
        var answer = Optional.<Line>empty();
        for (var person : List.of("bob", "carol", "alice")) {
            if (answer.filter(line -> !line.text().contains("To agree, say")).isEmpty()) {
                room.say(person, words);
                answer = room.await(
                        line -> room.isAnswer(line, "run", "refusal", "error") || goesOn(plan, line), ANSWER);
            }
        }
        if (answer.filter(line -> line.kind().equals("run")).isEmpty()) {
            return answer;
        }
        events.add("order: " + words.split(" ", 2)[0]);
        return atRest(answer.filter(Runs::isAtRest).or(() -> follow(plan)));
    }

    /// The run's own thread may show the effect of a vote or an order before the answer comes.
    private static boolean goesOn(Line plan, Line line) {
        return line.kind().equals("run")
                && line.plan().equals(plan.plan())
                && (line.state().equals("running") || OVER.contains(line.state()));
    }

    private Optional<Line> atRest(Optional<Line> rest) {
        isHalted = rest.isPresent();
        if (rest.filter(line -> OVER.contains(line.state())).isPresent()) {
            faults.endRun();
            open = Optional.empty();
        } else {
            faults.inspect();
        }
        return rest;
    }

    /// Watches the run until it halts or ends.
    private Optional<Line> follow(Line plan) {
        while (true) {
            var line = room.await(one -> one.plan().equals(plan.plan()), faults.isBotDiskFull() ? STANDSTILL : STEP);
            if (line.isEmpty() && faults.isBotDiskFull()) {
                faults.mendBot();
            } else if (line.isEmpty() || isAtRest(line.get())) {
                return line;
            } else if (line.get().kind().equals("step")) {
                react(line.get(), plan);
            }
        }
    }

    /// `stop` is said while a step is under way. A fault strikes after a step's action, because no bot can foresee one
    /// between its last look and that action.
    private void react(Line step, Line plan) {
        var percent = step.step() * ALL / plan.steps();
        if (step.state().equals("acted") || step.state().equals("verified")) {
            faults.strike(Moment.DURING, percent);
        }
        if (step.state().equals("started")
                && stop.filter(order -> order.percent() < percent).isPresent()) {
            stop = Optional.empty();
            events.add("order: stop");
            room.interrupt("alice", "stop " + plan.plan());
        }
    }

    /// The acknowledgment of an order still has the state from before it.
    private static boolean isAtRest(Line line) {
        return line.kind().equals("run")
                && (HALTED.contains(line.state()) || OVER.contains(line.state()))
                && !line.text().startsWith("heard: ");
    }
}
