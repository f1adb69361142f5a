package dev.quorate.deploy.lint;

import com.fasterxml.jackson.databind.JsonNode;
import dev.quorate.core.settings.FlagKind;
import dev.quorate.core.settings.RemovedFlags;
import dev.quorate.core.settings.SettingNames;
import dev.quorate.core.settings.SettingTable;
import dev.quorate.core.settings.SettingValues;
import dev.quorate.core.settings.TypoSuggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The file after `--config-file`, as the flags that would do the same. etcd ignores an unknown key, and refuses a
/// value of the wrong type.
final class EtcdConfigFile {
    private static final List<String> TYPICAL_KEYS =
            List.of("data-dir", "listen-client-urls", "listen-peer-urls", "initial-cluster");

    private final LintReport report;
    private final List<String> command = new ArrayList<>(List.of("etcd"));

    EtcdConfigFile(JsonNode root, LintReport report) {
        this.report = report;
        root.forEachEntry(this::readTopLevelKey);
        if (hasFlag("listen-client-urls") && !hasFlag("advertise-client-urls")) {
            report.warn(
                    "without advertise-client-urls, etcd sends clients to http://localhost:2379",
                    "set it to the URL at which clients reach this host");
            command.add("--advertise-client-urls=${default}");
        }
    }

    static boolean isEtcdConfig(JsonNode root) {
        return root.propertyStream().anyMatch(key -> TYPICAL_KEYS.contains(normalizeKey(key.getKey())));
    }

    List<String> command() {
        return command;
    }

    private boolean hasFlag(String flag) {
        return command.stream().anyMatch(word -> word.startsWith("--" + flag + "="));
    }

    private void readTopLevelKey(String written, JsonNode value) {
        var key = normalizeKey(written);
        if (!written.equalsIgnoreCase(key)) {
            report.fail("etcd ignores the key " + written, "write " + key);
        } else if (key.matches("(client|peer)-transport-security")) {
            value.forEachEntry((inner, setting) -> readSetting(key.startsWith("peer") ? "peer-" : "", inner, setting));
        } else if (SettingNames.toConfigKey(key).contains(".")) {
            report.warn(
                    "etcd ignores " + key + " at the top of the file", "write " + SettingNames.describeConfigKey(key));
        } else {
            readSetting("", key, value);
        }
    }

    /// etcd also ignores a key that it has stopped supporting. That is harmful only for `discovery`.
    private void readSetting(String prefix, String key, JsonNode value) {
        var kind = FlagKind.of(prefix + key);
        if (kind.isEmpty()) {
            TypoSuggestions.suggestFlag(key)
                    .ifPresent(meant -> report.warn(
                            "etcd does not know the key " + key + " and starts without it", "write " + meant));
            return;
        }
        if (value.isNull() || (!key.equals("discovery") && RemovedFlags.isRemovedInAny(key))) {
            return;
        }
        if (SettingTable.findSettingOfKey(SettingNames.toConfigKey(prefix + key))
                .isEmpty()) {
            report.warn("etcd ignores the key " + key, "ask `setting " + prefix + key + "` how to set it");
            return;
        }
        var wrong = checkType(key, kind.get(), value);
        if (wrong.isPresent()) {
            var found = value.isArray() ? "a list" : value.isObject() ? "a mapping" : value.toString();
            report.fail("etcd refuses to start with " + found + " under " + key, "write " + wrong.get());
        }
        var text = value.isArray()
                ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(","))
                : value.isNumber() && kind.get() != FlagKind.TEXT
                        ? value.bigIntegerValue().toString()
                        : value.asText();
        if (!text.isEmpty() && (wrong.isEmpty() || kind.get() == FlagKind.TEXT)) {
            command.add("--" + prefix + key + "=" + text + (kind.get() == FlagKind.DURATION ? "ns" : ""));
        }
    }

    /// Returns what to write instead.
    private static Optional<String> checkType(String key, FlagKind kind, JsonNode value) {
        if (value.isTextual() && UnitSettings.hasPlaceholder(value.asText())) {
            return Optional.empty();
        }
        if (SettingValues.isListInFile(key)) {
            return value.isArray() ? Optional.empty() : Optional.of("a list, as in [" + value.asText() + "]");
        }
        var whole = value.isNumber() && value.canConvertToExactIntegral();
        var wanted = switch (kind) {
            case TEXT ->
                value.isTextual() ? "" : value.isContainerNode() ? "one string, separated by commas" : "it in quotes";
            case SWITCH -> value.isBoolean() ? "" : "true or false, without quotes";
            case COUNT, INTEGER -> whole ? "" : "a whole number, without quotes or a unit";
            case DURATION -> whole ? "" : "nanoseconds, as in 5000000000 for 5s";
        };
        return wanted.isEmpty() ? Optional.empty() : Optional.of(wanted);
    }

    private static String normalizeKey(String key) {
        return SettingNames.normalize(key.replaceFirst("^(--|ETCD_)", ""));
    }
}
