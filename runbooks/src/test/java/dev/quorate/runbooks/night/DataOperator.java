package dev.quorate.runbooks.night;

import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.runbooks.night.DataJudge.Copy;
import dev.quorate.runbooks.snapshot.ModelCluster;
import dev.quorate.runbooks.snapshot.ModelData;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Plays a [DataNight]. After each accident the operator does what the bot says first, until it says nothing more.
final class DataOperator {
    private static final String RESTORE = "restore cluster from ";
    private static final int MOST_ANSWERS = 12;
    private static final int AFTERMATH_SNAPSHOTS = 5;
    /// Long enough for the retention to follow a restore.
    private static final Duration SECOND_THOUGHTS = Duration.ofMinutes(2);

    private static final Pattern KEYS =
            Pattern.compile("(?m)(?:`|^  )(?:preview )?(restore keys [^`\\s]+ from [^`\\s]+(?: \\d+)?)");
    private static final Pattern REPLACES_DATA = Pattern.compile("(restore|recover) cluster .*");
    private static final Pattern LOSS = Pattern.compile("has lost data|lost data again|data is missing");
    private static final Pattern CALL_ABOUT_DATA = Pattern.compile(LOSS.pattern() + "|keys were deleted");
    private static final Pattern REVERT = Pattern.compile("(?m)^ *(revert keys .*)$");
    private static final Pattern FILE = Pattern.compile("[\\w-]+\\.db");

    private final DataNight night;
    private final DataStage stage;
    private final Room room;
    private final Runs runs;
    private final DataJudge judge = new DataJudge();
    private final DataClients clients;
    private final DataFaults faults;
    private final List<String> events = new ArrayList<>();
    private final List<String> deadEnds = new ArrayList<>();

    /// The first rebuild after keys were deleted by mistake. It is judged once the advice has ended.
    private Optional<Rebuild> unjudged = Optional.empty();

    /// Whether the last advice has named `restore keys` as a second step.
    private boolean hasSecondStep;

    private record Rebuild(String command, List<Copy> copies) {}

    /// What `restore cluster from WORD` is to give.
    private record Offer(String word, Instant at, Map<String, String> values) {}

    private DataOperator(DataNight night, DataStage stage) {
        this.night = night;
        this.stage = stage;
        room = new Room(stage);
        runs = new Runs(stage.clusterName(), room, new Runs.Bystander() {}, events);
        clients = new DataClients(stage.etcd, judge, night.seed());
        faults = new DataFaults(night, stage, clients);
    }

    static Verdict play(DataNight night) {
        try (var stage = new DataStage(night)) {
            return play(night, stage);
        }
    }

    static Verdict play(DataNight night, DataStage stage) {
        return new DataOperator(night, stage).play();
    }

    /// A wrong choice or a dead end ends the night, because all that follows would have it for its cause.
    private Verdict play() {
        clients.install();
        stage.machines.copyDisks();
        stage.startBot();
        stage.pass(DataStage.MOMENT.multipliedBy(2));
        var _ = ask("health");
        for (var accident : night.accidents()) {
            if (canGoOn()) {
                survive(accident);
            }
        }
        if (canGoOn()) {
            awaitAftermath();
            judgePromises();
            judgeCalls();
        }
        room.readUnread();
        return new Verdict(night, listViolations(), events, room.transcript());
    }

    private List<String> listViolations() {
        return Stream.of(judge.violations(), room.contradictions(), deadEnds)
                .flatMap(List::stream)
                .toList();
    }

    private boolean canGoOn() {
        return deadEnds.isEmpty() && !judge.hasSeenWrongChoice();
    }

    private void survive(DataNight.Accident accident) {
        accident.before().forEach(this::work);
        var wrongValues = faults.strike(accident.kind());
        note(accident.kind());
        events.add("fault: " + accident.kind());
        accident.meanwhile().forEach(this::live);
        if (accident.repair() != DataNight.Repair.ADVICE) {
            var _ = ask("diagnose");
            faults.repairByHand(accident.repair());
            note(accident.repair());
            events.add("by hand: " + accident.repair());
        }
        wrongValues.forEach(this::restoreBefore);
        followAdvice();
        served().ifPresent(judge::giveUpAllBut);
        clients.forgetMistake();
        if (accident.kind() == DataNight.Kind.NONE) {
            judgeCalls();
        }
        room.readUnread();
        var _ = room.takeCalls();
    }

    /// Only people know that a purge is meant, so the bot may call until they have confirmed it.
    private void work(DataNight.Step step) {
        live(step);
        switch (step) {
            case REVERTED_IMPORT -> revertImport();
            case PURGE -> {
                runOrdinary("accept data loss");
                runOrdinary("save snapshot");
                var _ = room.takeCalls();
            }
            case RESTART -> runOrdinary("restart members");
            case WRITE,
                    ORDER,
                    SNAPSHOT,
                    RETENTION,
                    COMPACT,
                    COPY_DISKS,
                    BOT_RESTART,
                    LARGE_TRANSACTIONS,
                    QUEUE,
                    DISKS_DIE,
                    DISKS_EMPTIED -> {}
        }
        judgeCalls();
    }

