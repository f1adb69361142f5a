package dev.quorate.core.port;

import dev.quorate.core.cluster.Url;
import java.time.Duration;

/// Adds the one read that leaves a file on the bot's machine. It cannot change the cluster either.
public interface SnapshotReader extends EtcdReader {
    /// Saves a snapshot, which may take hours. Gives up without one when no data has arrived for `still`,
    /// or as soon as `transfer` cancels it.
    CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer);

    /// Receives the number of bytes that have arrived, several times a second.
    interface TransferListener {
        TransferListener ALWAYS_CONTINUE = _ -> true;

        /// Returns whether the transfer should continue.
        boolean shouldContinue(long bytes);
    }
}
