package dev.quorate.core.plan;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.UnitCommands;
import dev.quorate.core.settings.ManifestEdits;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// The command that makes a plan's settings file from the host's own file. A room is never shown the host's settings,
/// so a script cannot hold the file's text.
///
/// - `precondition`: a command that fails if the host's file does not fit
/// - `isExact`: whether the copy has the planned bytes
public record SettingsCopy(String precondition, String command, boolean isExact) {

    private static final Pattern FLAG_LINE = Pattern.compile("\"--([a-z-]+)=([^\"]*)\"");

    /// A learner passes no probe, and would be killed in the middle of its transfer.
    private static final String DROP_PROBES =
            "awk '/^ ? ? ? ?[^ ]/ { probe = /^    (liveness|startup)Probe:/ } !probe'";

    /// Empty if the file cannot be made that way.
    public static Optional<SettingsCopy> of(Action.WriteSettings write, HostView.UnitFacts unit) {
        return Container.isKubelet(unit.name())
                ? Optional.of(ofManifest(write))
                : unit.configFile().flatMap(file -> ofConfigFile(write, file));
    }

    static SettingsCopy ofManifest(Action.WriteSettings write) {
        var settings = new TreeMap<String, String>();
        FLAG_LINE
                .matcher(SettingsRedactor.redact(write.content()))
                .results()
                .forEach(flag -> settings.put(SettingNames.toVariable(flag.group(1)), flag.group(2)));
        var manifest = " \"$(" + UnitCommands.FIND_MANIFEST + ")\"";
        var fits = HostShell.command("grep -cE", ManifestEdits.PROGRAM_LINE) + manifest;
        var edit = "sed -E " + ManifestEdits.replace(settings) + manifest + " | " + DROP_PROBES;
        return new SettingsCopy(HostShell.asRoot(write.host(), fits).getFirst(), append(write, List.of(edit)), false);
    }

    /// The copy has some of the file's lines in their order, and then the plan's own. Like an observation, it leaves
    /// out the line breaks at the file's end.
    static Optional<SettingsCopy> ofConfigFile(Action.WriteSettings write, HostView.ConfigFile file) {
        var wanted = new ArrayList<>(List.of(write.content().split("\n")));
        var own = List.of(file.text().split("\n"));
        var edit = new StringBuilder(" | sed -e ''");
        for (var at = 0; at < own.size(); at++) {
            if (!wanted.isEmpty() && own.get(at).equals(wanted.getFirst())) {
                wanted.removeFirst();
            } else {
                edit.append(" -e ").append(at + 1).append('d');
            }
        }
        if (wanted.isEmpty() || !SettingsRedactor.showsAll(String.join("\n", wanted) + "\n")) {
            return Optional.empty();
        }
        var read = HostShell.command("printf '%s\\n' \"$(cat", file.path()) + ")\"";
        var parts = List.of(read + edit, HostShell.command("printf '%s\\n'", wanted.toArray(String[]::new)));
        var fits = read + " | sha256sum | grep -q " + Sha256.of(String.join("\n", own) + "\n")
                + HostShell.command(" || { echo", file.path() + " has changed since the preview.") + "; false; }";
        return Optional.of(
                new SettingsCopy(HostShell.asRoot(write.host(), fits).getFirst(), append(write, parts), true));
    }

    private static String append(Action.WriteSettings write, List<String> parts) {
        var commands = new ArrayList<String>();
        commands.add(HostShell.command("install -D -m 0600 /dev/null", write.path()));
        parts.forEach(part -> commands.add(part + " >>" + ShellWords.quote(write.path())));
        commands.add(HostShell.command("chown", write.owner() + ":", write.path()));
        return HostShell.asRoot(write.host(), commands).getFirst();
    }
}
