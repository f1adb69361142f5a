package dev.quorate.core.recording;

import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.text.Sha256;
import java.util.Optional;
import java.util.stream.Stream;

/// What tells a member's host from another one at its address.
///
/// - `id`: the content of /etc/machine-id
/// - `installation`: a digest of the settings that say which member of which cluster its etcd is. It leaves out the
///   list of members, which a playbook updates
public record Machine(String id, String installation) {
    /// Empty unless the host was read, and has a machine id and a unit for etcd. A masked unit shows no settings.
    public static Optional<Machine> of(HostView host) {
        var id = host.seen().map(HostView.Facts::machineId).orElse("");
        var unit = host.unit().orElse(null);
        if (unit == null || unit.masked() || id.isBlank()) {
            return Optional.empty();
        }
        var settings = Stream.of("ETCD_NAME", "ETCD_INITIAL_CLUSTER_TOKEN", "ETCD_INITIAL_ADVERTISE_PEER_URLS")
                .map(name -> unit.setting(name).orElse(""))
                .toList();
        return Optional.of(new Machine(id, Sha256.of(unit.name() + settings)));
    }
}
