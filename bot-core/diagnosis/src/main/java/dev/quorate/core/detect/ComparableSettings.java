package dev.quorate.core.detect;

import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingValues;
import dev.quorate.core.text.TextEscaper;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What the next start of a member would get, in a form that can be compared between members and shown to people.
///
/// - `values`: by the name of the flag, or of a variable that is not etcd's
record ComparableSettings(SortedMap<String, String> values, List<String> ownNames) {

    /// What each member has for itself, or reads only when it first joins.
    private static final Pattern PER_MEMBER_SETTING = Pattern.compile("name|initial-cluster.*|discovery.*|config-file");

    static ComparableSettings of(HostView.UnitFacts unit, HostView.Facts facts, Address host) {
        var values = new TreeMap<String, String>();
        var environment = unit.startEnvironment();
        var flags = Stream.concat(
                EtcdCommand.flags(unit).stream().filter(flag -> flag.length() > 1),
                environment.keySet().stream().filter(SettingNames::isVariable).map(SettingNames::toFlag));
        if (unit.configFile().isPresent()) {
            values.putAll(unit.configFile().get().settings());
        } else {
            // A switch has no value, so the next word was read.
            flags.forEach(flag -> unit.setting(SettingNames.toVariable(flag))
                    .ifPresent(value -> values.put(flag, value.startsWith("--") || value.isEmpty() ? "true" : value)));
        }
        environment.forEach((name, value) -> {
            if (!name.startsWith("ETCD")) {
                values.put(name, value);
            }
        });
        values.keySet().removeIf(PER_MEMBER_SETTING.asMatchPredicate());
        var ownNames = Stream.of(host.value(), facts.hostName(), unit.memberName());
        return new ComparableSettings(
                values, ownNames.filter(name -> !name.isEmpty()).toList());
    }

    /// Returns the value without what is the member's own: its names, its addresses, and its number in a path.
    Optional<String> comparableValue(String name) {
        return Optional.ofNullable(values.get(name)).map(value -> {
            if (name.endsWith("-urls")) {
                return Stream.of(value.split(",", -1))
                        .map(url -> url.strip().replaceFirst("//(?!localhost|127\\.|\\[::1])(\\[.*]|[^:]*)", "//"))
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(","));
            }
            var general = ownNames.stream().reduce(value, (text, own) -> text.replace(own, ""));
            return value.startsWith("/") ? general.replaceAll("\\d", "") : general;
        });
    }

    /// Returns the value, `unset`, or empty if it must not be shown.
    Optional<String> displayValue(String name) {
        var value = values.get(name);
        if (value == null) {
            return Optional.of("unset");
        }
        return SettingValues.isSafeToShow(name, value)
                ? Optional.of(TextEscaper.sanitizeName(value))
                : Optional.empty();
    }
}
