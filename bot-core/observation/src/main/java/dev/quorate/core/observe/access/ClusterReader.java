package dev.quorate.core.observe.access;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.port.HostReader;
import dev.quorate.core.port.Inventory;

/// One cluster behind ports that cannot change it, under the names that its members have for their hosts. Observers
/// and the watch get nothing more.
public interface ClusterReader {
    HostNames names();

    EtcdReader etcd();

    HostReader hosts();

    RecentTimeouts silences();

    /// Gets each reading of all endpoints. Like `silences`, it decides only how long later observations wait.
    default void noteObservation(ClusterState seen) {}

    /// The configuration, with the endpoints of the present members.
    default Inventory inventory() {
        return names().members().inventory();
    }
}
