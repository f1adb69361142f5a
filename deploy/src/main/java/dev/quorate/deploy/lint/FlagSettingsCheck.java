package dev.quorate.deploy.lint;

import dev.quorate.core.cluster.versions.DroppedFlags;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.settings.FlagKind;
import dev.quorate.core.settings.GoIntegers;
import dev.quorate.core.settings.RenamedFlag;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingValues;
import dev.quorate.core.settings.TypoSuggestions;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;

/// Finds flags that etcd does not know or has removed, and values that it refuses at its start.
record FlagSettingsCheck(SystemdUnit unit, UnitSettings settings, LintReport report) {
    void run() {
        var names = new TreeSet<>(settings.flags().values().keySet());
        if (settings.startsEtcd()) {
            checkArguments();
        }
        for (var variable : settings.variables().keySet()) {
            var name = SettingNames.toFlag(variable);
            names.add(name);
            if (FlagKind.of(name).isEmpty() || !variable.equals(SettingNames.toVariable(name))) {
                TypoSuggestions.suggestFlag(name)
                        .ifPresent(meant -> report.warn(
                                "etcd does not know " + variable + " and starts without it",
                                "write " + SettingNames.toVariable(meant)));
            }
        }
        names.stream().filter(settings::hasLiteralValue).forEach(this::checkValue);
        checkRaftTimeouts();
    }

    /// Finds settings that other versions understand and this one does not.
    void checkRemovedFlags(Version version) {
        settings.flags()
                .values()
                .forEach((flag, value) -> DroppedFlags.of(flag, version).ifPresent(dropped -> {
                    var what = "etcd " + dropped.since() + " and newer refuse to start with --" + flag
                            + ", which was removed";
                    var replacement =
                            RenamedFlag.of(flag).map(renamed -> renamed.describeReplacement("--"::concat, value));
                    report.fail(what, replacement.orElse("remove it"));
                }));
        var ignored = VersionEffect.DISCOVERY_IGNORED;
        if (settings.variables().containsKey("ETCD_DISCOVERY") && ignored.in(version)) {
            report.fail("etcd " + version + " " + ignored.effect() + " (" + ignored.source() + ")", ignored.remedy());
        }
    }

    private void checkArguments() {
        var flags = settings.flags();
        flags.values().keySet().stream()
                .filter(flag -> flag.matches("[\\w.-]+") && FlagKind.of(flag).isEmpty())
                .forEach(this::reportUnknownFlag);
        for (var flag : flags.withoutValue()) {
            report.fail(
                    "--" + flag + " has no value, so etcd exits or takes the next flag for it",
                    "write --" + flag + "=VALUE, or remove it");
        }
        flags.strays().forEach((flag, word) -> {
            if (FlagKind.of(flag).equals(Optional.of(FlagKind.SWITCH))) {
                report.fail("etcd refuses to start with `--" + flag + " " + word + "`", "write --" + flag + "=" + word);
            } else {
                report.fail(
                        "a word after --" + flag + " belongs to no flag, so etcd exits",
                        "write its value without spaces, and begin each flag with --");
            }
        });
    }

    /// A newer etcd may know more flags, so only a typo is certain to fail.
    private void reportUnknownFlag(String flag) {
        var meant = TypoSuggestions.suggestFlag(flag);
        if (meant.isPresent()) {
            report.fail("etcd does not know --" + flag + " and refuses to start", "write --" + meant.get());
        } else {
            report.warn(
                    "--" + flag + " is no flag of etcd 3.6 or older, and an unknown flag stops etcd",
                    "look for it in `etcd --help`");
        }
    }

    private void checkValue(String name) {
        var value = settings.value(name).orElse("");
        var correction = SettingValues.findCorrection(name, value);
        if (correction.isEmpty() || SettingValueCheck.hasQuotes(value)) {
            return;
        }
        var lowercase = value.toLowerCase(Locale.ROOT);
        if (name.equals("log-level")
                && SettingValues.findCorrection(name, lowercase).isEmpty()) {
            report.warn("etcd 3.4 refuses to start with the log level `" + value + "`", "write it in lowercase");
        } else {
            report.fail(
                    "etcd refuses to start with `" + value + "` for " + settings.nameAsWritten(name),
                    "write " + correction.get());
        }
    }

    private void checkRaftTimeouts() {
        var heartbeat = readMillis("heartbeat-interval", "100");
        var election = readMillis("election-timeout", "1000");
        if (heartbeat.isPresent()
                && election.isPresent()
                && !SettingValues.isValidTiming(heartbeat.get(), election.get())) {
            report.failIfCertain(
                    unit.complete() || (settings.isSet("heartbeat-interval") && settings.isSet("election-timeout")),
                    "etcd refuses to start with a heartbeat of " + heartbeat.get() + " ms and an election timeout of "
                            + election.get() + " ms",
                    "set election-timeout to ten times heartbeat-interval, and to 50000 at most");
        }
    }

    private Optional<BigInteger> readMillis(String name, String byDefault) {
        return Optional.of(settings.value(name).orElse(byDefault))
                .filter(FlagKind.COUNT::accepts)
                .flatMap(GoIntegers::parseLiteral);
    }
}
