package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Remedy;
import dev.quorate.core.cluster.Repairs;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The temporary drop-in with which a member starts once, and what systemd must compute from it.
///
/// A setting is changed where it is defined, because etcd refuses a flag together with its variable and ignores both
/// if there is a configuration file: see EnvironmentOverrides and FileTemplate.
///
/// - `companion`: a settings file that the drop-in names, used where the drop-in's variables would be overridden
/// - `computed`: the settings with the drop-in in place
/// - `lifted`: present if the member runs without its quota while the drop-in is in place
public record Overrides(
        String path,
        String content,
        Optional<Companion> companion,
        HostCheck.Computed computed,
        Optional<LiftedQuota> lifted) {
    public Overrides(String path, String content, Optional<Companion> companion, HostCheck.Computed computed) {
        this(path, content, companion, computed, Optional.empty());
    }

    /// A settings file: its path, its owner and its content.
    public record Companion(String path, String owner, String content) {}

    /// Overrides, or why there can be none.
    public sealed interface Made {
        default Planned asPlan(Function<Overrides, Planned> plan) {
            return switch (this) {
                case Fit(var overrides) -> plan.apply(overrides);
                case Unfit(var no) -> no;
            };
        }
    }

    public record Fit(Overrides overrides) implements Made {}

    public record Unfit(Refusal no) implements Made {}

    /// The settings to join a cluster as a new member.
    public static Made joining(
            Refusals refusals, EtcdHost place, Bootstrap bootstrap, Optional<LiftedQuota> lifted, String stamp) {
        if (lifted.isEmpty()) {
            return joining(refusals, place, bootstrap, stamp);
        }
        var refusal = lifted.get().refusal(refusals);
        if (refusal.isPresent()) {
            return new Unfit(refusal.get());
        }
        var made = joining(refusals, place, bootstrap.with(lifted.get().settings()), stamp);
        return made instanceof Fit(var fit)
                ? new Fit(new Overrides(
                        fit.path, fit.content + lifted.get().dropInLines(), fit.companion, fit.computed, lifted))
                : made;
    }

    private static Made joining(Refusals refusals, EtcdHost place, Bootstrap bootstrap, String stamp) {
        var at = place.address();
        var unit = place.unit();
        if (isUnread(unit)) {
            return unread(refusals, at, unit);
        }
        var script = new ScriptGuards(refusals, place).againstJoining();
        if (script.isPresent()) {
            return new Unfit(script.get());
        }
        if (unit.container().isPresent()) {
            return withTime(
                    place,
                    new ContainerTemplate(refusals, at, unit, unit.container().get(), stamp).with(bootstrap));
        }
        return withTime(
                place,
                unit.configFile().isPresent()
                        ? new FileTemplate(refusals, at, unit, place.owner(), stamp).with(bootstrap)
                        : new EnvironmentOverrides(refusals, at, unit, stamp).with(bootstrap));
    }

    /// Disables the start timeout. With it, the transfer of a large database would be restarted again and again.
    private static Made withTime(EtcdHost place, Made made) {
        return made instanceof Fit(var fit)
                        && !place.unit().isPod()
                        && place.facts().symptoms().startSeconds() > 0
                ? new Fit(new Overrides(
                        fit.path, fit.content + "TimeoutStartSec=infinity\n", fit.companion, fit.computed))
                : made;
    }

    /// The settings to start alone from the data that is there. `withSnapshot` makes etcd take one at once.
    public static Made standingAlone(Refusals refusals, EtcdHost place, boolean withSnapshot, String stamp) {
        var at = place.address();
        var unit = place.unit();
        if (isUnread(unit)) {
            return unread(refusals, at, unit);
        }
        var settings = Bootstrap.alone(withSnapshot);
        if (unit.container().isPresent()) {
            return withTime(
                    place,
                    new ContainerTemplate(refusals, at, unit, unit.container().get(), stamp).forced(settings));
        }
        return withTime(
                place,
                unit.configFile().isPresent()
                        ? new FileTemplate(refusals, at, unit, place.owner(), stamp).forced(settings)
                        : new EnvironmentOverrides(refusals, at, unit, stamp).forced(settings));
    }

    /// With a configuration file, etcd ignores every setting that a drop-in could make.
    private static boolean isUnread(HostView.UnitFacts unit) {
        return unit.configFile().isEmpty() && unit.setting("ETCD_CONFIG_FILE").isPresent();
    }

    static String dropIn(HostView.UnitFacts unit, String stamp) {
        return "/run/systemd/system/" + unit.name() + ".d/" + Repairs.PREFIX + stamp + ".conf";
    }

    static String settingsFile(String stamp, String ending) {
        return Repairs.SETTINGS + "/" + Repairs.PREFIX + stamp + ending;
    }

    static String header() {
        return "# Written by Quorate for one start; removed by the same plan.\n[Service]\n";
    }

    /// Returns the drop-in paths in the order that systemd will report: by file name, regardless of directory.
    static List<String> loadedWith(HostView.UnitFacts unit, String path) {
        var loaded = new ArrayList<>(unit.loadedDropIns());
        loaded.add(path);
        loaded.sort(Comparator.comparing(file -> file.substring(file.lastIndexOf('/') + 1)));
        return List.copyOf(loaded);
    }

    static String execStart(List<String> arguments) {
        return "ExecStart=\nExecStart="
                + arguments.stream().map(Overrides::quoted).collect(Collectors.joining(" ")) + "\n";
    }

    /// Quotes an argument according to systemd.service(5). A `$` is kept even in quotes, and is expanded at the start.
    private static String quoted(String argument) {
        return isPlain(argument) && !argument.isEmpty()
                ? argument
                : '"'
                        + argument.replace("\\", "\\\\")
                                .replace("\"", "\\\"")
                                .replace("\n", "\\n")
                                .replace("\t", "\\t")
                                .replace("%", "%%")
                        + '"';
    }

    /// Other control characters do not occur in a handwritten ExecStart.
    static boolean canBeQuoted(String argument) {
        return argument.chars().allMatch(c -> c >= ' ' || c == '\n' || c == '\t');
    }

    /// Whether the argument needs no quoting in ExecStart. `$` is allowed, because systemd's own variables must
    /// survive; `%` would be a specifier.
    static boolean isPlain(String argument) {
        return argument.chars()
                .allMatch(c -> c < 128 && (Character.isLetterOrDigit(c) || "._:/=,@+-[]${}".indexOf(c) >= 0));
    }

    private static Unfit unread(Refusals refusals, Address at, HostView.UnitFacts unit) {
        return new Unfit(refusals.no(
                unit.name() + " on " + at + " reads a configuration file that I could not read: "
                        + unit.setting("ETCD_CONFIG_FILE").orElseThrow() + ".",
                Remedy.beforeAskingAgain("Put that file back or make it readable, or correct its path in the unit.")));
    }

    static Unfit unfit(Refusals refusals, Address at, HostView.UnitFacts unit, String why) {
        return new Unfit(refusals.no(
                unit.name() + " on " + at + " " + why + ". So I cannot override its settings safely.",
                "Move the bootstrap settings (initial-cluster, initial-cluster-state, discovery) into Environment="
                        + " lines of a drop-in (`systemctl edit "
                        + unit.name() + "`). Then ask again, or repair the member by hand."));
    }
}
