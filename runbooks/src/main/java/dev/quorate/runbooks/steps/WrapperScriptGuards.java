package dev.quorate.runbooks.steps;

import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.settings.SettingNames;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A wrapper script may give etcd settings that systemd does not show and that no drop-in overrides.
public record WrapperScriptGuards(RefusalFactory refusals, EtcdHost place) {
    /// A plan has to know these.
    private static final Set<String> ESSENTIAL_FLAGS =
            Set.of("--name", "--wal-dir", "--config-file", "--force-new-cluster");

    /// Our variables beside such a flag would end etcd.
    public Optional<Refusal> refuseBootstrapFlag() {
        return scriptWords()
                .filter(BootstrapSettings::isBootstrapFlag)
                .findFirst()
                .map(flag -> refuse(
                        "starts etcd with " + flag
                                + ". I have to set another value for the new member, and etcd exits if it gets"
                                + " both.",
                        "the flag",
                        environmentLine(BootstrapSettings.toVariable(flag))));
    }

    /// Flatcar's wrapper has flags for its container, and passes the unit's variables on.
    Optional<Refusal> refuseHiddenSettings() {
        return scriptWords()
                .filter(_ -> !place.unit().script().endsWith("/etcd-wrapper"))
                .flatMap(word -> refuseIfHidesSetting(word).stream())
                .findFirst();
    }

    /// The script's variable would override ours, and its flag beside our variable would end etcd.
    Optional<Refusal> refuseIfScriptSets(Set<String> variables) {
        return variables.stream()
                .filter(variable -> scriptWords()
                        .anyMatch(word -> word.equals(variable) || word.equals("--" + SettingNames.toFlag(variable))))
                .findFirst()
                .map(variable -> refuse(
                        "sets " + SettingNames.toFlag(variable)
                                + ". I have to change that while the new member replays the Raft log, or it may raise"
                                + " NOSPACE.",
                        "that setting",
                        environmentLine(variable)));
    }

    private Optional<Refusal> refuseIfHidesSetting(String word) {
        var unit = place.unit();
        if (word.startsWith("/") && unit.setting("ETCD_NAME").isEmpty()) {
            return Optional.of(refuse(
                    "reads " + word + ", which would override my settings.", "that line", "EnvironmentFile=" + word));
        }
        var variable = word.startsWith("--") ? BootstrapSettings.toVariable(word) : word;
        var unknown = variable.startsWith("ETCD_")
                && ESSENTIAL_FLAGS.contains("--" + SettingNames.toFlag(variable))
                && unit.setting(variable).isEmpty();
        return unknown || BootstrapSettings.isBootstrapVariable(word)
                ? Optional.of(refuse(
                        "sets " + word + ". I can neither read nor change a setting inside a script.",
                        "that setting",
                        environmentLine(variable)))
                : Optional.empty();
    }

    private Stream<String> scriptWords() {
        return place.facts().symptoms().scriptFlags().stream();
    }

    private static String environmentLine(String variable) {
        return "Environment=\"" + variable + "=VALUE\"";
    }

    private Refusal refuse(String does, String what, String line) {
        var unit = place.unit();
        return refusals.refuse(
                RefusalCode.UNSUPPORTED_INSTALLATION,
                unit.script() + ", which " + unit.name() + " runs on " + place.address() + ", is a script that " + does,
                "Take " + what + " out of the script and write `" + line + "`"
                        + (line.contains("=VALUE") ? " with its value" : "") + " into a drop-in (`systemctl edit "
                        + unit.name() + "`), then ask again. Nothing has to be restarted for that.");
    }
}
