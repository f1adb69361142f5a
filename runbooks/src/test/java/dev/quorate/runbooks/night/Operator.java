package dev.quorate.runbooks.night;

import dev.quorate.core.rehearsal.SimulatedAdministrator;
import dev.quorate.runbooks.night.Night.Moment;
import dev.quorate.runbooks.night.Night.Task;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Plays a night on a stage. The operator asks for the night's operation, and gives its run one order of their own.
/// From then on they know nothing: they do what the bot says first, and answer its questions truthfully.
public final class Operator {
    private static final int ALL = 100;
    /// Plans and orders. Questions change nothing, and have a limit of their own.
    private static final int MOST_COMMANDS = 8;

    private static final int MOST_ANSWERS = 20;
    private static final Pattern ORDER = Pattern.compile("(abort|retry|resume) .*");

    private static final Pattern CLOSING_EVENTS = Pattern.compile("\n\nRecent events.*(\n.+)*\\z");
    private static final Pattern SERVES = Pattern.compile("\\S+ is (healthy|up|degraded)");
    private static final Pattern LOSS = Pattern.compile("The cluster has (lost data|a new id)");

    private final Night night;
    private final Stage stage;
    private final Room room;
    private final Judge judge;
    private final Faults faults;
    private final Runs runs;
    private final List<String> events = new ArrayList<>();
    private final List<String> followed = new ArrayList<>();
    /// The writes in the operator's own snapshot, and how that gets to the bot.
    private Writes ownBackup = Writes.NONE;

    private Runnable handOver = () -> {};

    private Operator(Night night, Stage stage) {
        this.night = night;
        this.stage = stage;
        room = new Room(stage);
        room.readUnread();
        judge = new Judge(stage.inspect());
        faults = new Faults(stage, room, judge, events);
        runs = new Runs(stage.clusterName(), room, faults, events);
    }

    public static Verdict play(Night night, Stage stage) {
        return stage.amend(new Operator(night, stage).play());
    }

    private Verdict play() {
        night.past()
                .ifPresent(past -> events.add("past " + past.operation() + ": " + outcomeOf(runs.ask(prepare(past)))));
        saveSnapshot();
        if (isWhole()) {
            judge.noteWhole();
        }
        stage.copyDisks();
        room.readUnread();
        var answer = operate();
        events.add("outcome: " + outcomeOf(answer));
        faults.strikeRest();
        faults.mendBot();

        var deadEnd =
                followAdvice(answer.filter(line -> line.kind().equals("refusal") && !faults.hasStruckAfterwards()));
        events.add("commands: " + followed.size());
        faults.inspect();

        letGoneHostsReturn();
        return toVerdict(deadEnd);
    }

    /// Types the commands of a repair by hand, and then does only what the bot says.
    static Verdict finish(Night night, MemoryStage stage, HandRepair repair) {
        return new Operator(night, stage).finish(stage, repair);
    }

    private Verdict finish(MemoryStage memory, HandRepair repair) {
        var _ = ask("health");
        for (var command : repair.commands()) {
            faults.ownCommand(
                    command.words(), repair.restores(), () -> command.effect().accept(memory));
            room.readUnread();
        }
        ownBackup = Writes.of(Arrays.stream(memory.administrator.savedWrites()));
        handOver = memory.administrator::handOverSnapshot;
        var deadEnd = followAdvice(Optional.empty());
        faults.inspect();
        var truth = stage.inspect();
        var wanted = repair.restores() ? ownBackup : truth.acknowledged();
        var missing = wanted.minus(truth.served().orElse(Writes.NONE));
        var voters = stage.hostsIfAllServe().size();
        if (deadEnd.isEmpty() && (!missing.isEmpty() || !repair.voters().contains(voters))) {
            return toVerdict(Optional.of("it ends with " + voters + " members, and lacks the writes " + missing));
        }
        return toVerdict(deadEnd);
    }

    private Verdict toVerdict(Optional<String> failure) {
        judge.excuses().forEach(excuse -> events.add("excused: " + excuse));
        var violations = Stream.of(
                judge.violations(), room.contradictions(), failure.stream().toList());
        return new Verdict(night, violations.flatMap(List::stream).toList(), events, room.transcript());
    }

