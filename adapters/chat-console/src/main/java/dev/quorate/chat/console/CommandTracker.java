package dev.quorate.chat.console;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Tracks a script's command: follows its thread and every run mentioned there, and decides when the command is
/// finished. It only evaluates lines; it neither waits nor prints.
final class CommandTracker {
    private static final int MOST_OTHERS = 2000;

    /// Whether the command is finished.
    sealed interface Verdict {}

    record GoOn() implements Verdict {}

    /// The card shows that the run is over. The closing message is still on its way, or was lost with the bot.
    record Soon(int exitCode) implements Verdict {}

    record Finished(int exitCode) implements Verdict {}

    private final String thread;
    private final boolean noWait;
    private final Set<String> runs = new HashSet<>();
    private final List<ChatLine> others = new ArrayList<>();
    private boolean roomLine;
    private String voter = "";
    private Verdict verdict = new GoOn();

    CommandTracker(String thread, boolean noWait) {
        this.thread = thread;
        this.noWait = noWait;
    }

    Verdict verdict() {
        return verdict;
    }

    /// Checks whether there is a run, which continues even if the connection breaks.
    boolean hasRun() {
        return !runs.isEmpty();
    }

    /// Takes the room's next line and returns the lines to print. Our thread may name a run after its first lines
    /// arrived in another thread, so lines of other threads are kept until then.
    List<ChatLine> accept(ChatLine line) {
        if (isOwn(line) || runs.contains(line.run())) {
            var fresh = !line.run().isEmpty() && runs.add(line.run());
            var shown = new ArrayList<ChatLine>(List.of(line));
            judge(line);
            if (fresh) {
                catchUp(line.run(), shown);
            }
            return shown;
        }
        others.add(line);
        if (others.size() > MOST_OTHERS) {
            others.removeFirst();
        }
        return List.of();
    }

    private void catchUp(String run, List<ChatLine> shown) {
        var missed = others.stream().filter(line -> line.run().equals(run)).toList();
        others.removeAll(missed);
        missed.forEach(line -> {
            shown.add(line);
            judge(line);
        });
    }

    private boolean isOwn(ChatLine line) {
        return line.thread().equals(thread);
    }

    private void judge(ChatLine line) {
        if (verdict instanceof Finished) {
            return;
        }
        switch (line.kind()) {
            case "answer" -> answered(line, ExitCode.GOOD);
            case "health" -> answered(line, line.flag("healthy") ? ExitCode.GOOD : ExitCode.BAD);
            case "refusal", "error" -> answered(line, ExitCode.BAD);
            case "plan" -> plan(line);
            case "card" -> card(line);
            case "vote" -> vote(line);
            case "run" -> run(line);
            default -> verdict = verdict instanceof Soon ? verdict : new GoOn();
        }
    }

    /// An answer finishes a question. During a run it is just one line of many.
    private void answered(ChatLine line, int exitCode) {
        if (isOwn(line) && !hasRun() && !line.flag("more")) {
            verdict = new Finished(exitCode);
        }
    }

    /// A plan without a run is a preview. Nobody was asked to approve, so nothing follows.
    private void plan(ChatLine line) {
        if (line.run().isEmpty()) {
            answered(line, ExitCode.GOOD);
            return;
        }
        roomLine = roomLine || isOwn(line);
        if (noWait && isOwn(line)) {
            verdict = new Finished(ExitCode.GOOD);
        } else {
            card(line);
        }
    }

    /// Our part is also finished if the card has our vote and waits for other approvers.
    private void card(ChatLine line) {
        if (line.isOverWell()) {
            verdict = new Soon(ExitCode.GOOD);
        } else if (line.isOverBadly()) {
            verdict = new Soon(ExitCode.BAD);
        } else if (line.wantsSomebody()) {
            verdict = new Soon(ExitCode.PERSON);
        } else if (line.state().equals("waiting") && line.lacksOthersThan(voter)) {
            verdict = new Finished(ExitCode.GOOD);
        }
    }

    /// The client that asked for the plan keeps waiting, however others vote.
    private void vote(ChatLine line) {
        if (!isOwn(line) || roomLine) {
            return;
        }
        if (!line.flag("counted")) {
            verdict = new Finished(ExitCode.BAD);
        } else if (noWait) {
            verdict = new Finished(ExitCode.GOOD);
        } else {
            voter = line.text("person");
        }
    }

    /// A paused run is not finished: the bot resumes it automatically when it is back.
    private void run(ChatLine line) {
        if (line.isOverWell()) {
            verdict = new Finished(ExitCode.GOOD);
        } else if (line.isOverBadly()) {
            verdict = new Finished(ExitCode.BAD);
        } else if (line.wantsSomebody()) {
            verdict = new Finished(ExitCode.PERSON);
        } else if (noWait && isOwn(line)) {
            verdict = new Finished(ExitCode.GOOD);
        } else {
            verdict = new GoOn();
        }
    }
}
