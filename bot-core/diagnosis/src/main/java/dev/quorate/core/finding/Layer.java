package dev.quorate.core.finding;

/// Where a cause lies. That decides which plans can help.
public enum Layer {
    /// With the bot: its certificate, password or network, or a run of its own. The cluster may be well.
    BOT,
    /// On a host or the way to it. The member's data is not the problem, and a new member there would fail too.
    HOST,
    /// etcd only has to be started. Host and data are in order.
    PROCESS,
    /// The member's data is gone, damaged or not the cluster's. Only here does a new member help.
    DATA,
    /// In the cluster as a whole: its members, quorum, alarms or quota.
    CLUSTER,
    /// A member is up but slow or overloaded.
    LOAD,
    /// Something is wrong, and the cause was not found.
    UNKNOWN
}