    /// People can be wrong about a host that is gone for good. Only a majority of them could serve its old data.
    private void letGoneHostsReturn() {
        var gone = faults.away();
        if (!gone.isEmpty() && 2 * gone.size() < night.cluster().members()) {
            events.add("gone hosts return");
            faults.mendHosts(gone);
        }
    }

    private void saveSnapshot() {
        var _ = runs.ask(Operation.SNAPSHOT.words(night.cluster(), 1));
        room.readUnread();
    }

    /// Gives the task its reason, and returns the words that ask for it.
    private String prepare(Task task) {
        if (task.operation() == Operation.RESTORE) {
            saveSnapshot();
        }
        task.causes(night.cluster()).forEach(faults::inject);
        return task.operation().words(night.cluster(), task.host());
    }

    private Optional<Line> operate() {
        var words = prepare(night.task());
        faults.schedule(night.faults());
        faults.strike(Moment.BEFORE, ALL);
        var answer = runs.ask(words, night.stop());
        if (answer.filter(line -> line.kind().equals("run")).isPresent()) {
            events.add("approved: " + night.task().operation());
        }
        runs.catchUp();
        if (runs.open().isEmpty()) {
            return answer;
        }
        room.readUnread();
        faults.strike(Moment.HALTED, ALL);
        var order = night.stop()
                .filter(_ ->
                        answer.filter(line -> line.state().equals("stopped")).isPresent())
                .map(Night.Stop::then)
                .orElse(night.afterHalt());
        return runs.order(order + " " + runs.open().orElseThrow().plan())
                .filter(line -> line.kind().equals("run"))
                .or(() -> answer);
    }

    /// Returns why the bot's advice did not lead to a whole cluster.
    private Optional<String> followAdvice(Optional<Line> firstRefusal) {
        var refusal = firstRefusal;
        var gone = goneForGood();
        for (var answers = 0; answers < MOST_ANSWERS; answers++) {
            runs.catchUp();
            if (runs.open().isEmpty() && isWhole() && !isLossReported()) {
                return Optional.empty();
            }
            var told = refusal.map(line -> instructionsIn(line.text())).orElse(List.of());
            var instructions = told.isEmpty() ? diagnose() : told;
            if (instructions.isEmpty() && stage.changesByItself()) {
                continue;
            }
            if (instructions.isEmpty() && night.cluster().isStatefulSet()) {
                // No pod has changed during that wait, but the bot takes a pod for new only for a while.
                instructions = diagnose();
            }
            if (instructions.isEmpty()) {
                return Optional.of("dead end: the diagnosis says nothing to do");
            }
            instructions.forEach(this::doByHand);
            refusal = Optional.empty();
            if (instructions.getLast() instanceof Instruction.Type(var command)) {
                if (followed.size() == MOST_COMMANDS) {
                    return Optional.of("dead end: not whole after " + followed);
                }
                if (!repeatsOwnWish(command)) {
                    faults.beginAdvice(gone);
                }
                followed.add(command);
                var answer = isOrder(command) ? runs.order(command) : runs.ask(command);
                events.add("advice: " + outcomeOf(answer));
                refusal = answer.filter(line -> !line.kind().equals("run"));
                // Work by hand on pods can show the next obstacle, as a backup does that is moved into place.
                var wasUnforeseeable = PodNights.mayLoseMajority(night) && instructions.size() > 1;
                if (refusal.isPresent() && !wasUnforeseeable && !stage.changesByItself()) {
                    return Optional.of("dead end: the bot offered `" + command + "` and refused it");
                }
            }
        }
        return Optional.of("dead end: the advice goes in a circle");
    }

    /// A refusal repeats the restore that the operator wanted of a healthy cluster. That choice is not the bot's.
    private boolean repeatsOwnWish(String command) {
        var task = night.task();
        return followed.isEmpty()
                && task.operation() == Operation.RESTORE
                && task.causes(night.cluster()).isEmpty()
                && command.startsWith("restore cluster");
    }

