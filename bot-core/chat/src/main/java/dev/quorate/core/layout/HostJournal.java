package dev.quorate.core.layout;

import dev.quorate.core.notice.Notice;
import java.util.List;

/// The whole journal of a host during one attempt at a step. `about` names the source; the lines in `about` are
/// ignored.
public record HostJournal(Notice.HostLines about, List<String> lines) {
    public HostJournal {
        lines = List.copyOf(lines);
    }
}
