package dev.quorate.runbooks.provision;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The `etcd:` section of a Container Linux Config, and the drop-in that the config transpiler (`ct`) makes of it: one
/// flag for each key, strings quoted, and the version as ETCD_IMAGE_TAG (coreos/container-linux-config-transpiler,
/// `config/types/etcd.go` and `common.go`).
///
/// - `version`: of etcd, such as `3.4.23`; without it the host's unit decides
/// - `entries`: in the order of their flags
public record EtcdConfigSection(Optional<String> version, List<Setting> entries) {
    public static final String UNIT = "etcd-member.service";
    public static final String DROP_IN_NAME = "20-clct-etcd-member.conf";

    private static final String WRAPPER_COMMAND = "/usr/lib/coreos/etcd-wrapper $ETCD_OPTS";

    public EtcdConfigSection {
        entries = List.copyOf(entries);
    }

    /// In the drop-in, `value` is quoted if it is a string, and unquoted if it is a boolean or a number.
    public record Setting(String key, String value, boolean text) {
        private String toYaml() {
            return key + ": " + (text ? quote(value) : value);
        }

        private String toFlag() {
            return "--" + key.replace('_', '-') + "=" + (text ? quote(value) : value);
        }
    }

    static Setting stringEntry(String key, String value) {
        return new Setting(key, value, true);
    }

    String toYaml() {
        return version.map(number -> "  version: " + number + "\n").orElse("")
                + entries.stream()
                        .map(setting -> "  " + setting.toYaml() + "\n")
                        .collect(Collectors.joining());
    }

    /// Returns the drop-in. Like the one from ct, it ends without a line break.
    public SystemdDropIn toDropIn() {
        var tag = version.map(number -> "Environment=\"ETCD_IMAGE_TAG=v" + number + "\"\n")
                .orElse("");
        var flags =
                entries.stream().map(setting -> " \\\n  " + setting.toFlag()).collect(Collectors.joining());
        return new SystemdDropIn(
                DROP_IN_NAME, "[Service]\n" + tag + "ExecStart=\nExecStart=" + WRAPPER_COMMAND + flags);
    }

    /// The escapes that YAML, systemd and ct agree on.
    private static String quote(String value) {
        return '"' + value.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
