package dev.quorate.core.upgrade;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.DroppedFlags;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.SettingEdit;
import dev.quorate.core.detect.facts.SettingPlace;
import dev.quorate.core.settings.RenamedFlag;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Finds settings that the new version has dropped, on the hosts that the bot can reach. It reads the flags as the
/// start gate does, and adds the variables and keys that the new version would silently ignore.
record RemovedFlagCheck(ClusterState seen, ClusterHealth.Clear now, TargetRelease to) {

    List<String> requiredSteps() {
        var steps = new ArrayList<String>();
        for (var member : membersToUpgrade()) {
            findUnit(member).ifPresent(unit -> {
                var settings = HostSettings.of(member.address(), seen);
                var renamed = RenamedFlag.ALL.stream()
                        .filter(flag -> isDropped(flag.name())
                                && !findSettings(unit, flag.name()::equals).isEmpty())
                        .map(flag -> settings.locate(flag.name()).edit(flag.adviseReplacement(unit)))
                        .reduce(SettingEdit::and);
                if (renamed.isPresent()) {
                    steps.add(renamed.get().toSentence(member.address()) + " Then restart etcd: " + to.minorVersion()
                            + " does not start with the old flag, and ignores the old environment variable.");
                }
                var removal = findSettings(
                                unit,
                                name -> isDropped(name) && RenamedFlag.of(name).isEmpty())
                        .stream()
                        .map(name -> locateAsWritten(name, settings).remove())
                        .reduce(SettingEdit::and);
                if (removal.isPresent()) {
                    var v2 = VersionEffect.V2_WRITES_STOP_START;
                    steps.add(removal.get().toSentence(member.address()) + " Then restart etcd: " + to.minorVersion()
                            + " does not start with an unknown flag, and ignores an unknown environment variable."
                            + (writesV2(unit) ? " etcd " + v2.effect() + ": " + v2.remedy() + "." : ""));
                }
            });
        }
        return steps;
    }

    /// Asks people to check the hosts whose settings the bot could not see.
    List<String> describeUnchecked() {
        var hidden = membersToUpgrade().stream()
                .filter(member -> findUnit(member).isEmpty())
                .map(Member::where)
                .toList();
        var flags = removedFlags().orElse(null);
        if (hidden.isEmpty() || flags == null) {
            return List.of();
        }
        var hosts = hidden.size() == now.members().size() ? "any host" : String.join(", ", hidden);
        var hasSuccessor = RenamedFlag.ALL.stream().anyMatch(flag -> flags.has(flag.name()));
        return List.of("I did not see the settings of etcd on " + hosts + ". Check them for "
                + String.join(", ", flags.flags()) + ", which " + to.minorVersion() + " no longer supports."
                + (hasSuccessor ? " If a flag was renamed, use the new name, which `etcd --help` shows." : ""));
    }

    private List<Member> membersToUpgrade() {
        return now.members().stream()
                .filter(member -> UpgradeCheck.needsUpgrade(now, member, to))
                .toList();
    }

    private Optional<DroppedFlags> removedFlags() {
        return DroppedFlags.by(to.major(), to.minor());
    }

    private Optional<HostView.UnitFacts> findUnit(Member member) {
        return seen.hosts().stream()
                .filter(host -> member.isAt(host.address()))
                .flatMap(host -> host.unit().stream())
                .findFirst();
    }

    private static List<String> findSettings(HostView.UnitFacts unit, Predicate<String> isMeant) {
        var flags = EtcdCommand.flags(unit).stream().filter(isMeant).map("--"::concat);
        var variables = unit.startEnvironment().keySet().stream()
                .filter(name -> SettingNames.isVariable(name) && isMeant.test(SettingNames.toFlag(name)));
        var keys = unit.configFile().stream()
                .flatMap(file -> file.settings().keySet().stream().filter(isMeant));
        return Stream.of(flags, variables, keys).flatMap(all -> all).toList();
    }

    /// A flag that is unknown stops etcd even beside a configuration file.
    private static SettingPlace locateAsWritten(String name, HostSettings settings) {
        if (name.startsWith("--")) {
            return settings.locateFlag(name.substring(2));
        }
        return SettingNames.isVariable(name) ? settings.locateVariable(name) : settings.locate(name);
    }

    private boolean isDropped(String name) {
        return removedFlags().filter(flags -> flags.has(name)).isPresent();
    }

    private boolean writesV2(HostView.UnitFacts unit) {
        return isDropped("enable-v2")
                && unit.setting("ETCD_ENABLE_V2")
                        .filter(value -> !SettingValues.isFalse(value))
                        .isPresent();
    }
}
