package dev.quorate.core.notice;

import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.run.RunProgress;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// What a run has done to keys. Only the answer to its action knows that, because clients write on.
public final class KeyResultText {

    private KeyResultText() {}

    /// The step that writes keys can halt in its middle. Returns a sentence with a leading space if it has.
    static String describeUnfinished(RunProgress progress) {
        return progress.plan().restoresKeys()
                        && progress.begun() > progress.verified()
                        && progress.mark().step() == progress.begun()
                ? " Some of the plan's keys may be changed by now."
                : "";
    }

    /// Returns the last answer about keys, if it is from the run's present direction.
    static Optional<String> of(RunProgress progress, List<RunEntry> entries) {
        return entries.reversed().stream()
                .flatMap(entry -> entry.event() instanceof RunEvent.Acted acted ? Stream.of(acted) : Stream.empty())
                .filter(acted -> progress.plan()
                        .step(acted.mark().step())
                        .action()
                        .as(Action.OnKeys.class)
                        .isPresent())
                .findFirst()
                .filter(acted -> acted.mark().isUndo() == progress.mark().isUndo())
                .map(acted -> String.join(" ", acted.notes()));
    }

    /// Returns a sentence with the command that undoes this run, if its keys can be reverted once it is done.
    public static Optional<String> describeUndo(RunProgress progress) {
        return progress.plan().remarks().has(Remark.Kind.REVERTIBLE)
                ? Optional.of("To undo it within a day, say "
                        + BotCommand.revertRun(progress.digest().brief()) + ".")
                : Optional.empty();
    }
}
