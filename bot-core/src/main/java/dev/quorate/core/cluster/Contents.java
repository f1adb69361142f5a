package dev.quorate.core.cluster;

import java.util.Optional;

/// What is known of the keys that a member holds. Each part is empty if it was not asked for or not told.
public record Contents(Optional<Boolean> kubernetes, Optional<Usage> usage) {
    public static final Contents UNKNOWN = new Contents(Optional.empty(), Optional.empty());
}
