package dev.quorate.runbooks.night;

import java.util.Map;
import java.util.Optional;

/// What is really there at one moment, read past the bot.
///
/// - `acknowledged`: the writes that etcd has confirmed to the client. Read it first, since the client goes on
/// - `disks`: the writes in each copy on a host, by a name such as `10.0.1.2 member`. That includes hosts without
///   power, unmounted disks and directories that were set aside, but no snapshot and no copy of `Stage.copyDisks`
/// - `served`: the writes that a linearizable read returns; empty without a quorum
/// - `clusterVersion`: such as `3.5`; empty without a quorum
/// - `hasNoSpaceAlarm`: false without a quorum
public record Truth(
        Writes acknowledged,
        Map<String, Writes> disks,
        Optional<Writes> served,
        Optional<String> clusterVersion,
        boolean hasNoSpaceAlarm) {
    public Truth {
        disks = Map.copyOf(disks);
    }

    /// The acknowledged writes that some disk holds.
    Writes held() {
        return disks.values().stream().reduce(Writes.NONE, Writes::plus).within(acknowledged);
    }
}
