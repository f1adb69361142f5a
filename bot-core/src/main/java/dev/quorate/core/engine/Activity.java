package dev.quorate.core.engine;

import dev.quorate.core.run.Progress;
import dev.quorate.core.run.RunState;
import java.util.List;
import java.util.Map;

/// The runs of all clusters, for metrics.
///
/// - `closed`: how many have ended in each way since this engine was made
public record Activity(List<Progress> open, Map<RunState, Long> closed) {

    public Activity {
        open = List.copyOf(open);
        closed = Map.copyOf(closed);
    }
}