    private void revertImport() {
        var revert = REVERT.matcher(ask("changes " + DataClients.IMPORTED, line -> room.isAnswer(line, "answer")));
        if (revert.find()) {
            runOrdinary(revert.group(1));
        } else {
            deadEnds.add("dead end: `changes` has no command for the import");
        }
    }

    private void runOrdinary(String command) {
        var outcome = Operator.outcomeOf(runs.ask(command));
        events.add("ran: " + command.replaceFirst("^(\\S+ [a-z]+).*", "$1") + ", " + outcome);
        if (!outcome.equals("done")) {
            judge.judgeAlarm("`" + command + "` ended with: " + outcome);
        }
        stage.pass(DataStage.MOMENT);
        room.readUnread();
    }

    private void judgeCalls() {
        room.takeCalls().stream()
                .flatMap(String::lines)
                .filter(CALL_ABOUT_DATA.asPredicate())
                .forEach(line -> judge.judgeAlarm("people were called: " + line));
    }

    private void live(DataNight.Step step) {
        faults.play(step);
        note(step);
    }

    private void note(Object event) {
        room.note("* " + event + "; at " + stage.clock.now() + " the cluster has "
                + stage.etcd.served().map(ModelData::toString).orElse("no quorum"));
        room.readUnread();
    }

    private void awaitAftermath() {
        if (night.aftermath().isPositive()) {
            IntStream.range(0, AFTERMATH_SNAPSHOTS).forEach(_ -> {
                clients.order();
                stage.leap(night.aftermath().dividedBy(AFTERMATH_SNAPSHOTS));
            });
            note("time passes");
        }
    }

    /// This choice is people's, so the bot only has to give what it has offered. They choose no moment at
    /// which most keys were missing.
    private void restoreBefore(Instant damage) {
        judgePromises();
        var keys = served().map(Map::size).orElse(0);
        var wanted = listOffers().stream()
                .filter(offer ->
                        offer.at().isBefore(damage) && 2 * offer.values().size() > keys)
                .max(Comparator.comparing(Offer::at));
        if (wanted.isPresent()) {
            var command = RESTORE + wanted.get().word();
            notePromises();
            var answer = runs.ask(command);
            events.add("own restore: " + Operator.outcomeOf(answer));
            if (!served().equals(wanted.map(Offer::values))) {
                deadEnds.add("other data: `" + command + "` did not give what `snapshots` had offered");
            }
            stage.pass(SECOND_THOUGHTS);
        }
        served().ifPresent(judge::giveUpAllBut);
    }

    private void followAdvice() {
        var followed = new ArrayList<Instruction>();
        for (var answers = 0; answers < MOST_ANSWERS && canGoOn(); answers++) {
            var instructions = findAdvice();
            if (instructions.isEmpty()) {
                judgeEnd();
                return;
            }
            followed.addAll(instructions);
            instructions.forEach(this::follow);
            stage.pass(DataStage.MOMENT);
        }
        if (canGoOn()) {
            deadEnds.add("dead end: the advice goes in a circle: " + followed);
        }
    }

    private void judgeEnd() {
        if (stage.machines.hostsIfAllServe().size() < night.cluster().members()) {
            deadEnds.add("dead end: the diagnosis says nothing to do");
        } else {
            var values = served().orElseThrow();
            unjudged.ifPresent(rebuild -> judge.judgeRebuildAfterDeletion(rebuild.command(), rebuild.copies(), values));
            unjudged = Optional.empty();
            judge.judgeEnd(listCopies(), values);
        }
    }

    /// Only if the diagnosis has no next step does the operator look at `snapshots`, and tries what that offers first.
    private List<Instruction> findAdvice() {
        var diagnosed = readAdvice(ask("diagnose"));
        if (!diagnosed.isEmpty()) {
            return diagnosed;
        }
        var answer = askForSnapshots();
        if (answer.contains("If the deletion was not intended") && clients.haveSettings()) {
            return List.of();
        }
        var offered = readAdvice(answer);
        if (offered.size() == 1
                && offered.getFirst() instanceof Instruction.Type(var command)
                && command.startsWith(RESTORE)) {
            var result = stage.obtain(command.substring(RESTORE.length())).map(DataClients::valuesOf);
            if (result.isPresent()
                    && served().isPresent()
                    && !judge.judgeOffer(command, served().get(), result.get())) {
                return List.of();
            }
        }
        return offered;
    }

    /// Returns the next step, which may be offered as a preview.
    private List<Instruction> readAdvice(String answer) {
        LOSS.matcher(answer)
                .results()
                .findFirst()
                .ifPresent(loss -> served().ifPresent(values -> judge.judgeReportOfLoss(loss.group(), values)));
        var step = Operator.findNextStep(answer).replace("preview ", "");
        var keys = KEYS.matcher(step);
        hasSecondStep = keys.find();
        if (!hasSecondStep) {
            return Instruction.in(step, true);
        }
        var earlier = Instruction.in(step.substring(0, keys.start()), true);
        return earlier.isEmpty() ? List.of(new Instruction.Type(keys.group(1))) : earlier;
    }

