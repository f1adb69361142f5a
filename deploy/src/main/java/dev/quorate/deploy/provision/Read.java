package dev.quorate.deploy.provision;

import dev.quorate.deploy.check.CheckLine;
import java.util.List;

/// The result of reading a file: the units in it, and the check lines about the file itself.
record Read(List<HostUnit> units, List<EnvironmentFile> environmentFiles, List<CheckLine> lines) {
    Read(List<HostUnit> units, List<CheckLine> lines) {
        this(units, List.of(), lines);
    }

    Read {
        units = List.copyOf(units);
        environmentFiles = List.copyOf(environmentFiles);
        lines = List.copyOf(lines);
    }

    static Read nothing(CheckLine why) {
        return new Read(List.of(), List.of(why));
    }
}
