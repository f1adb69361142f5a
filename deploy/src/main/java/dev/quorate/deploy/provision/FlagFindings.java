package dev.quorate.deploy.provision;

import dev.quorate.deploy.check.CheckLine;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/// Finds flags that etcd does not know, and values that it refuses at its start.
record FlagFindings(HostUnit unit, Settings settings) {
    private static final Map<String, List<String>> CHOICES = Map.of(
            "auto-compaction-mode", List.of("periodic", "revision"),
            "log-level", List.of("debug", "info", "warn", "error", "dpanic", "panic", "fatal"),
            "logger", List.of("zap", "capnslog"),
            "discovery-fallback", List.of("exit", "proxy"),
            "proxy", List.of("off", "readonly", "on"));
    private static final BigInteger LONGEST_ELECTION = BigInteger.valueOf(50_000);

    List<CheckLine> list() {
        var findings = new ArrayList<CheckLine>();
        var names = new TreeSet<>(settings.flags().values().keySet());
        if (settings.startsEtcd()) {
            findings.addAll(arguments());
        }
        for (var variable : settings.variables().keySet()) {
            var name = variable.substring("ETCD_".length())
                    .toLowerCase(Locale.ROOT)
                    .replace('_', '-');
            names.add(name);
            if (FlagKind.of(name).isEmpty() || !variable.equals(Settings.variable(name))) {
                FlagKind.near(name)
                        .ifPresent(meant -> findings.add(CheckLine.warn(
                                unit.label() + ": etcd does not know " + variable + " and starts without it",
                                "write " + Settings.variable(meant))));
            }
        }
        names.stream().filter(settings::isKnown).forEach(name -> value(name).ifPresent(findings::add));
        timing().ifPresent(findings::add);
        return findings;
    }

    private List<CheckLine> arguments() {
        var findings = new ArrayList<CheckLine>();
        var flags = settings.flags();
        flags.values().keySet().stream()
                .filter(flag -> flag.matches("[\\w.-]+") && FlagKind.of(flag).isEmpty())
                .forEach(flag -> findings.add(unknown(flag)));
        flags.withoutValue()
                .forEach(flag -> findings.add(CheckLine.fail(
                        unit.label() + ": --" + flag + " has no value, so etcd exits or takes the next flag for it",
                        "write --" + flag + "=VALUE, or remove it")));
        flags.strays()
                .forEach((flag, word) -> findings.add(
                        FlagKind.of(flag).equals(Optional.of(FlagKind.SWITCH))
                                ? CheckLine.fail(
                                        unit.label() + ": etcd refuses to start with `--" + flag + " " + word + "`",
                                        "write --" + flag + "=" + word)
                                : CheckLine.fail(
                                        unit.label() + ": a word after --" + flag
                                                + " belongs to no flag, so etcd exits",
                                        "write its value without spaces, and begin each flag with --")));
        return findings;
    }

    /// A newer etcd may know more flags, so only a slip is certain.
    private CheckLine unknown(String flag) {
        return FlagKind.near(flag)
                .map(meant -> CheckLine.fail(
                        unit.label() + ": etcd does not know --" + flag + " and refuses to start", "write --" + meant))
                .orElseGet(() -> CheckLine.warn(
                        unit.label() + ": --" + flag
                                + " is no flag of etcd 3.6 or older, and an unknown flag stops etcd",
                        "look for it in `etcd --help`"));
    }

    private Optional<CheckLine> value(String name) {
        var value = settings.value(name).orElse("");
        var kind = FlagKind.of(name).orElse(FlagKind.TEXT);
        if (ValueFindings.hasQuotes(value)) {
            return Optional.empty();
        }
        if (!kind.accepts(value)) {
            return refused(name, value, kind.wanted());
        }
        if (name.equals("auto-compaction-retention")
                && !value.matches("\\+?\\d{1,18}")
                && !FlagKind.DURATION.accepts(value)) {
            return refused(name, value, "a number, or a time in h, m or s, such as 24h");
        }
        var choices = CHOICES.getOrDefault(name, List.of(value));
        if (name.equals("log-level") && !choices.contains(value) && choices.contains(value.toLowerCase(Locale.ROOT))) {
            return Optional.of(CheckLine.warn(
                    unit.label() + ": etcd 3.4 refuses to start with the log level `" + value + "`",
                    "write it in lowercase"));
        }
        return choices.contains(value)
                ? Optional.empty()
                : refused(name, value, "one of " + String.join(", ", choices));
    }

    private Optional<CheckLine> refused(String name, String value, String wanted) {
        return Optional.of(CheckLine.fail(
                unit.label() + ": etcd refuses to start with `" + value + "` for " + settings.written(name),
                "write " + wanted));
    }

    private Optional<CheckLine> timing() {
        var heartbeat = milliseconds("heartbeat-interval", "100");
        var election = milliseconds("election-timeout", "1000");
        if (heartbeat.isEmpty() || election.isEmpty()) {
            return Optional.empty();
        }
        var fits = heartbeat.get().signum() > 0
                && heartbeat.get().multiply(BigInteger.valueOf(5)).compareTo(election.get()) <= 0
                && election.get().compareTo(LONGEST_ELECTION) <= 0;
        return fits
                ? Optional.empty()
                : Optional.of(unit.certainly(
                        settings.has("heartbeat-interval") && settings.has("election-timeout"),
                        unit.label() + ": etcd refuses to start with a heartbeat of " + heartbeat.get()
                                + " ms and an election timeout of " + election.get() + " ms",
                        "set election-timeout to ten times heartbeat-interval, and to 50000 at most"));
    }

    private Optional<BigInteger> milliseconds(String name, String standard) {
        return Optional.of(settings.value(name).orElse(standard))
                .filter(FlagKind.COUNT::accepts)
                .flatMap(FlagKind::number);
    }
}
