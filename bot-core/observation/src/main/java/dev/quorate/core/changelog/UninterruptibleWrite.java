package dev.quorate.core.changelog;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;

/// A short write on the bot's own disk that is still due at shutdown, whose interrupt would close its file channel.
/// It must be safe to repeat, as the replacement of a whole file is.
public interface UninterruptibleWrite {
    void write() throws IOException;

    /// Puts an interrupt aside, whether it comes before the write or during it, and restores it afterwards.
    static void run(UninterruptibleWrite write) throws IOException {
        var wasInterrupted = Thread.interrupted();
        try {
            write.write();
        } catch (ClosedByInterruptException _) {
            // Each repetition needs another interrupt, and a shutdown sends only one.
            wasInterrupted = true;
            run(write);
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
