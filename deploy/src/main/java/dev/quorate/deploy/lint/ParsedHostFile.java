package dev.quorate.deploy.lint;

import dev.quorate.deploy.check.CheckLine;
import java.util.List;

/// The result of reading a file: the units in it, and the check lines about the file itself.
record ParsedHostFile(List<SystemdUnit> units, List<EnvironmentFile> environmentFiles, List<CheckLine> lines) {
    ParsedHostFile(List<SystemdUnit> units, List<CheckLine> lines) {
        this(units, List.of(), lines);
    }

    ParsedHostFile {
        units = List.copyOf(units);
        environmentFiles = List.copyOf(environmentFiles);
        lines = List.copyOf(lines);
    }

    static ParsedHostFile failed(CheckLine why) {
        return new ParsedHostFile(List.of(), List.of(why));
    }
}
