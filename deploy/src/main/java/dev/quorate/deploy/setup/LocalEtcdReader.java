package dev.quorate.deploy.setup;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads the settings of the etcd on this machine from its process.
final class LocalEtcdReader {
    private static final Map<String, String> SETTING_BY_VARIABLE = Map.of(
            "ENDPOINTS",
            "advertise.client.urls",
            "CACERT",
            "trusted.ca.file",
            "CERT",
            "peer.cert.file",
            "KEY",
            "peer.key.file");

    private LocalEtcdReader() {}

    /// Returns the settings as etcdctl variables. A member's peer certificate also works as a client certificate.
    static Map<String, String> readVariables() {
        return ProcessHandle.allProcesses()
                .filter(process -> readProcFile(process, "comm").equals("etcd\n"))
                .findFirst()
                .map(LocalEtcdReader::readVariables)
                .orElse(Map.of());
    }

    static Map<String, String> readVariables(ProcessHandle etcd) {
        var words = readSettings(etcd);
        var variables = new HashMap<String, String>();
        SETTING_BY_VARIABLE.forEach((name, setting) ->
                findValue(words, setting).ifPresent(found -> variables.put("ETCDCTL_" + name, found)));
        return variables;
    }

    /// A configuration file comes first, because etcd then reads nothing else.
    private static String readSettings(ProcessHandle process) {
        var words = readProcFile(process, "cmdline") + readProcFile(process, "environ");
        return findValue(words, "config.file")
                .map(file -> configToFlags(readProcFile(process, file.startsWith("/") ? "root" + file : "cwd/" + file)))
                .orElse(words);
    }

    private static String configToFlags(String configuration) {
        try {
            var root = new YAMLMapper().readTree(configuration);
            return "\0--advertise-client-urls="
                    + root.path("advertise-client-urls").asText("")
                    + "\0--trusted-ca-file="
                    + root.at("/client-transport-security/trusted-ca-file").asText("")
                    + "\0--peer-cert-file="
                    + root.at("/peer-transport-security/cert-file").asText("")
                    + "\0--peer-key-file="
                    + root.at("/peer-transport-security/key-file").asText("");
        } catch (IOException _) {
            return "";
        }
    }

    private static Optional<String> findValue(String words, String setting) {
        var pattern = Pattern.compile("(?i)\\x00(?:--?|ETCD_)" + setting + "[=\\x00]([^\\x00]+)");
        return pattern.matcher(words).results().findFirst().map(found -> found.group(1));
    }

    private static String readProcFile(ProcessHandle process, String file) {
        try {
            var path = Path.of("/proc/" + process.pid(), file);
            return Files.isRegularFile(path) ? Files.readString(path, StandardCharsets.ISO_8859_1) : "";
        } catch (IOException _) {
            return "";
        }
    }
}
