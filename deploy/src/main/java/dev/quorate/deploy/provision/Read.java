package dev.quorate.deploy.provision;

import dev.quorate.deploy.check.CheckLine;
import java.util.List;

/// The result of reading a file: the units in it, and findings about the file itself.
record Read(List<HostUnit> units, List<EnvironmentFile> environmentFiles, List<CheckLine> findings) {
    Read(List<HostUnit> units, List<CheckLine> findings) {
        this(units, List.of(), findings);
    }

    Read {
        units = List.copyOf(units);
        environmentFiles = List.copyOf(environmentFiles);
        findings = List.copyOf(findings);
    }

    static Read nothing(CheckLine why) {
        return new Read(List.of(), List.of(why));
    }
}
