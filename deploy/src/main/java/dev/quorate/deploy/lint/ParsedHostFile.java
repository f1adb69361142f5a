package dev.quorate.deploy.lint;

import dev.quorate.deploy.check.CheckLine;
import java.util.List;

/// The result of reading a file: the units in it, and the check lines about the file itself.
record ParsedHostFile(List<SystemdUnit> units, List<EnvironmentFile> environmentFiles, List<CheckLine> lines) {

    ParsedHostFile {
        units = List.copyOf(units);
        environmentFiles = List.copyOf(environmentFiles);
        lines = List.copyOf(lines);
    }

    static ParsedHostFile failed(CheckLine why) {
        return new ParsedHostFile(List.of(), List.of(), List.of(why));
    }

    /// Returns the lines about the file itself. A file that has a part in a failure is not called `ok`.
    List<CheckLine> linesGiven(List<SystemdUnit> failedUnits, List<EnvironmentFile> failedEnvironments) {
        var hasFailed = lines.stream().anyMatch(CheckLine::isFailure)
                || units.stream().anyMatch(failedUnits::contains)
                || environmentFiles.stream().anyMatch(failedEnvironments::contains);
        return lines.stream()
                .filter(line -> !hasFailed || line.level() != CheckLine.Level.OK)
                .toList();
    }
}
