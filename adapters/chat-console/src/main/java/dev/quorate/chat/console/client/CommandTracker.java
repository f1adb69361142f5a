package dev.quorate.chat.console.client;

import com.google.common.collect.EvictingQueue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/// Tracks a script's command: follows its thread and every run mentioned there, and decides when the command is
/// finished. It only evaluates lines; it neither waits nor prints.
final class CommandTracker {
    private static final int MAX_OTHER_LINES = 2000;

    /// Whether the command is finished.
    sealed interface CommandState {}

    record Unfinished() implements CommandState {}

    /// The card shows that the run is over. The closing message is still on its way, or was lost with the bot.
    record AlmostFinished(int exitCode) implements CommandState {}

    record Finished(int exitCode) implements CommandState {}

    private final String thread;
    private final boolean noWait;
    private final Set<String> followedRuns = new HashSet<>();
    private final Queue<ChatLine> otherThreadLines = EvictingQueue.create(MAX_OTHER_LINES);
    private boolean isRequester;
    private String voter = "";
    private CommandState commandState = new Unfinished();

    CommandTracker(String thread, boolean noWait) {
        this.thread = thread;
        this.noWait = noWait;
    }

    CommandState commandState() {
        return commandState;
    }

    /// Checks whether there is a run, which continues even if the connection breaks.
    boolean hasRun() {
        return !followedRuns.isEmpty();
    }

    /// Takes the room's next line and returns the lines to print. Our thread may name a run after its first lines
    /// arrived in another thread, so lines of other threads are kept until then.
    List<ChatLine> accept(ChatLine line) {
        if (isInOwnThread(line) || followedRuns.contains(line.run())) {
            var isNewRun = !line.run().isEmpty() && followedRuns.add(line.run());
            var shown = new ArrayList<ChatLine>(List.of(line));
            updateState(line);
            if (isNewRun) {
                shown.addAll(0, replayMissedLines(line.run()));
            }
            return shown;
        }
        otherThreadLines.add(line);
        return List.of();
    }

    private List<ChatLine> replayMissedLines(String run) {
        var missed =
                otherThreadLines.stream().filter(line -> line.run().equals(run)).toList();
        otherThreadLines.removeAll(missed);
        missed.forEach(this::updateState);
        return missed;
    }

    private boolean isInOwnThread(ChatLine line) {
        return line.thread().equals(thread);
    }

    private void updateState(ChatLine line) {
        if (commandState instanceof Finished) {
            return;
        }
        switch (line.kind()) {
            case "answer" -> onAnswer(line, ChatExitCode.SUCCESS);
            case "health" -> onAnswer(line, line.flag("healthy") ? ChatExitCode.SUCCESS : ChatExitCode.FAILURE);
            case "refusal", "error" -> onAnswer(line, ChatExitCode.FAILURE);
            case "plan" -> onPlan(line);
            case "card" -> onCard(line);
            case "vote" -> onVote(line);
            case "run" -> onRun(line);
            default -> commandState = commandState instanceof AlmostFinished ? commandState : new Unfinished();
        }
    }

    /// An answer finishes a question. During a run it is just one line of many.
    private void onAnswer(ChatLine line, int exitCode) {
        if (isInOwnThread(line) && !hasRun() && !line.flag("more")) {
            commandState = new Finished(exitCode);
        }
    }

    /// A plan without a run is a preview. Nobody was asked to approve, so nothing follows.
    private void onPlan(ChatLine line) {
        if (line.run().isEmpty()) {
            onAnswer(line, ChatExitCode.SUCCESS);
            return;
        }
        isRequester = isRequester || isInOwnThread(line);
        if (noWait && isInOwnThread(line)) {
            commandState = new Finished(ChatExitCode.SUCCESS);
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
            commandState = new Finished(ChatExitCode.SUCCESS);
        }
    }

    /// The client that asked for the plan keeps waiting, however others vote.
    private void onVote(ChatLine line) {
        if (!isInOwnThread(line) || isRequester) {
            return;
        }
        if (!line.flag("counted")) {
            commandState = new Finished(ChatExitCode.FAILURE);
        } else if (noWait) {
            commandState = new Finished(ChatExitCode.SUCCESS);
        } else {
            voter = line.text("person");
        }
    }

    /// A paused run is not finished: the bot resumes it automatically when it is back.
    private void onRun(ChatLine line) {
        var exitCode = line.exitCode();
        if (exitCode.isPresent()) {
            commandState = new Finished(exitCode.get());
        } else if (noWait && isInOwnThread(line)) {
            commandState = new Finished(ChatExitCode.SUCCESS);
        } else {
            commandState = new Unfinished();
        }
    }
}
