package dev.quorate.core.settings;

import dev.quorate.core.settings.SettingTable.Spelling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Turns a setting and its value into the lines that one member's etcd reads, or says why there are none. `setting`
/// and all advice get their lines from here.
///
/// - `release`: of the next start, if it is known
/// - `hasFile`: whether the member has a configuration file, and so ignores flags and variables
/// - `present`: the value that the member has under a flag's name or a key
public record SettingWriter(Optional<String> release, boolean hasFile, Function<String, Optional<String>> present) {
    private static final String RETENTION = "auto-compaction-retention";
    private static final String MODE = "auto-compaction-mode";

    /// For a member whose present settings are not known.
    public static SettingWriter ofUnread(Optional<String> release, boolean hasFile) {
        return new SettingWriter(release, hasFile, _ -> Optional.empty());
    }

    public sealed interface Result {}

    public record Written(List<Line> lines) implements Result {
        public Written {
            lines = List.copyOf(lines);
        }
    }

    /// `why` is a clause, and `wayOut` a clause in the imperative.
    public record Refused(String why, String wayOut) implements Result {}

    /// `name` is a flag without dashes or a key, and `value` is ready for that syntax.
    public record Line(String name, String value) {
        /// Returns lines of a configuration file as part of a sentence.
        public static String describeKeys(List<Line> lines) {
            return lines.stream().map(Line::describeKey).collect(Collectors.joining(" and "));
        }

        private String describeKey() {
            var dot = name.indexOf('.');
            return "`" + name.substring(dot + 1) + ": " + value + "`"
                    + (dot < 0 ? "" : " below `" + name.substring(0, dot) + ":`");
        }
    }

    /// `value` is written as for a flag, or is a word in capitals that a person has to replace.
    public Result write(String setting, String value) {
        var spelling = chooseSpelling(setting);
        if (spelling.isEmpty()) {
            return refuse(setting);
        }
        var lines = new ArrayList<>(List.of(toLine(spelling.get(), value)));
        if (setting.equals(RETENTION) && needsPeriodicMode(value)) {
            lines.add(toLine(listReadable(MODE).getFirst(), "periodic"));
        }
        return new Written(lines);
    }

    /// Returns no lines for a setting that is refused.
    public List<Line> listLines(String setting, String value) {
        return write(setting, value) instanceof Written(var lines) ? lines : List.of();
    }

    /// Returns the flag or the key under which this member has the setting, or would get it.
    public String findName(String setting) {
        return chooseSpelling(setting).map(Spelling::name).orElse(setting);
    }

    /// Returns the value that etcd will use, which a name that it ignores does not give.
    public Optional<String> findValueInForce(String setting) {
        if (FlagKind.of(setting).isEmpty()) {
            return present.apply(setting).or(() -> present.apply("experimental-" + setting));
        }
        return chooseSpelling(setting)
                .flatMap(one -> present.apply(one.name()))
                .filter(value -> !(setting.equals(RETENTION) && lacksMode(value)));
    }

    /// Whether the member has this setting only in a form that has no effect.
    public boolean isIgnored(String setting) {
        return findValueInForce(setting).isEmpty()
                && SettingTable.listAll().stream()
                        .filter(one -> one.setting().equals(setting))
                        .anyMatch(one -> present.apply(one.name()).isPresent());
    }

    /// Whether etcd is known to exit with `unsupported compaction mode`.
    public boolean exitsForLackOfMode() {
        var retention = present.apply(RETENTION).orElse("0");
        return release.isPresent() && isTime(retention) && lacksMode(retention);
    }

    public Optional<String> findUnknownRelease() {
        return release.filter(one -> !SettingTable.covers(one));
    }

    /// Whether the table has not seen this release, and its neighbors lack this setting.
    public boolean isGuess(String setting) {
        return release.isPresent()
                && chooseSpelling(setting)
                        .filter(one -> !one.isReadBy(release.get()))
                        .isPresent();
    }

    /// From etcd 3.3 to 3.5, a configuration file has no default mode. Then a number of hours turns nothing on.
    private boolean lacksMode(String retention) {
        return hasFile
                && isOn(retention)
                && present.apply(MODE).isEmpty()
                && !listReadable(MODE).isEmpty()
                && release.stream().allMatch(known -> SettingTable.isBefore(known, "3.6.0"));
    }

    /// In the mode `revision`, etcd would take a time for a huge number of revisions.
    private boolean needsPeriodicMode(String retention) {
        return lacksMode(retention)
                || (isTime(retention) && findValueInForce(MODE).equals(Optional.of("revision")));
    }

    private static boolean isOn(String retention) {
        return retention.matches(".*[1-9A-Z].*");
    }

    private static boolean isTime(String retention) {
        return retention.matches(".*[hms]") && SettingValues.isRetention(retention);
    }

    /// etcd 3.6 takes some settings with and without `experimental-`, but not both at once.
    private Optional<Spelling> chooseSpelling(String setting) {
        return listReadable(setting).stream()
                .min(Comparator.comparing(one -> present.apply(one.name()).isEmpty()));
    }

    /// An unknown release is taken for a new one. A patch may gain settings of a later minor version.
    private List<Spelling> listReadable(String setting) {
        var all = SettingTable.listSpellings(setting, hasFile);
        if (release.isEmpty()) {
            return all.stream()
                    .sorted(Comparator.comparing(one -> one.findRemoval().isPresent()))
                    .toList();
        }
        var read = all.stream().filter(one -> one.isReadBy(release.get())).toList();
        return read.isEmpty() && !SettingTable.covers(release.get())
                ? all.stream().filter(one -> one.findRemoval().isEmpty()).toList()
                : read;
    }

    /// Before etcd 3.3, a retention is a number of hours.
    private Line toLine(Spelling spelling, String value) {
        var isHours = spelling.setting().equals(RETENTION) && spelling.kind() == FlagKind.INTEGER;
        var text = isHours ? value.replaceFirst("^(\\d+)h$", "$1") : value;
        return new Line(spelling.name(), hasFile ? SettingUnits.toYaml(spelling, text) : text);
    }

    private Refused refuse(String setting) {
        var etcd = (release.filter(SettingTable::covers).isPresent() ? "" : "as far as I know, ") + "etcd"
                + release.map(" "::concat).orElse("");
        var later = SettingTable.listSpellings(setting, hasFile).stream()
                .flatMap(one -> one.ranges().stream().map(SettingTable.Range::first))
                .filter(first -> release.stream().allMatch(known -> SettingTable.isBefore(known, first)))
                .reduce((one, other) -> SettingTable.isBefore(one, other) ? one : other);
        var upgrade = later.map(first -> "upgrade to etcd " + first + " or later");
        if (hasFile && !ofUnread(release, false).listReadable(setting).isEmpty()) {
            return new Refused(
                    etcd + " has no key for " + setting + " in its configuration file, and ignores all flags and"
                            + " variables beside that file",
                    upgrade.map(text -> text + ", or ").orElse("") + "move all settings from the file to flags or"
                            + " variables");
        }
        return new Refused(etcd + " has no setting " + setting, upgrade.orElse("do without it"));
    }
}
