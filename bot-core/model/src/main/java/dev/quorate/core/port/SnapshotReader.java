package dev.quorate.core.port;

import dev.quorate.core.cluster.members.Url;
import java.io.IOException;
import java.time.Duration;

/// Adds the reads that leave files on the bot's machine. It cannot change the cluster either.
public interface SnapshotReader extends EtcdReader {
    /// Saves a snapshot, which may take hours. Gives up without one when no data has arrived for `still`,
    /// or as soon as `transfer` cancels it.
    CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer);

    /// Connects to a member that has a quorum. The message of an IOException is a clause for people.
    ChangeWatch openChangeWatch(Url endpoint) throws IOException;

    /// Receives the number of bytes that have arrived, several times a second.
    interface TransferListener {
        TransferListener ALWAYS_CONTINUE = _ -> true;

        /// Returns whether the transfer should continue.
        boolean shouldContinue(long bytes);
    }
}
