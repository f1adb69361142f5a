package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.hosts.Repairs;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.SystemdUnit;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.plan.HostCheck;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.remedy.Remedy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/// The temporary drop-in with which a member starts once, and what systemd must compute from it.
///
/// A setting is changed where it is defined, because etcd refuses a flag together with its variable and ignores both
/// if there is a configuration file: see EnvironmentOverrides and ConfigFileOverrides.
///
/// - `companion`: a settings file that the drop-in names, used where the drop-in's variables would be overridden
/// - `computed`: the settings with the drop-in in place
/// - `lifted`: present if the member runs without its quota while the drop-in is in place
public record UnitOverrides(
        String path,
        String content,
        Optional<SettingsFile> companion,
        HostCheck.Computed computed,
        Optional<QuotaOverride> lifted) {

    /// A settings file: its path, its owner and its content.
    public record SettingsFile(String path, String owner, String content) {}

    /// Overrides, or why there can be none.
    public sealed interface Result {
        default Planned planOrRefuse(Function<UnitOverrides, Planned> plan) {
            return switch (this) {
                case Built(var overrides) -> plan.apply(overrides);
                case Refused(var no) -> no;
            };
        }
    }

    public record Built(UnitOverrides overrides) implements Result {}

    public record Refused(Refusal no) implements Result {}

    /// The settings to join a cluster as a new member.
    public static Result forJoining(
            RefusalFactory refusals,
            EtcdHost place,
            BootstrapSettings bootstrap,
            Optional<QuotaOverride> quotaOverride,
            String stamp) {
        if (quotaOverride.isEmpty()) {
            return forJoining(refusals, place, bootstrap, stamp);
        }
        var refusal = quotaOverride.get().findRefusal(refusals);
        if (refusal.isPresent()) {
            return new Refused(refusal.get());
        }
        var result = forJoining(
                refusals, place, bootstrap.withVariables(quotaOverride.get().settings()), stamp);
        return result instanceof Built(var fit)
                ? new Built(new UnitOverrides(
                        fit.path,
                        fit.content + quotaOverride.get().dropInLines(),
                        fit.companion,
                        fit.computed,
                        quotaOverride))
                : result;
    }

    private static Result forJoining(
            RefusalFactory refusals, EtcdHost place, BootstrapSettings bootstrap, String stamp) {
        var at = place.address();
        var unit = place.unit();
        if (hasUnreadConfigFile(unit)) {
            return refuseUnreadConfigFile(refusals, at, unit);
        }
        var script = new WrapperScriptGuards(refusals, place).refuseHiddenSettings();
        if (script.isPresent()) {
            return new Refused(script.get());
        }
        if (unit.container().isPresent()) {
            return withoutStartTimeout(
                    place,
                    new ContainerOverrides(refusals, at, unit, unit.container().get(), stamp).forJoining(bootstrap));
        }
        return withoutStartTimeout(
                place,
                unit.configFile().isPresent()
                        ? new ConfigFileOverrides(refusals, at, unit, place.dataOwner(), stamp).forJoining(bootstrap)
                        : new EnvironmentOverrides(refusals, at, unit, stamp)
                                .forJoining(bootstrap, HostSettings.of(place.host())));
    }

    /// Disables the start timeout. With it, the transfer of a large database would be restarted again and again.
    private static Result withoutStartTimeout(EtcdHost place, Result result) {
        return result instanceof Built(var fit)
                        && place.unit().supervisor() instanceof SystemdUnit
                        && place.facts().symptoms().startSeconds() > 0
                ? new Built(new UnitOverrides(
                        fit.path,
                        fit.content + "TimeoutStartSec=infinity\n",
                        fit.companion,
                        fit.computed,
                        Optional.empty()))
                : result;
    }

    /// The settings to start alone from the data that is there. `withSnapshot` makes etcd take one at once.
    public static Result forSingleStart(RefusalFactory refusals, EtcdHost place, boolean withSnapshot, String stamp) {
        var at = place.address();
        var unit = place.unit();
        if (hasUnreadConfigFile(unit)) {
            return refuseUnreadConfigFile(refusals, at, unit);
        }
        var settings = BootstrapSettings.forceNewCluster(withSnapshot);
        if (unit.container().isPresent()) {
            return withoutStartTimeout(
                    place,
                    new ContainerOverrides(refusals, at, unit, unit.container().get(), stamp).forSingleStart(settings));
        }
        return withoutStartTimeout(
                place,
                unit.configFile().isPresent()
                        ? new ConfigFileOverrides(refusals, at, unit, place.dataOwner(), stamp).forSingleStart(settings)
                        : new EnvironmentOverrides(refusals, at, unit, stamp).forSingleStart(settings));
    }

    /// With a configuration file, etcd ignores every setting that a drop-in could make.
    private static boolean hasUnreadConfigFile(HostView.UnitFacts unit) {
        return unit.configFile().isEmpty() && unit.setting("ETCD_CONFIG_FILE").isPresent();
    }

    static String dropInPath(HostView.UnitFacts unit, String stamp) {
        return "/run/systemd/system/" + unit.name() + ".d/" + Repairs.PREFIX + stamp + ".conf";
    }

    static String settingsFilePath(String stamp, String ending) {
        return Repairs.SETTINGS + "/" + Repairs.PREFIX + stamp + ending;
    }

    static String dropInHeader() {
        return "# Written by Quorate for one start; removed by the same plan.\n[Service]\n";
    }

    /// Returns the drop-in paths in the order that systemd will report: by file name, regardless of directory.
    static List<String> dropInOrderWith(HostView.UnitFacts unit, String path) {
        var loaded = new ArrayList<>(unit.loadedDropIns());
        loaded.add(path);
        loaded.sort(Comparator.comparing(file -> file.substring(file.lastIndexOf('/') + 1)));
        return List.copyOf(loaded);
    }

    static String renderExecStart(List<String> arguments) {
        return "ExecStart=\nExecStart="
                + arguments.stream().map(UnitOverrides::quote).collect(Collectors.joining(" ")) + "\n";
    }

    /// Quotes an argument according to systemd.service(5). A `$` is kept even in quotes, and is expanded at the start.
    private static String quote(String argument) {
        return needsNoQuoting(argument) && !argument.isEmpty()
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
    static boolean needsNoQuoting(String argument) {
        return argument.chars()
                .allMatch(c -> c < 128 && (Character.isLetterOrDigit(c) || "._:/=,@+-[]${}".indexOf(c) >= 0));
    }

    private static Refused refuseUnreadConfigFile(RefusalFactory refusals, Address at, HostView.UnitFacts unit) {
        return new Refused(refusals.refuse(
                RefusalCode.HOST_NOT_READY,
                unit.name() + " on " + at + " reads a configuration file that I could not read: "
                        + unit.setting("ETCD_CONFIG_FILE").orElseThrow() + ".",
                Remedy.beforeAskingAgain("Put that file back or make it readable, or correct its path in the unit.")));
    }

    static Refused refuseOverride(RefusalFactory refusals, Address at, HostView.UnitFacts unit, String why) {
        return new Refused(refusals.refuse(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                unit.name() + " on " + at + " " + why + ". So I cannot override its settings safely.",
                Remedy.beforeAskingAgain("Move the bootstrap settings (initial-cluster, initial-cluster-state,"
                        + " discovery) into Environment= lines of a drop-in (`systemctl edit " + unit.name() + "`).")));
    }
}
