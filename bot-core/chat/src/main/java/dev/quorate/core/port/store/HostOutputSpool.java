package dev.quorate.core.port.store;

import dev.quorate.core.run.RunId;
import dev.quorate.core.run.Slice;
import java.io.InputStream;
import java.util.Optional;

/// Stores host output that is too long for the audit record, in this bot's local files. Each line is redacted and
/// escaped before it gets here.
public interface HostOutputSpool {
    /// Stores nothing and only counts the lines.
    HostOutputSpool NONE = new DiscardingSpool();

    /// Opens a new file for this run's host output. Never throws because of the disk.
    OutputFile create(RunId run);

    /// Returns the bytes of a slice, or empty if this bot does not have them intact.
    Optional<InputStream> open(Slice slice);

    /// One file that is being written.
    interface OutputFile extends AutoCloseable {
        /// Appends a line. A line that cannot be stored is counted.
        void add(String line);

        /// Returns the slice of lines added since the last cut. It can be read once this returns.
        Slice takeSlice();

        @Override
        void close();
    }
}
