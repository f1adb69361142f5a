package dev.quorate.core.watch.alert;

import dev.quorate.core.cluster.members.ClusterName;
import java.util.List;
import java.util.Optional;

/// Takes alerts, to check them against etcd before anybody is told.
public interface AlertReceiver {

    /// Stores the alerts, and returns before any cluster is observed. Throws StoreException if the store fails; the
    /// sender should then try again.
    ///
    /// - `cluster`: the cluster that the sender has named, as in the webhook's address; else the labels must tell
    Receipt receive(Optional<ClusterName> cluster, List<IncomingAlert> alerts);

    /// `strangers` are the alerts that fit no cluster, or several. Nobody is told of them.
    record Receipt(int known, int strangers) {}
}
