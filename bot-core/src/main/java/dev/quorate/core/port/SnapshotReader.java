package dev.quorate.core.port;

import dev.quorate.core.cluster.Url;
import java.time.Duration;

/// Adds the one read that leaves a file on the bot's machine. It cannot change the cluster either.
public interface SnapshotReader extends EtcdReader {
    /// Saves a snapshot, which may take hours. Gives up without one when no data has arrived for `still`,
    /// or as soon as `transfer` cancels it.
    Outcome save(EtcdCall.Save call, Url via, Duration still, Transfer transfer);

    /// Receives the number of bytes that have arrived, several times a second.
    interface Transfer {
        Transfer TO_THE_END = _ -> true;

        /// Returns whether the transfer should continue.
        boolean goesOn(long bytes);
    }
}
