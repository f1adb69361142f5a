package dev.quorate.core.command;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.keyvalue.ChangeKind;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.remedy.BotCommand;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/// The changes that `revert keys` is to undo: those that lead from one state of these keys to another.
///
/// - `from`: a moment's word, the name of a snapshot, or the word for a plan whose run is to be undone
/// - `to`: empty for now
/// - `includesChanged`: whether keys that have changed again after `to` are put back too
public record RevertRequest(
        KeyPattern keys, String from, Optional<String> to, Set<ChangeKind> kinds, boolean includesChanged) {

    /// With the id of a plan after it, this is the word for that plan.
    public static final String PLAN_WORD = "plan-";

    public static RevertRequest of(Ask ask) {
        var slots = ask.slots();
        return new RevertRequest(
                KeyPattern.parse(ask.word("PREFIX")).orElseThrow(),
                ask.word("WHEN"),
                slots.containsKey("END") ? Optional.of(ask.word("END")) : Optional.empty(),
                slots.containsKey("KIND") ? ChangeKind.parse(ask.word("KIND")).orElseThrow() : ChangeKind.ALL,
                slots.containsKey("changed"));
    }

    /// Returns the id of the plan whose run is to be undone.
    public Optional<String> plan() {
        return from.matches(PLAN_WORD + "\\p{XDigit}+")
                ? Optional.of(from.substring(PLAN_WORD.length()))
                : Optional.empty();
    }

    public BotCommand command() {
        return BotCommand.revertKeys(
                keys,
                from
                        + to.map(" to "::concat).orElse("")
                        + (kinds.equals(ChangeKind.ALL) ? "" : " only " + ChangeKind.toWord(kinds))
                        + (includesChanged ? " including changed" : ""));
    }

    /// People say both `from 54 to 57` and `from 57 to 54`. Each moment also gets the word that keeps its meaning.
    public RevertRequest inOrder(Instant now) {
        var first = RestorePoint.parse(from, now);
        var second = to.flatMap(word -> RestorePoint.parse(word, now));
        var start = first.map(RestorePoint::word).orElse(from);
        var end = second.map(RestorePoint::word).or(() -> to);

        return first.isPresent() && second.isPresent() && isLater(first.get(), second.get())
                ? new RevertRequest(keys, end.orElseThrow(), Optional.of(start), kinds, includesChanged)
                : new RevertRequest(keys, start, end, kinds, includesChanged);
    }

    private static boolean isLater(RestorePoint one, RestorePoint other) {
        return switch (one) {
            case RestorePoint.AtRevision(var revision) ->
                other instanceof RestorePoint.AtRevision(var earlier) && earlier < revision;
            case RestorePoint.AtTime(var time) ->
                other instanceof RestorePoint.AtTime(var earlier) && earlier.isBefore(time);
        };
    }
}
