package dev.quorate.core.cluster.data;

import java.time.Instant;
import java.util.Optional;

/// When a member's data was created and last written, by its host's clock. `born` is empty if the file system does not
/// report it.
public record DataTimes(Instant written, Optional<Instant> born) {

    /// Whether the files are older than their directory, as they are in a copy that was put back.
    public boolean isOfACopy() {
        return born.filter(written::isBefore).isPresent();
    }
}
