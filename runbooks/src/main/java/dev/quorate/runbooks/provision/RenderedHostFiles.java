package dev.quorate.runbooks.provision;

import java.util.List;

/// What a new host needs, in three forms of the same settings, and what to know before using them.
///
/// - `config`: a Container Linux Config, for the transpiler and never for a host
/// - `dropIns`: what it compiles to, for /etc/systemd/system/etcd-member.service.d
/// - `ignition`: JSON for the host's first boot
/// - `remarks`: whole sentences that apply to every format
/// - `containerLinuxRemarks`: those that apply only to the files for Container Linux
public record RenderedHostFiles(
        String config,
        List<SystemdDropIn> dropIns,
        String ignition,
        List<String> remarks,
        List<String> containerLinuxRemarks,
        EtcdConfigSection settings) {
    /// Container Linux's unit sets ETCD_NAME=%m. Since etcd 3.4 a flag and its variable together are fatal, so the
    /// variable must be unset when the name is a flag.
    static final SystemdDropIn UNSET_NAME_DROP_IN = new SystemdDropIn("30-quorate-name.conf", """
        [Service]
        # The name is a flag here. etcd 3.4 and newer refuse a flag whose variable is set too.
        UnsetEnvironment=ETCD_NAME
        """);

    public RenderedHostFiles {
        dropIns = List.copyOf(dropIns);
        remarks = List.copyOf(remarks);
        containerLinuxRemarks = List.copyOf(containerLinuxRemarks);
    }

    static RenderedHostFiles of(EtcdConfigSection section, List<String> remarks, List<String> containerLinuxRemarks) {
        var dropIns = List.of(section.toDropIn(), UNSET_NAME_DROP_IN);
        return new RenderedHostFiles(
                renderConfig(section),
                dropIns,
                IgnitionJson.render(EtcdConfigSection.UNIT, dropIns),
                remarks,
                containerLinuxRemarks,
                section);
    }

    private static String renderConfig(EtcdConfigSection section) {
        return "etcd:\n" + section.toYaml()
                + """
                systemd:
                  units:
                    - name: %s
                      dropins:
                        - name: %s
                          contents: |
                %s\
                """.formatted(
                                EtcdConfigSection.UNIT,
                                UNSET_NAME_DROP_IN.name(),
                                UNSET_NAME_DROP_IN.contents().indent(12));
    }
}
