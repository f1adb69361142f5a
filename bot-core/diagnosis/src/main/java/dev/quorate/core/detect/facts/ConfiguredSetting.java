package dev.quorate.core.detect.facts;

import dev.quorate.core.assessment.hosts.EtcdCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.settings.ExecStartArguments;
import dev.quorate.core.settings.FlagKind;
import dev.quorate.core.settings.GoIntegers;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingValues;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The value of one setting that the next start of a member will read.
public record ConfiguredSetting(String flag, Address host, ClusterState seen) {
    /// These hold from 3.4 to 3.7.
    private static final Map<String, String> DEFAULTS = Map.ofEntries(
            Map.entry("max-request-bytes", "1572864 bytes (1.5 MiB)"),
            Map.entry("max-txn-ops", "128"),
            Map.entry("quota-backend-bytes", "2 GiB"),
            Map.entry("auto-compaction-retention", "0 (off)"),
            Map.entry("auth-token", "simple"),
            Map.entry("auth-token-ttl", "300 seconds"),
            Map.entry("client-cert-auth", "false"),
            Map.entry("trusted-ca-file", "none"),
            Map.entry("heartbeat-interval", "100 ms"),
            Map.entry("election-timeout", "1000 ms"),
            Map.entry("max-learners", "1"),
            Map.entry("grpc-keepalive-min-time", "5s"),
            Map.entry("strict-reconfig-check", "true"),
            Map.entry("listen-client-urls", "http://localhost:2379"),
            Map.entry("log-level", "info"));

    /// A value in any other form may be a secret.
    private static final Pattern NUMBER = Pattern.compile("-?\\d{1,18}|(?:\\d{1,9}(?:\\.\\d{1,9})?(?:ms|s|m|h)){1,3}");

    private static final int MAX_SHOWN = 280;
    private static final Pattern JWT_LIFETIME = Pattern.compile(",ttl=(" + NUMBER.pattern() + ")(?:,|$)");

    /// Whether the bot can tell the value, or that there is none.
    public boolean isKnown() {
        return isShownByUnit()
                || value().isPresent()
                || seen.pod(host).filter(this::leavesUnset).isPresent();
    }

    /// Returns empty if it is not set, not known, or set in a form that etcd ignores. The value may be a secret.
    public Optional<String> value() {
        return isShown() ? HostSettings.of(host, seen).writer().findValueInForce(flag) : Optional.empty();
    }

    /// Returns the words that follow "is", for a setting that is known.
    public String describe() {
        var unset = isIgnored() ? "written in a form that etcd does not use" : "not set";
        return value().map(value -> format(value).orElse("set, in a form that I do not show"))
                .orElse(unset + ", so it has the default"
                        + (DEFAULTS.containsKey(flag) ? ", " + DEFAULTS.get(flag) : ""));
    }

    /// Returns a value of this setting with its unit, or empty if it may be a secret.
    public Optional<String> format(String value) {
        var number = Optional.of(value).filter(NUMBER.asMatchPredicate());
        var whole = GoIntegers.parseYaml(value);
        return switch (flag) {
            case "quota-backend-bytes" -> whole.map(ConfiguredSetting::formatQuota);
            case "auto-compaction-retention" ->
                whole.map(count ->
                                count == 0 ? "0 (off)" : Amounts.count(count, countsRevisions() ? "revision" : "hour"))
                        .or(() -> number);
            case "auth-token" -> formatToken(value);
            case "auth-token-ttl" -> whole.map(seconds -> Amounts.count(seconds, "second"));
            case "heartbeat-interval", "election-timeout" -> whole.map(millis -> millis + " ms");
            default ->
                switch (FlagKind.of(flag).orElse(FlagKind.TEXT)) {
                    case COUNT, INTEGER -> number;
                    // A configuration file has it in nanoseconds.
                    case DURATION ->
                        whole.map(Duration::ofNanos).map(Amounts::duration).or(() -> number);
                    case SWITCH -> Optional.of(String.valueOf(!SettingValues.isFalse(value)));
                    case TEXT ->
                        Optional.of(value)
                                .filter(text -> text.length() <= MAX_SHOWN && SettingValues.isSafeToShow(flag, text));
                };
        };
    }

    /// Whether this member's auto-compaction keeps a number of revisions, and not a span of time.
    public boolean countsRevisions() {
        return new ConfiguredSetting("auto-compaction-mode", host, seen).value().equals(Optional.of("revision"));
    }

    private boolean isIgnored() {
        return isShown() && HostSettings.of(host, seen).writer().isIgnored(flag);
    }

    private boolean isShown() {
        return isShownByUnit() || seen.pod(host).isPresent();
    }

    private boolean isShownByUnit() {
        return EtcdCommand.findUnitShowing(HostSettings.of(host, seen).writer().findName(flag), host, seen)
                .isPresent();
    }

    /// A script or a configuration file may set what the pod's template does not show.
    private boolean leavesUnset(PodFacts pod) {
        var template = pod.template();
        return template.command().stream().limit(1).anyMatch(ExecStartArguments::isEtcd)
                && pod.unreadConfigMaps().isEmpty()
                && Stream.of(SettingNames.toVariable(flag), "ETCD_CONFIG_FILE")
                        .noneMatch(name -> template.flag(name).isPresent()
                                || template.environment().containsKey(name));
    }

    private static String formatQuota(long bytes) {
        return bytes < 0 ? "unlimited" : Amounts.bytes(bytes == 0 ? HostView.UnitFacts.DEFAULT_QUOTA : bytes);
    }

    private static Optional<String> formatToken(String value) {
        var lifetime = JWT_LIFETIME.matcher(value);
        return value.startsWith("jwt")
                ? Optional.of("jwt, with a ttl of " + (lifetime.find() ? lifetime.group(1) : "5m by default"))
                : Optional.of(value).filter("simple"::equals);
    }
}
