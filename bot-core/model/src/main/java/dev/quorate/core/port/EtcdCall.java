package dev.quorate.core.port;

import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;

/// A mutating call to etcd's API with every id resolved.
public sealed interface EtcdCall {
    record MoveLeader(MemberId to) implements EtcdCall {}

    record Remove(MemberId member) implements EtcdCall {}

    record Add(Url peerUrl, boolean learner) implements EtcdCall {}

    record Promote(MemberId member) implements EtcdCall {}

    record Update(MemberId member, Url peerUrl) implements EtcdCall {}

    /// Clear every CORRUPT alarm, so that etcd accepts writes again.
    record DisarmCorrupt() implements EtcdCall {}

    /// Clears the alarms of every kind.
    record DisarmAlarms() implements EtcdCall {}

    /// Clears every NOSPACE alarm.
    record DisarmNoSpace() implements EtcdCall {}

    /// Compacts to this revision, unless that has happened. It is done when the member that is asked has finished.
    record Compact(long revision) implements EtcdCall {}

    /// Defragments the member that is asked. The member goes on after the caller's deadline.
    record Defragment() implements EtcdCall {}

    /// Test writes without storing data: grant leases that hold no key and expire after a minute. The call is done as
    /// soon as etcd has applied one of them.
    record TryWrite() implements EtcdCall {}

    /// Stream a snapshot into the bot's state directory under this name, then verify, sync and rename it. It changes
    /// nothing in etcd, but like the other calls it is made only once.
    record Save(String fileName) implements EtcdCall {}
}
