package dev.quorate.deploy.lint;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.settings.ParsedFlags;
import dev.quorate.core.settings.SettingNames;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// etcd's settings from both sources: flags on ExecStart and ETCD_ variables. Each setting is named after its flag,
/// such as `initial-cluster`.
///
/// - `program`: what ExecStart runs, if the files say
record UnitSettings(Optional<String> program, ParsedFlags flags, SortedMap<String, String> variables) {
    private static final Pattern PLACEHOLDER =
            Pattern.compile("<[^<>]+>|\\{(?:(?:PRIVATE|PUBLIC)_IPV[46]|HOSTNAME)}|\\$\\{?[A-Za-z_]");

    static UnitSettings of(EffectiveUnit effectiveUnit) {
        var starts = effectiveUnit.starts();
        var start = starts.isEmpty() ? List.<String>of() : starts.getLast();
        var variables = new TreeMap<String, String>();
        effectiveUnit.environment().forEach((name, value) -> {
            if (SettingNames.isVariable(name)) {
                variables.put(name, value);
            }
        });
        return new UnitSettings(start.stream().findFirst(), ParsedFlags.parse(start), variables);
    }

    /// Returns the setting's value. etcd treats an empty value as unset.
    Optional<String> value(String setting) {
        return Optional.ofNullable(flags.values().get(setting))
                .or(() -> Optional.ofNullable(variables.get(SettingNames.toVariable(setting))))
                .filter(value -> !value.isEmpty());
    }

    /// Returns the setting's name as the files write it.
    String nameAsWritten(String setting) {
        return hasFlag(setting) ? "--" + setting : SettingNames.toVariable(setting);
    }

    boolean isSet(String setting) {
        return value(setting).isPresent();
    }

    /// Returns the items of a list, except those that only the host or a person can fill in.
    List<String> listItems(String setting) {
        return value(setting).stream()
                .flatMap(value -> Arrays.stream(value.split(",", -1)))
                .map(String::strip)
                .filter(item -> !hasPlaceholder(item))
                .toList();
    }

    /// Returns whether the value holds a placeholder, a variable or a specifier, and so cannot be checked.
    static boolean hasPlaceholder(String value) {
        return PLACEHOLDER.matcher(value).find();
    }

    /// Returns whether the setting has a value with nothing left to fill in.
    boolean hasLiteralValue(String setting) {
        return value(setting).filter(value -> !hasPlaceholder(value)).isPresent();
    }

    Optional<Version> imageVersion() {
        return Optional.ofNullable(variables.get("ETCD_IMAGE_TAG"))
                .flatMap(tag -> Version.parse(tag.replaceFirst("^v", "")));
    }

    /// Returns whether the flags are etcd's: the unit may start k3s, rkt or a script with flags of their own.
    boolean startsEtcd() {
        return usesEtcdWrapper() || program.filter(ExecStartArguments::isEtcd).isPresent();
    }

    /// Returns whether the program is Container Linux's wrapper, whose unit sets ETCD_NAME=%m.
    boolean usesEtcdWrapper() {
        return program.filter(word -> word.endsWith("/etcd-wrapper")).isPresent();
    }

    /// Returns the items of a list that are valid URLs.
    List<Url> listUrls(String setting) {
        return listItems(setting).stream()
                .flatMap(item -> Url.parse(item).stream())
                .toList();
    }

    boolean hasFlag(String setting) {
        return flags.values().containsKey(setting);
    }

    boolean hasValue(String setting, String wanted) {
        return value(setting).equals(Optional.of(wanted));
    }

    boolean isOlderThan(int major, int minor) {
        return imageVersion()
                .filter(version -> !version.isAtLeast(major, minor, 0))
                .isPresent();
    }
}
