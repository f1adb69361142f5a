package dev.quorate.host.wal;

import dev.quorate.core.port.Deadline;
import java.time.Duration;
import java.util.Optional;

/// The last reading of a stopped member's files on one host. A recovery needs it four times while clients wait, and a
/// file of the log has up to 64 MB. The host confirms each time that nothing has changed or is writing.
public final class WalCache {
    /// A disk can go bad without a change to its files.
    private static final Duration MAX_AGE = Duration.ofMinutes(15);

    private volatile Optional<Entry> last = Optional.empty();

    /// `stamp` stands for the boot, and for the name, inode, size and change time of each file before it was read.
    record Entry(String stamp, WalReader.Finished reading, Deadline expiry) {}

    Optional<Entry> find() {
        return last.filter(entry -> !entry.expiry().isOver());
    }

    void keep(String stamp, WalReader.Finished reading) {
        last = Optional.of(new Entry(stamp, reading, Deadline.after(MAX_AGE)));
    }
}
