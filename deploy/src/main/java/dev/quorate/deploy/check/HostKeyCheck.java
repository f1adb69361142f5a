package dev.quorate.deploy.check;

import dev.quorate.host.ssh.HostKeyWarning;
import java.util.List;

/// Warns of each host that the bot trusts, and that OpenSSH would refuse.
public final class HostKeyCheck {
    private HostKeyCheck() {}

    public static List<CheckLine> run(List<HostKeyWarning> warnings) {
        return warnings.stream()
                .map(warning -> CheckLine.warn(
                        "host " + warning.describeHost() + ": I trust this host, but OpenSSH would refuse it, because "
                                + warning.why(),
                        warning.instead()))
                .toList();
    }
}
