package dev.quorate.core.cluster;

import java.util.Optional;

/// What is known of the keys that a member holds. Each part is empty if it was not asked for or not told.
public record Contents(
        Optional<Boolean> kubernetes, Optional<Usage> usage, Optional<KeyHistory> keys, Optional<Clients> clients) {
    public static final Contents UNKNOWN = new Contents(Optional.empty(), Optional.empty());

    public Contents(Optional<Boolean> kubernetes, Optional<Usage> usage) {
        this(kubernetes, usage, Optional.empty());
    }

    public Contents(Optional<Boolean> kubernetes, Optional<Usage> usage, Optional<KeyHistory> keys) {
        this(kubernetes, usage, keys, Optional.empty());
    }

    /// Takes from a later reading what that has found.
    public Contents completedBy(Contents later) {
        return new Contents(
                later.kubernetes.or(() -> kubernetes),
                later.usage.or(() -> usage),
                later.keys.or(() -> keys),
                later.clients.or(() -> clients));
    }
}
