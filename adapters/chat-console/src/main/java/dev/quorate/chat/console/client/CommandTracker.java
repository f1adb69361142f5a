package dev.quorate.chat.console.client;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Tracks a script's command: follows its thread and every run mentioned there, and decides when the command is
/// finished. It only evaluates lines; it neither waits nor prints.
final class CommandTracker {
    private static final int MOST_OTHERS = 2000;

    /// Whether the command is finished.
    sealed interface CommandState {}

    record Unfinished() implements CommandState {}

    /// The card shows that the run is over. The closing message is still on its way, or was lost with the bot.
    record AlmostFinished(int exitCode) implements CommandState {}

    record Finished(int exitCode) implements CommandState {}

    private final String thread;
    private final boolean noWait;
    private final Set<String> runs = new HashSet<>();
    private final List<ChatLine> others = new ArrayList<>();
    private boolean isRequester;
    private String voter = "";
    private CommandState commandState = new Unfinished();

    CommandTracker(String thread, boolean noWait) {
        this.thread = thread;
        this.noWait = noWait;
    }

    CommandState verdict() {
        return commandState;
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
            updateVerdict(line);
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
            updateVerdict(line);
        });
    }

    private boolean isOwn(ChatLine line) {
        return line.thread().equals(thread);
    }

    private void updateVerdict(ChatLine line) {
        if (commandState instanceof Finished) {
            return;
        }
        switch (line.kind()) {
            case "answer" -> onAnswer(line, ChatExitCode.GOOD);
            case "health" -> onAnswer(line, line.flag("healthy") ? ChatExitCode.GOOD : ChatExitCode.BAD);
            case "refusal", "error" -> onAnswer(line, ChatExitCode.BAD);
            case "plan" -> onPlan(line);
            case "card" -> onCard(line);
            case "vote" -> onVote(line);
            case "run" -> onRun(line);
            default -> commandState = commandState instanceof AlmostFinished ? commandState : new Unfinished();
        }
    }

    /// An answer finishes a question. During a run it is just one line of many.
    private void onAnswer(ChatLine line, int exitCode) {
        if (isOwn(line) && !hasRun() && !line.flag("more")) {
            commandState = new Finished(exitCode);
        }
    }

    /// A plan without a run is a preview. Nobody was asked to approve, so nothing follows.
    private void onPlan(ChatLine line) {
        if (line.run().isEmpty()) {
            onAnswer(line, ChatExitCode.GOOD);
            return;
        }
        isRequester = isRequester || isOwn(line);
        if (noWait && isOwn(line)) {
            commandState = new Finished(ChatExitCode.GOOD);
        } else {
            onCard(line);
        }
    }

    /// Our part is also finished if the card has our vote and waits for other approvers.
    private void onCard(ChatLine line) {
        var exitCode = line.exitCode();
        if (exitCode.isPresent()) {
            commandState = new AlmostFinished(exitCode.get());
        } else if (line.state().equals("waiting") && line.awaitsOtherApprovers(voter)) {
            commandState = new Finished(ChatExitCode.GOOD);
        }
    }

    /// The client that asked for the plan keeps waiting, however others vote.
    private void onVote(ChatLine line) {
        if (!isOwn(line) || isRequester) {
            return;
        }
        if (!line.flag("counted")) {
            commandState = new Finished(ChatExitCode.BAD);
        } else if (noWait) {
            commandState = new Finished(ChatExitCode.GOOD);
        } else {
            voter = line.text("person");
        }
    }

    /// A paused run is not finished: the bot resumes it automatically when it is back.
    private void onRun(ChatLine line) {
        var exitCode = line.exitCode();
        if (exitCode.isPresent()) {
            commandState = new Finished(exitCode.get());
        } else if (noWait && isOwn(line)) {
            commandState = new Finished(ChatExitCode.GOOD);
        } else {
            commandState = new Unfinished();
        }
    }
}
