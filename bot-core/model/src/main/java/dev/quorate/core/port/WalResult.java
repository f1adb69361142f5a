package dev.quorate.core.port;

import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.V2Writes;
import java.util.Optional;

/// The result of reading a stopped member's raft log and the quickly readable part of its database.
public sealed interface WalResult {
    record Read(LogEnd end, Optional<DatabaseEnd> database, Optional<V2Writes> v2) implements WalResult {}

    /// The log could not be read to its end, so nothing is known about it. `why` names the obstacle and what to do.
    record NotRead(String why) implements WalResult {}

    /// The log was read, but etcd would not start from it. `why` says so and what to do. The database may be intact.
    record Damaged(String why, Optional<DatabaseEnd> database, Optional<V2Writes> v2) implements WalResult {}
}
