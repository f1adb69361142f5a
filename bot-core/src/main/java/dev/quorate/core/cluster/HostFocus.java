package dev.quorate.core.cluster;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a plan already knows of the host that it works on: the unit and the data directory. A look with a
/// focus does not search for them, so it still sees the directory while the unit is masked and systemd
/// computes nothing.
public record HostFocus(Address address, String unit, String dataDirectory, String walDirectory) {
    /// The focus of a member whose log lies with its data. `walDirectory` is empty then.
    public HostFocus(Address address, String unit, String dataDirectory) {
        this(address, unit, dataDirectory, "");
    }

    /// What a person types to set the member's data aside. It deletes and overwrites nothing.
    public String moveAside(String suffix) {
        return Stream.of(dataDirectory + "/member", walDirectory)
                .filter(path -> !path.isEmpty())
                .map(path -> "mv -nT " + path + " " + path + "." + suffix)
                .collect(Collectors.joining("; "));
    }

    /// This text is part of a plan's digest, and stored plans have no `walDirectory`.
    @Override
    public String toString() {
        return "HostFocus[address=" + address + ", unit=" + unit + ", dataDirectory=" + dataDirectory
                + (walDirectory.isEmpty() ? "" : ", walDirectory=" + walDirectory) + "]";
    }
}
