package dev.quorate.core.cluster.past;

import dev.quorate.core.cluster.data.Sighting;
import java.util.Optional;

/// Whether a cluster still serves the history that the bot has seen.
public sealed interface Continuity {
    /// The evidence was not read in this observation, as without a quorum.
    static Continuity unchecked() {
        return new Unknown(Optional.empty());
    }

    record Same() implements Continuity {}

    /// It stays so until the data is brought back or given up, whatever clients write.
    record Broken(HistoryBreak what) implements Continuity {}

    /// This is neither an alarm nor a reason to give up a copy. `unconfirmed` is the sighting whose evidence a
    /// compaction has removed. A member that has been down since may have more of it than the cluster.
    record Unknown(Optional<Sighting> unconfirmed) implements Continuity {}

    default Optional<HistoryBreak> openBreak() {
        return this instanceof Broken(var what) ? Optional.of(what) : Optional.empty();
    }
}
