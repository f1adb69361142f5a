package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.Version;

/// How etcd is installed on the simulated hosts.
///
/// - `service`: the name of its unit and of its data directory
record SimulatedInstallation(String service, Version version) {
    String unit() {
        return service + ".service";
    }

    String dataDirectory() {
        return "/var/lib/" + service;
    }

    /// The drop-in that has a host's own settings.
    String dropInPath() {
        return "/etc/systemd/system/" + unit() + ".d/20-cloudinit.conf";
    }

    /// The unit as systemd names it in the journal.
    String describeUnit() {
        return unit() + " - " + service;
    }
}