    /// A diagnosis may be followed by a line on what the bot has measured.
    private String ask(String question) {
        return ask(
                question,
                line -> room.isAnswer(line, "health")
                        && (line.text().startsWith(stage.clusterName())
                                || line.text().startsWith("I cannot")));
    }

    private String askForSnapshots() {
        return ask("snapshots", line -> room.isAnswer(line, "answer"));
    }

    private String ask(String question, Predicate<Line> isAnswer) {
        room.say("alice", question);
        var answer = room.await(isAnswer, Runs.ANSWER);
        if (answer.isEmpty()) {
            deadEnds.add("dead end: `" + question + "` got no answer");
        }
        return answer.map(Line::text).orElse("");
    }

    private void follow(Instruction instruction) {
        if (instruction instanceof Instruction.Type(var command)) {
            type(command);
            return;
        }
        room.note("* by hand: " + instruction);
        if (instruction instanceof Instruction.Shell(var host, var line)) {
            events.add("by hand: " + line.split(" ", 2)[0]);
            MemoryStage.runOn(stage.cluster, host, line);
        }
    }

    private void type(String command) {
        if (command.startsWith(RESTORE)) {
            notePromises();
        }
        var before = served();
        var copies = listCopies();
        var answer = runs.open().isPresent() && Operator.isOrder(command) ? runs.order(command) : runs.ask(command);
        var outcome = Operator.outcomeOf(answer);
        events.add("ran: " + command.replaceFirst("^(\\S+ [a-z]+).*", "$1") + ", " + outcome);
        var after = served();
        if (answer.filter(line -> line.kind().equals("run")).isEmpty()) {
            deadEnds.add("dead end: the bot offered `" + command + "` and refused it");
        } else if (after.isPresent()
                && outcome.equals("done")
                && REPLACES_DATA.matcher(command).matches()) {
            if (hasSecondStep || clients.hasDeletedByMistake()) {
                unjudged = unjudged.or(() -> Optional.of(new Rebuild(command, copies)));
            } else {
                judge.judgeChoice(
                        command, command.startsWith("restore") ? before : Optional.empty(), copies, after.get());
            }
        } else if (after.isPresent() && before.isPresent() && command.startsWith("restore keys")) {
            judge.judgeRestoredKeys(command, before.get(), copies, after.get());
            clients.forgetMistake();
        }
    }

    private void notePromises() {
        listOffers().forEach(offer -> judge.notePromise(offer.word(), offer.values(), stage.clock.now()));
    }

    private void judgePromises() {
        judge.judgePromises(
                word -> stage.obtain(word).map(DataClients::valuesOf), listCopiesOfBot(), stage.clock.now());
    }

    /// Asks `snapshots`. A replayed snapshot is left out, because it only stands for a moment of the log.
    private List<Offer> listOffers() {
        var named = FILE.matcher(askForSnapshots())
                .results()
                .map(MatchResult::group)
                .toList();
        var offers = new ArrayList<Offer>();
        var files = stage.etcd.readSnapshots();
        stage.etcd.listSnapshots().stream()
                .filter(one -> named.contains(one.fileName()) && !one.isReplayed())
                .forEach(one -> offers.add(
                        new Offer(one.fileName(), one.at(), DataClients.valuesOf(files.get(one.fileName())))));
        var spans = stage.listSpans();
        var moments = new TreeMap<Instant, ModelData>();
        stage.etcd.readLog().forEach(moment -> moments.put(moment.at(), moment.data()));
        moments.forEach((at, data) -> {
            if (spans.stream().anyMatch(span -> span.contains(new RestorePoint.AtTime(at)))) {
                offers.add(new Offer(at.toString(), at, DataClients.valuesOf(data)));
            }
        });
        return offers;
    }

    private Optional<Map<String, String>> served() {
        return stage.etcd.served().map(DataClients::valuesOf);
    }

    /// The cluster that serves is among the disks.
    private List<Copy> listCopies() {
        var copies = new ArrayList<>(listCopiesOfBot());
        stage.etcd.readDisks().forEach((name, data) -> copies.add(new Copy(name, DataClients.valuesOf(data))));
        return copies;
    }

    private List<Copy> listCopiesOfBot() {
        var copies = new ArrayList<Copy>();
        stage.etcd.readSnapshots().forEach((name, data) -> copies.add(new Copy(name, DataClients.valuesOf(data))));
        // The model also notes what `changes` has read of etcd's history, and nobody can restore that.
        var logged = night.schedule().changeLog().isPresent() ? stage.etcd.readLog() : List.<ModelCluster.Logged>of();
        for (var moment : logged) {
            var name = "the log at revision " + moment.data().revision() + " of " + moment.at();
            copies.add(new Copy(name, DataClients.valuesOf(moment.data())));
        }
        return copies;
    }
}
