package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.settings.ShellWords;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The unit and data directory that a plan already knows on its host. An observation with a focus does not search
/// for them, so it still sees the directory while the unit is masked and systemd reports no settings.
public record HostFocus(Address address, String unit, String dataDirectory, String walDirectory) {

    /// Returns the shell command that sets the member's data aside. It deletes and overwrites nothing.
    public String moveAside(String suffix) {
        return moveCommand("", "." + suffix);
    }

    /// Returns the shell command that undoes `moveAside`.
    public String moveBackCommand(String suffix) {
        return moveCommand("." + suffix, "");
    }

    private String moveCommand(String from, String to) {
        return Stream.of(dataDirectory + "/member", walDirectory)
                .filter(path -> !path.isEmpty())
                .map(path -> "mv -nT " + ShellWords.quote(path + from) + " " + ShellWords.quote(path + to))
                .collect(Collectors.joining("; "));
    }
}
