package dev.quorate.host.ssh;

import dev.quorate.core.cluster.Address;

/// A host that we trust, and that OpenSSH would refuse with the same known-hosts file. `why` and `instead` are
/// clauses.
public record HostKeyWarning(Address host, int port, String why, String instead) {
    /// Names the host, and its port unless that is the default.
    public String describeHost() {
        return PinnedHostKeys.describeHost(host, port);
    }
}
