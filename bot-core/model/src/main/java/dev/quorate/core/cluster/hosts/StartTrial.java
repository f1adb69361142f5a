package dev.quorate.core.cluster.hosts;

import java.util.List;
import java.util.stream.Stream;

/// The result of the preflight check of a running member: whether the files that its next start would read are
/// usable.
///
/// - `untried`: whole sentences about what could not be tried
public record StartTrial(List<Lack> lacks, List<String> untried) {
    public StartTrial {
        lacks = List.copyOf(lacks);
        untried = List.copyOf(untried);
    }

    /// `why` is a clause that names the file or the setting. `cure` is a sentence.
    public record Lack(Kind kind, String why, String cure) {}

    public enum Kind {
        FILE,
        SETTING,
        VERSION
    }

    public StartTrial and(StartTrial more) {
        return new StartTrial(
                Stream.concat(lacks.stream(), more.lacks.stream()).toList(),
                Stream.concat(untried.stream(), more.untried.stream()).toList());
    }
}
