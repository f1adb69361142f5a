package dev.quorate.core.plan;

import dev.quorate.core.assessment.hosts.Repairs;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.settings.ShellWords;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a plan's drop-in changes in a unit's `ExecStart`. Any word of the host's own command can be a password, so
/// people are shown only the words that the plan adds, and the names of the flags that it removes.
///
/// - `before`, `after`: the words of the command without and with the drop-in
public record ExecStartEdit(Action.WriteDropIn write, List<String> before, List<String> after) {
    private static final Pattern COMMAND_LINE = Pattern.compile("(?m)^ExecStart=.+\n");

    /// Only these words are the plan's own. A stored plan may also differ by the values of the unit's variables.
    private static final Pattern OWN_WORD = Pattern.compile("(?:--env=ETCD_|--)(?i:"
            + SettingsRedactor.PLAN_KEYS.replace("-", "[-_]") + "=[\\w.:/=,\\[\\]-]*|discovery[\\w-]*=)"
            + "|--config-file=" + Repairs.SETTINGS + "/[\\w.-]+");

    /// Prints the unit's last `ExecStart` as one line, with a blank after each word.
    private static final String READ_COMMAND = "{ gsub(/[\\t\\r"
        + "]/, \" \") } /^ *[#;]/ { next } { line = line $0 } sub(/\\\\ *$/, \" \", line) { next } sub(/^ *ExecStart"
        + " *= */, \"\", line) { last = line } { line = \"\" } END { print \"ExecStart=\" last \" \" }";

    /// For `sed -E`: a word of a unit file, and a piece of a flag's value, which may be inside the text of `sh -c`.
    private static final String WORD = "(\"([^\"\\\\]|\\\\.)*\"|'[^']*'|\\\\.|[^ \"'\\\\])+";

    private static final String VALUE_PART = "(\\\\?\"[^\" ]*\"|'[^' ]*'|[^ \"'\\\\])";

    /// Empty if the drop-in leaves the command as it is. The checks among `steps` have both commands.
    public static Optional<ExecStartEdit> of(Action.WriteDropIn write, List<Step> steps) {
        return COMMAND_LINE.matcher(write.content()).find()
                ? Optional.of(new ExecStartEdit(write, findWords(write, steps, false), findWords(write, steps, true)))
                : Optional.empty();
    }

    private static List<String> findWords(Action.WriteDropIn write, List<Step> steps, boolean withDropIn) {
        return steps.stream()
                .flatMap(step -> switch (step.after()) {
                    case HostCheck.Computed settings -> Stream.of(settings);
                    case HostCheck.RestartsFromLog restarts -> Stream.of(restarts.settings());
                    case Check _ -> Stream.empty();
                })
                .filter(settings -> settings.host().equals(write.host())
                        && settings.loadedDropIns().contains(write.path()) == withDropIn)
                .map(HostCheck.Computed::arguments)
                .findFirst()
                .orElse(List.of());
    }

    /// Returns the drop-in for reading, with a comment in place of the command.
    public String describeDropIn() {
        var removed = listRemovedFlags().stream().map(Flag::name).distinct().toList();
        var added = findAddedWords().values();
        var comment = "# ExecStart as on the host" + (removed.isEmpty() ? "" : ", without " + Amounts.list(removed))
                + (added.isEmpty() ? "\n" : ", with these words added:\n")
                + added.stream().map(word -> "#   " + word + "\n").collect(Collectors.joining());
        return String.join(comment, COMMAND_LINE.split(write.content(), 2));
    }

    /// Returns the commands that make the drop-in from the unit's own files. Empty if they would miss a change.
    public Optional<SettingsCopy> toCopy(HostView.UnitFacts unit) {
        var added = findAddedWords();
        if (unit.shellText().isEmpty()
                && !after.stream().allMatch(word -> before.contains(word) || added.containsValue(word))) {
            return Optional.empty();
        }
        var files = Stream.concat(Stream.of(unit.fragmentPath()), unit.loadedDropIns().stream());
        var read = HostShell.command(HostShell.command("awk", READ_COMMAND), files.toArray(String[]::new));
        var fits = new StringBuilder(read);
        var edit = new StringBuilder(read + " | sed -E -e ''");
        // The last flag of a name is etcd's: Docker's own `--name` comes before it.
        for (var flag : listRemovedFlags()) {
            fits.append(HostShell.command(" | grep -E", flag.toPattern()));
            edit.append(HostShell.command(" -e", "s#(.*)" + flag.toPattern() + (flag.isSwitch() ? "#\\1 #" : "#\\1#")));
        }
        added.forEach(
                (at, word) -> edit.append(HostShell.command(" -e", "s#^(" + WORD + " +){" + at + "}#&" + word + " #")));
        fits.append(" | grep -q '^ExecStart=[^ ]'")
                .append(HostShell.command(" || { echo", "I cannot edit the ExecStart of " + unit.name() + "."))
                .append("; false; }");
        var otherLines = COMMAND_LINE.matcher(write.content()).replaceFirst("").lines();
        var path = ShellWords.quote(write.path());
        var commands = HostShell.asRoot(
                write.host(),
                "install -D -m 0644 /dev/null " + path,
                HostShell.command("printf '%s\\n'", otherLines.toArray(String[]::new)) + " >>" + path,
                edit + " >>" + path);
        return Optional.of(new SettingsCopy(
                HostShell.asRoot(write.host(), fits.toString()).getFirst(), commands.getFirst(), false));
    }

    /// By their places in the new command.
    private SortedMap<Integer, String> findAddedWords() {
        var unused = new ArrayList<>(before);
        var added = new TreeMap<Integer, String>();
        for (var at = 0; at < after.size(); at++) {
            var word = after.get(at);
            if (!unused.remove(word) && OWN_WORD.matcher(word).matches()) {
                added.put(at, word);
            }
        }
        return added;
    }

    private List<Flag> listRemovedFlags() {
        var kept = new ArrayList<>(after);
        findAddedWords().reversed().keySet().forEach(at -> kept.remove((int) at));
        var keptNames = listFlags(kept).stream().map(Flag::name).collect(Collectors.toCollection(ArrayList::new));
        var removed = new ArrayList<Flag>();
        for (var flag : listFlags(before)) {
            if (!keptNames.remove(flag.name())) {
                removed.add(flag);
            }
        }
        return removed;
    }

    /// Includes those in the text of `sh -c`. Each variable stands for one plain word.
    private static List<Flag> listFlags(List<String> command) {
        var plain = command.stream().map(word -> word.replace('$', 'x')).toList();
        return ExecStartArguments.expandVariables(plain, Map.of()).stream()
                .map(word -> word.split("=", 2))
                .filter(parts -> parts[0].matches("--?[a-z][a-z0-9-]*"))
                .map(parts -> new Flag(
                        parts[0], parts.length == 2 ? "=" : ExecStartArguments.takesValue(parts[0]) ? " +" : ""))
                .toList();
    }

    /// `separator` is a pattern for what stands before its value, and is empty for a switch.
    private record Flag(String name, String separator) {
        boolean isSwitch() {
            return separator.isEmpty();
        }

        /// With a plain `=`, the mask would take the pattern for the value of a flag such as `--discovery-token`.
        String toPattern() {
            var quoted = "[\"']" + name + "[\"']";
            return switch (separator) {
                case "" -> " (" + name + "|" + quoted + ") ";
                case "=" -> " ([\"']" + name + "[=][^\"']*[\"']|" + name + "[=]" + VALUE_PART + "*)";
                default -> " (" + name + "|" + quoted + ") +" + VALUE_PART + "+";
            };
        }
    }
}
