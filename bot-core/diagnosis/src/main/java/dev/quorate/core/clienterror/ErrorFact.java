package dev.quorate.core.clienterror;

import dev.quorate.core.cluster.ClusterState;
import java.util.List;

/// Something about the present cluster that bears on an error.
sealed interface ErrorFact permits ClusterFact, SettingFact {
    /// Returns lines of whole sentences. What could not be read is said, unless the diagnosis says it.
    List<String> describe(ClusterState seen, List<DialedAddress> dialed);
}
