package dev.quorate.core.changelog;

import java.io.IOException;

/// A short write that is still due at shutdown. The thread is interrupted by then, which would close a file channel.
public interface UninterruptibleWrite {
    void write() throws IOException;

    /// Runs the write with an earlier interrupt put aside, and restores that afterwards.
    static void run(UninterruptibleWrite write) throws IOException {
        var wasInterrupted = Thread.interrupted();
        try {
            write.write();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
