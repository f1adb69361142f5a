package dev.quorate.core.plan;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Url;

/// A precondition of an action. A Probe is a need that one host can answer as it stands; [Trial]
/// turns the others into probes, or answers them from an observation.
public sealed interface Need
        permits Probe,
                Need.Administration,
                Need.NoAlarm,
                Need.Startable,
                Need.Newcomer,
                Need.SpaceForCopy,
                Need.SnapshotFile,
                Need.OwnDisk {

    /// The bot's login at etcd may change the members.
    record Administration() implements Need {}

    /// No alarm of this kind stands, unless an earlier step clears it.
    record NoAlarm(Alarm.Kind kind) implements Need {}

    /// The unit's program and certificates are there, and its member is not cut off from the others.
    record Startable(Address host, Url peerUrl) implements Need {}

    /// A member begins at this peer URL without a log: its disk takes the database, and the peer port is open in both
    /// directions, because the leader sends a database over a connection of its own.
    record Newcomer(Url peerUrl) implements Need {}

    /// The disk of the data directory takes a second copy of the member's data.
    record SpaceForCopy(Address host) implements Need {}

    /// The bot still has this snapshot, and the host's disk takes it together with the member that is made from it.
    record SnapshotFile(Address host, String path) implements Need {}

    /// The bot's own disk takes a snapshot.
    record OwnDisk() implements Need {}
}
