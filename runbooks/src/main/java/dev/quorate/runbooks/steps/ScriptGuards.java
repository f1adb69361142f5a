package dev.quorate.runbooks.steps;

import dev.quorate.core.plan.Refusal;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A wrapper script may give etcd settings that systemd does not show and that no drop-in overrides.
record ScriptGuards(Refusals refusals, EtcdHost place) {
    /// A plan has to know these.
    private static final Set<String> NEEDED = Set.of("--name", "--wal-dir", "--config-file", "--force-new-cluster");

    /// Our variables beside such a flag would end etcd.
    Optional<Refusal> bootstrapFlag() {
        return words().filter(Bootstrap::hasFlag)
                .findFirst()
                .map(flag -> no(
                        "hands etcd " + flag
                                + ". I have to set another value for the new member, and etcd exits if it gets both.",
                        "the flag",
                        assignment(Bootstrap.variable(flag))));
    }

    /// Flatcar's wrapper has flags for its container, and passes the unit's variables on.
    Optional<Refusal> againstJoining() {
        return words().filter(_ -> !place.unit().script().endsWith("/etcd-wrapper"))
                .flatMap(word -> hidden(word).stream())
                .findFirst();
    }

    /// The script's variable would override ours, and its flag beside our variable would end etcd.
    Optional<Refusal> againstChanging(Set<String> variables) {
        return variables.stream()
                .filter(variable ->
                        words().anyMatch(word -> word.equals(variable) || word.equals("--" + Bootstrap.key(variable))))
                .findFirst()
                .map(variable -> no(
                        "sets " + Bootstrap.key(variable)
                                + ". I have to change that while the new member replays the raft log, or it may raise"
                                + " NOSPACE.",
                        "that setting",
                        assignment(variable)));
    }

    private Optional<Refusal> hidden(String word) {
        var unit = place.unit();
        if (word.startsWith("/") && unit.setting("ETCD_NAME").isEmpty()) {
            return Optional.of(no(
                    "reads " + word + ", which would override my settings.", "that line", "EnvironmentFile=" + word));
        }
        var variable = word.startsWith("--") ? Bootstrap.variable(word) : word;
        var unknown = variable.startsWith("ETCD_")
                && NEEDED.contains("--" + Bootstrap.key(variable))
                && unit.setting(variable).isEmpty();
        return unknown || Bootstrap.hasVariable(word)
                ? Optional.of(no(
                        "sets " + word + ", where I can neither read nor change it.",
                        "that setting",
                        assignment(variable)))
                : Optional.empty();
    }

    private Stream<String> words() {
        return place.facts().symptoms().scriptFlags().stream();
    }

    private static String assignment(String variable) {
        return "Environment=\"" + variable + "=VALUE\"";
    }

    private Refusal no(String does, String what, String line) {
        var unit = place.unit();
        return refusals.no(
                unit.script() + ", which " + unit.name() + " runs on " + place.address() + ", is a script that " + does,
                "Take " + what + " out of the script and write `" + line + "`"
                        + (line.contains("=VALUE") ? " with its value" : "") + " into a drop-in (`systemctl edit "
                        + unit.name() + "`), then ask again. Nothing has to be restarted for that.");
    }
}
