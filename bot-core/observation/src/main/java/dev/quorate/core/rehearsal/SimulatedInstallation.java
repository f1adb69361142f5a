package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.versions.Version;
import java.util.function.IntFunction;

/// How etcd is installed on the simulated hosts.
///
/// - `service`: the name of its unit
/// - `addresses`: gives the address of the host with a number, from 1 up
record SimulatedInstallation(String service, String dataDirectory, Version version, IntFunction<Address> addresses) {

    SimulatedInstallation(String service, Version version) {
        this(service, "/var/lib/" + service, version, number -> new Address("10.0.1." + number));
    }

    String unit() {
        return service + ".service";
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
