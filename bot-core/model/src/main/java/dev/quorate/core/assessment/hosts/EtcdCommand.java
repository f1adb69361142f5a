package dev.quorate.core.assessment.hosts;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.settings.SettingNames;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// What a unit's next start would hand to etcd itself.
///
/// - `program`: as the unit or the container names it
/// - `words`: all that follows the program
/// - `variables`: those that stand for a flag, by its name; none if a configuration file overrules them
public record EtcdCommand(String program, List<String> words, NavigableMap<String, String> variables) {

    private static final Pattern ETCD_BINARY = Pattern.compile("(?:[\\w./-]*/)?etcd2?");
    private static final Pattern SHELL_SYNTAX = Pattern.compile("[$`;|&<>\\\\]");

    public EtcdCommand {
        words = List.copyOf(words);
        variables = new TreeMap<>(variables);
    }

    /// Empty if a wrapper or the image decides what etcd gets, or a shell that has more to do than to start it.
    public static Optional<EtcdCommand> of(HostView.UnitFacts unit) {
        var all = unit.startWords();
        var isShell = unit.container().isEmpty() && unit.shellText().isPresent();
        var own = isShell
                ? all.stream()
                        .skip(2)
                        .dropWhile(word -> word.equals("exec") || word.matches("\\w+=.*"))
                        .toList()
                : all;
        if (own.isEmpty()
                || !ETCD_BINARY.matcher(own.getFirst()).matches()
                || (isShell && own.stream().anyMatch(SHELL_SYNTAX.asPredicate()))) {
            return Optional.empty();
        }
        var variables = new TreeMap<String, String>();
        unit.startEnvironment().forEach((name, value) -> {
            if (SettingNames.isVariable(name)
                    && name.matches("[A-Z]+_[A-Z0-9_]+")
                    && !value.isEmpty()
                    && unit.configFile().isEmpty()) {
                variables.put(SettingNames.toFlag(name), value);
            }
        });
        return Optional.of(new EtcdCommand(own.getFirst(), own.subList(1, own.size()), variables));
    }

    /// Returns the host's unit if it tells the value of this flag, or that the flag is not set. A wrapper script or
    /// an image may set a flag that the unit does not show.
    public static Optional<HostView.UnitFacts> findUnitShowing(String flag, Address host, ClusterState seen) {
        var isInScript = seen.facts(host).stream()
                .flatMap(facts -> facts.symptoms().scriptFlags().stream())
                .anyMatch(word -> word.equals(SettingNames.toVariable(flag)) || word.equals("--" + flag));
        return seen.unit(host)
                .filter(unit -> !unit.masked())
                .filter(unit -> unit.configFile().isPresent()
                        || (!isInScript
                                && (unit.setting(SettingNames.toVariable(flag)).isPresent()
                                        || showsAllSettings(unit))));
    }

    private static boolean showsAllSettings(HostView.UnitFacts unit) {
        return of(unit).isPresent()
                && unit.container().stream()
                        .allMatch(container -> container.unread().isEmpty());
    }

    /// The names of the flags among these words, without dashes.
    public static List<String> flags(List<String> words) {
        return ExecStartArguments.listFlags(words);
    }

    /// The names of the flags that the unit gives to etcd, or to whatever passes them on.
    public static List<String> flags(HostView.UnitFacts unit) {
        return flags(unit.container().map(Container::command).orElseGet(() -> unit.expanded(unit.arguments())));
    }
}
