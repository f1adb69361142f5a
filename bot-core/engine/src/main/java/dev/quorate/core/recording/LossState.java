package dev.quorate.core.recording;

import dev.quorate.core.history.HistoryMark;
import dev.quorate.core.history.LostHistory;
import java.util.Optional;

/// Whether a cluster lacks data that it had. It is derived from the stored mark and break, and from the runs.
/// [LossTransition] has the rules that lead from one state to another.
sealed interface LossState {

    /// No loss is open.
    record Intact() implements LossState {}

    /// A recovery has ended this loss, and the cluster was not checked since.
    record Recovered(LostHistory ended) implements LossState {}

    /// A loss is open, and the cluster has no data that a return of the lost data would replace.
    record Emptied(LostHistory open) implements LossState {}

    /// A loss is open, and the cluster serves other data.
    record Diverged(LostHistory open) implements LossState {}

    /// `mark` is that of the history which the cluster serves now.
    static LossState of(Optional<HistoryMark> mark, Optional<LostHistory> open, Optional<LostHistory> recovered) {
        if (open.isEmpty()) {
            return recovered.isPresent() ? new Recovered(recovered.get()) : new Intact();
        }
        return mark.isPresent() && mark.get().hasData() ? new Diverged(open.get()) : new Emptied(open.get());
    }
}
