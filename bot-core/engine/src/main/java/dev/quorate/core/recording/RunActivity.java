package dev.quorate.core.recording;

import dev.quorate.core.run.RunProgress;
import dev.quorate.core.run.RunState;
import java.util.List;
import java.util.Map;

/// The runs of all clusters, for metrics.
///
/// - `closed`: how many have ended in each way since this engine was made
public record RunActivity(List<RunProgress> open, Map<RunState, Long> closed) {

    public RunActivity {
        open = List.copyOf(open);
        closed = Map.copyOf(closed);
    }
}
