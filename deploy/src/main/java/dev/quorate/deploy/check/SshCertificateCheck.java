package dev.quorate.deploy.check;

import dev.quorate.deploy.config.Configuration;
import dev.quorate.host.ssh.SshUserCertificate;
import java.time.Instant;
import java.util.List;

/// Warns of an SSH certificate that is of no use. A host that also takes the plain key would hide that.
final class SshCertificateCheck {
    private SshCertificateCheck() {}

    static List<CheckLine> run(Configuration configuration, Instant now) {
        return configuration.clusters().stream()
                .flatMap(cluster -> cluster.sshKeys().stream())
                .flatMap(keys -> keys.key().stream())
                .distinct()
                .flatMap(key -> SshUserCertificate.findProblemBeside(key.path(), now).stream())
                .map(flaw -> CheckLine.warn(
                        "ssh: " + flaw,
                        "get a new certificate, or delete this one; until then I log in with the key alone"))
                .toList();
    }
}
