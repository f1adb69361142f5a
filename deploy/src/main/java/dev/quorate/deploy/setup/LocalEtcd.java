package dev.quorate.deploy.setup;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/// The etcd that runs on this machine, as far as its process tells.
final class LocalEtcd {
    private LocalEtcd() {}

    /// As the variables of etcdctl. A member's certificate for its peers is good for a client too.
    static Map<String, String> variables() {
        var words = ProcessHandle.allProcesses()
                .filter(process -> read(process, "comm").equals("etcd\n"))
                .findFirst()
                .map(process -> read(process, "cmdline") + read(process, "environ"))
                .orElse("");
        var variables = new HashMap<String, String>();
        Map.of(
                        "ENDPOINTS",
                        "advertise.client.urls",
                        "CACERT",
                        "trusted.ca.file",
                        "CERT",
                        "peer.cert.file",
                        "KEY",
                        "peer.key.file")
                .forEach((name, setting) -> Pattern.compile("(?i)\\x00(?:--?|ETCD_)" + setting + "[=\\x00]([^\\x00]+)")
                        .matcher(words)
                        .results()
                        .findFirst()
                        .ifPresent(found -> variables.put("ETCDCTL_" + name, found.group(1))));
        return variables;
    }

    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid(), file), StandardCharsets.ISO_8859_1);
        } catch (IOException _) {
            return "";
        }
    }
}
