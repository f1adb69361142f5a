package dev.quorate.core.notice;

import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.run.RunEntry;
import dev.quorate.core.run.RunEvent;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the defragmentations of a run have freed, and how long they took compared with the card's estimate.
final class DefragmentResultText {
    private DefragmentResultText() {}

    static boolean appliesTo(Plan plan) {
        return plan.actions(Action.Defragment.class).findAny().isPresent();
    }

    /// Returns a sentence for each member, each with a leading space.
    static String of(Plan plan, List<RunEntry> entries) {
        var text = new StringBuilder();
        Optional<Instant> begun = Optional.empty();
        Optional<Instant> confirmed = Optional.empty();
        for (var entry : entries) {
            if (entry.event() instanceof RunEvent.Intended) {
                begun = Optional.of(entry.at());
            } else if (entry.event() instanceof RunEvent.Acted) {
                confirmed = Optional.of(entry.at());
            } else if (entry.event() instanceof RunEvent.Verified proven
                    && !proven.mark().isUndo()) {
                var one = plan.step(proven.mark().step()).action().as(Action.Defragment.class);
                if (one.isPresent()) {
                    text.append(' ')
                            .append(proven.proof())
                            .append(describePause(one.get(), begun, confirmed, entry.at()));
                }
                begun = Optional.empty();
                confirmed = Optional.empty();
            }
        }
        return text.toString();
    }

    /// Without etcd's answer, only the observation that found the member back tells when the pause was over.
    private static String describePause(
            Action.Defragment one, Optional<Instant> begun, Optional<Instant> confirmed, Instant proven) {
        return begun.map(from -> " and paused " + (confirmed.isPresent() ? "" : "at most ")
                        + Amounts.seconds(
                                Duration.between(from, confirmed.orElse(proven)).abs())
                        + " (estimated: " + Amounts.seconds(Duration.ofMillis(one.foretoldMillis())) + ").")
                .orElse(", and needed no defragmentation from me.");
    }
}