    private List<Instruction> diagnose() {
        return ask("diagnose")
                .map(Operator::findNextStep)
                .map(this::instructionsIn)
                .orElse(List.of());
    }

    /// The next step is the last paragraph, after the holds of empty pods in the first. Only the cure of a note stands
    /// before the recent events.
    static String findNextStep(String answer) {
        var text = CLOSING_EVENTS.matcher(answer).replaceFirst("");
        var last = text.substring(text.lastIndexOf("\n\n") + 1);
        return last.contains("the commands at the top") ? text.substring(0, text.indexOf("\n\n")) + last : last;
    }

    static boolean isOrder(String command) {
        return ORDER.matcher(command).matches();
    }

    private boolean isLossReported() {
        return ask("health").filter(Operator::reportsLoss).isPresent();
    }

    private static boolean reportsLoss(String answer) {
        return LOSS.matcher(answer).find();
    }

    private Optional<String> ask(String question) {
        room.say("alice", question);
        var answer = room.await(
                        line -> room.isAnswer(line, "health")
                                && (line.text().startsWith(stage.clusterName())
                                        || line.text().startsWith("I cannot")),
                        Runs.ANSWER)
                .map(Line::text);
        answer.filter(text -> SERVES.matcher(text).lookingAt()).ifPresent(text -> {
            faults.inspect();
            judge.judgeReport(reportsLoss(text));
        });
        return answer;
    }

    private List<Instruction> instructionsIn(String text) {
        if (text.contains(Instruction.HAND_OVER) && hasMoreInOwnBackup()) {
            var restore = new Instruction.Type("restore cluster from " + SimulatedAdministrator.BACKUP);
            return List.of(new Instruction.HandOver(), restore);
        }
        return night.cluster().isStatefulSet()
                ? PodInstructions.in(text, areHostsComingBack())
                : Instruction.in(text, areHostsComingBack());
    }

    private boolean hasMoreInOwnBackup() {
        return !ownBackup.isEmpty()
                && !ownBackup
                        .minus(stage.inspect().served().orElse(Writes.NONE))
                        .isEmpty();
    }

    /// Nobody can make a cluster without a host.
    private boolean areHostsComingBack() {
        return night.hostsReturn()
                || night.cluster().memberHosts().stream()
                        .allMatch(host -> faults.away().contains(host) || mayLeave(host));
    }

    private List<Integer> goneForGood() {
        return areHostsComingBack() ? List.of() : faults.away();
    }

    private boolean mayLeave(int host) {
        var task = night.task();
        return (task.operation() == Operation.REMOVE || task.operation() == Operation.MOVE) && host == task.host();
    }

    private void doByHand(Instruction instruction) {
        switch (instruction) {
            case Instruction.Type _ -> {}
            case Instruction.HandOver _ -> faults.byHand(instruction, handOver);
            case Instruction.BringBack(var hosts) -> {
                if (areHostsComingBack()) {
                    faults.bringBack(hosts);
                }
            }
            case Instruction.Shell(var host, var line) -> faults.byHand(instruction, () -> stage.runOn(host, line));
            case Instruction.RaiseQuota(var host, var bytes) ->
                faults.byHand(instruction, () -> stage.setQuota(host, bytes));
            case Instruction.Install(var host, var minor) ->
                faults.byHand(instruction, () -> stage.install(host, Cluster.release(minor)));
        }
    }

    /// Every member serves and votes, and the cluster has its size, less the hosts that are gone for good or were to
    /// leave. No host within reach has a better copy of the data.
    private boolean isWhole() {
        var serving = stage.hostsIfAllServe();
        return !serving.isEmpty()
                && !stage.inspect().hasNoSpaceAlarm()
                && !judge.hasBetterCopy(faults.away())
                && night.cluster().memberHosts().stream()
                        .allMatch(host -> serving.contains(host)
                                || serving.size() >= night.cluster().members()
                                || (faults.away().contains(host) && !night.hostsReturn())
                                || mayLeave(host));
    }

    static String outcomeOf(Optional<Line> answer) {
        return answer.map(line -> line.kind().equals("run") ? line.state() : line.kind())
                .orElse("silence");
    }
}
