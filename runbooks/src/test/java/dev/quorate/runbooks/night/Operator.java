package dev.quorate.runbooks.night;

import dev.quorate.runbooks.night.Night.Moment;
import dev.quorate.runbooks.night.Night.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Plays a night on a stage. The operator asks, has every card approved, and afterwards types what the bot advises.
public final class Operator {
    private static final int ALL = 100;
    private static final int MOST_ADVISED = 6;
    private static final Duration ANSWER = Duration.ofMinutes(3);
    /// Longer than any step waits.
    private static final Duration STEP = Duration.ofMinutes(11);
    /// How long it takes to notice that the bot's disk is full.
    private static final Duration STANDSTILL = Duration.ofSeconds(20);

    private static final Set<String> HALTED = Set.of("stopped", "needs-person");
    private static final Set<String> OVER = Set.of("done", "failed", "void", "denied", "expired");
    /// A whole command for a plan, in backquotes. One with a placeholder has capitals.
    private static final Pattern ADVISED = Pattern.compile("`((?:(?:replace|add|promote|remove|move|restart|start)"
            + " members?|(?:recover|restore|defragment) cluster|free space|mount disk|fix owner)[^`A-Z]*)`");

    private final Night night;
    private final Stage stage;
    private final Room room;
    private final Judge judge;
    private final Faults faults;
    private final List<String> events = new ArrayList<>();
    private final List<String> followed = new ArrayList<>();
    private Optional<Night.Stop> stop = Optional.empty();

    private Operator(Night night, Stage stage) {
        this.night = night;
        this.stage = stage;
        room = new Room(stage);
        room.awaitSilence();
        judge = new Judge(stage.inspect());
        faults = new Faults(stage, room, judge, events);
    }

    public static Verdict play(Night night, Stage stage) {
        return new Operator(night, stage).play();
    }

    private Verdict play() {
        night.past().ifPresent(past -> events.add("past " + past.operation() + ": " + outcomeOf(ask(prepare(past)))));
        room.awaitSilence();
        stage.copyDisks();
        room.awaitSilence();

        var words = prepare(night.task());
        faults.schedule(night.faults());
        faults.strike(Moment.BEFORE, ALL);
        stop = night.stop();
        var answer = ask(words);
        stop = Optional.empty();
        events.add("outcome: " + outcomeOf(answer));
        answer.filter(line -> line.kind().equals("run"))
                .ifPresent(_ -> events.add("approved: " + night.task().operation()));
        faults.strikeRest();

        faults.mendBot();
        if (night.mendsEarly()) {
            var _ = faults.mendAll();
        }
        events.add("end: " + (followAdvice(answer) ? "healthy" : "unhealthy"));
        var _ = faults.mendAll();
        faults.inspect();
        judge.excuses().forEach(excuse -> events.add("excused: " + excuse));
        return new Verdict(night, judge.violations(), events, room.transcript());
    }

    /// Gives the task its reason, and returns the words that ask for it.
    private String prepare(Task task) {
        if (task.operation() == Operation.RESTORE) {
            var _ = ask(Operation.SNAPSHOT.words(night.cluster(), task.host()));
            room.awaitSilence();
        }
        task.operation().causes(night.cluster(), task.host()).forEach(faults::inject);
        return task.operation().words(night.cluster(), task.host());
    }

    /// Returns whether the cluster is healthy in the end.
    private boolean followAdvice(Optional<Line> firstAnswer) {
        var answer = firstAnswer;
        while (true) {
            room.say("alice", "diagnose");
            var diagnosis =
                    room.await(line -> Set.of("health", "refusal", "error").contains(line.kind()), ANSWER);
            var advice = Stream.of(answer.filter(line -> line.kind().equals("refusal")), diagnosis)
                    .flatMap(Optional::stream)
                    .flatMap(Operator::commandsIn)
                    .filter(command -> Collections.frequency(followed, command) < 2)
                    .filter(command -> followed.isEmpty() || !followed.getLast().equals(command))
                    .findFirst();
            if (diagnosis.filter(line -> line.state().equals("healthy")).isPresent()) {
                return true;
            } else if (advice.isPresent() && followed.size() < MOST_ADVISED) {
                followed.add(advice.get());
                answer = ask(advice.get());
                events.add("advice: " + outcomeOf(answer));
            } else if (!faults.mendAll()) {
                return false;
            }
        }
    }

    private static Stream<String> commandsIn(Line line) {
        var cures = line.cures().stream().map(cure -> "`" + cure + "`");
        return (line.kind().equals("refusal")
                        ? Stream.concat(Stream.of(line.text()), cures)
                        : Stream.concat(cures, Stream.of(line.text())))
                .flatMap(text -> ADVISED.matcher(text).results())
                .map(found -> found.group(1));
    }

    private static String outcomeOf(Optional<Line> answer) {
        return answer.map(line -> line.kind().equals("run") ? line.state() : line.kind())
                .orElse("silence");
    }

    /// Asks for a plan and sees it through. Returns the refusal, or the run's last line.
    private Optional<Line> ask(String words) {
        room.say("alice", words + " because it is time");
        var answer = room.await(line -> Set.of("plan", "refusal", "error").contains(line.kind()), ANSWER);
        if (answer.filter(line -> line.kind().equals("plan")).isPresent()) {
            return run(answer.get());
        }
        if (faults.isBotDiskFull()) {
            faults.mendBot();
            return ask(words);
        }
        return answer;
    }

    private Optional<Line> run(Line plan) {
        faults.beginRun(plan);
        approve(plan);
        var rest = follow(plan);
        for (var order : ordersAfter(rest)) {
            if (rest.filter(line -> HALTED.contains(line.state())).isPresent()) {
                faults.inspect();
                room.awaitSilence();
                faults.strike(Moment.HALTED, ALL);
                rest = order(order, plan, rest.get());
            }
        }
        faults.endRun();
        return rest;
    }

    private void approve(Line plan) {
        room.awaitSilence();
        for (var person : List.of("bob", "carol")) {
            room.interrupt(person, "approve " + plan.plan() + " on " + stage.clusterName() + " because I agree");
            var vote = room.await(line -> Set.of("vote", "refusal", "error").contains(line.kind()), ANSWER);
            if (vote.isEmpty()
                    || room.await(line -> line.kind().equals("run"), Duration.ofSeconds(2))
                            .isPresent()) {
                return;
            }
        }
    }

    /// An order may be refused, or the run may halt again, so each has others after it.
    private List<String> ordersAfter(Optional<Line> rest) {
        var first = rest.filter(line -> line.state().equals("stopped"))
                .flatMap(_ -> night.stop())
                .map(Night.Stop::then);
        return Stream.concat(first.stream(), Stream.of(night.afterHalt(), "abort", "resume", "abort"))
                .toList();
    }

    private Optional<Line> order(String order, Line plan, Line halt) {
        room.say("alice", order + " " + plan.plan());
        var answer = room.await(line -> Set.of("run", "refusal", "error").contains(line.kind()), ANSWER);
        if (answer.filter(line -> line.kind().equals("run")).isEmpty()) {
            faults.mendBot();
            return Optional.of(halt);
        }
        events.add("order: " + order);
        return answer.filter(Operator::isAtRest).or(() -> follow(plan));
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
