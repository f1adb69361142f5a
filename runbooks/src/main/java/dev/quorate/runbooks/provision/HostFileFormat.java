package dev.quorate.runbooks.provision;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.settings.SettingNames;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The formats for a new member's settings, other than those of Container Linux.
public enum HostFileFormat {
    ENV("/etc/etcd.env"),
    UNIT("/etc/systemd/system/etcd.service"),
    CONFIG("/etc/etcd/etcd.conf.yml"),
    QUADLET("/etc/containers/systemd/etcd.container"),
    DOCKER("/etc/systemd/system/etcd.service"),
    KUBEADM(Container.PARKED);

    private static final String DATA_DIRECTORY = "/var/lib/etcd";
    private static final String UNIT_TEMPLATE = """
        [Unit]
        Description=etcd
        Wants=network-online.target
        After=network-online.target%s

        [Service]
        %s
        Restart=on-failure
        RestartSec=5

        [Install]
        WantedBy=multi-user.target
        """;

    private final String path;

    HostFileFormat(String path) {
        this.path = path;
    }

    public String path() {
        return path;
    }

    public String optionName() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String render(EtcdConfigSection section) {
        var entries = Stream.concat(
                        Stream.of(EtcdConfigSection.stringEntry("data_dir", DATA_DIRECTORY)),
                        section.entries().stream())
                .toList();
        var version = section.version().orElseThrow();
        var image = "gcr.io/etcd-development/etcd:v" + version;
        var flags = formatEntries(entries, " \\\n  --%1$s=%3$s");
        return switch (this) {
            case ENV -> formatEntries(entries, "%2$s=%3$s\n");
            case UNIT ->
                UNIT_TEMPLATE.formatted(
                        "", "Type=notify\nTimeoutStartSec=infinity\nExecStart=/usr/local/bin/etcd" + flags);
            case CONFIG -> renderConfigFile(entries);
            case QUADLET ->
                "[Container]\nImage=" + image + "\nNetwork=host\nVolume=" + DATA_DIRECTORY + ":" + DATA_DIRECTORY
                        + "\nVolume=/etc/ssl:/etc/ssl:ro\n" + formatEntries(entries, "Environment=%2$s=%3$s\n")
                        + "\n"
                        + "[Service]\n"
                        + "StateDirectory=etcd\n"
                        + "Restart=on-failure\n"
                        + "RestartSec=5\n\n"
                        + "[Install]\n"
                        + "WantedBy=multi-user.target\n";
            case DOCKER ->
                UNIT_TEMPLATE.formatted(
                        " docker.service",
                        "ExecStart=/usr/bin/docker run --rm --name etcd --network host -v " + DATA_DIRECTORY + ":"
                                + DATA_DIRECTORY
                                + " -v /etc/ssl:/etc/ssl:ro " + image + " etcd" + flags
                                + "\nExecStop=/usr/bin/docker stop etcd");
            case KUBEADM -> renderPodManifest(version, formatEntries(entries, "    - --%1$s=%3$s\n"));
        };
    }

    /// The configuration file groups the TLS settings in blocks.
    private static String renderConfigFile(List<EtcdConfigSection.Setting> entries) {
        var blocks = new TreeMap<String, String>();
        for (var setting : entries) {
            var tls = setting.key().matches(".*_(file|auth)");
            var block =
                    setting.key().startsWith("peer_") ? "peer-transport-security:\n" : "client-transport-security:\n";
            blocks.merge(
                    tls ? block : "",
                    (tls ? "  " : "")
                            + formatEntries(List.of(setting), setting.text() ? "%1$s: \"%3$s\"\n" : "%1$s: %3$s\n")
                                    .replaceFirst("^peer-", ""),
                    String::concat);
        }
        return blocks.entrySet().stream()
                .map(block -> block.getKey() + block.getValue())
                .collect(Collectors.joining());
    }

    /// `line` is a format string whose arguments are the flag, the variable and the value.
    private static String formatEntries(List<EtcdConfigSection.Setting> entries, String line) {
        return entries.stream()
                .map(setting -> line.formatted(
                        setting.key().replace('_', '-'), SettingNames.toVariable(setting.key()), setting.value()))
                .collect(Collectors.joining());
    }

    private static String renderPodManifest(String version, String flags) {
        return """
            apiVersion: v1
            kind: Pod
            metadata: {name: etcd, namespace: kube-system, labels: {component: etcd, tier: control-plane}}
            spec:
              hostNetwork: true
              priorityClassName: system-node-critical
              containers:
              - name: etcd
                image: registry.k8s.io/etcd:%s-0
                command:
                - etcd
            %s    volumeMounts:
                - {name: data, mountPath: /var/lib/etcd}
                - {name: certificates, mountPath: /etc/kubernetes/pki/etcd}
              volumes:
              - {name: data, hostPath: {path: /var/lib/etcd, type: DirectoryOrCreate}}
              - {name: certificates, hostPath: {path: /etc/kubernetes/pki/etcd, type: DirectoryOrCreate}}
            """.formatted(version, flags);
    }
}
