package dev.quorate.core.cluster;

import java.util.List;
/// What is read on a host only to find a cause.
///
/// - `log`: the last lines, the oldest first

public record HostExam(List<LogLine> log) {

    public HostExam {
        log = List.copyOf(log);
    }
}
