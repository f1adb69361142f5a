package dev.quorate.chat.console.client;

import com.google.common.collect.EvictingQueue;
import dev.quorate.core.layout.HostOutputLayout;
import dev.quorate.core.run.OutputGapMarker;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/// Picks the few lines of the hosts' journals that a terminal shows during one step. A terminal cannot edit a message
/// as a chat does, so it decides on each line as it arrives.
final class JournalExcerpt {
    /// Milestones and faults each have this limit, so that neither crowds out the other.
    private static final int MAX_OF_A_KIND = 5;

    private static final int MAX_LAST_LINES = 5;

    private final Set<String> milestones = new HashSet<>();
    private final Set<String> faults = new HashSet<>();
    private final Queue<ChatLine> lastHidden = EvictingQueue.create(MAX_LAST_LINES);

    /// Takes the step's next line, and returns whether to show it now. Of similar lines only the first is shown.
    boolean accept(ChatLine line) {
        var text = line.text("text");
        var isFault = HostOutputLayout.isError(text) || OutputGapMarker.isMarker(text);
        var shown = isFault ? faults : milestones;
        if ((isFault || HostOutputLayout.isMilestone(text))
                && shown.size() < MAX_OF_A_KIND
                && shown.add(line.text("host") + " " + HostOutputLayout.similarityKey(text))) {
            return true;
        }
        lastHidden.add(line);
        return false;
    }

    /// Returns the last lines that were not shown. They may explain a halt.
    List<ChatLine> lastHiddenLines() {
        return List.copyOf(lastHidden);
    }
}
