package dev.quorate.journal;

import java.util.function.Supplier;

/// Guards every database access. It decides whether the database may be read or written now, and turns database errors
/// into a sentence about this database.
interface DatabaseAccess {
    <T> T asked(Supplier<T> question);

    /// Runs a query whose failure has no further consequences.
    default <T> T queryQuietly(Supplier<T> question) {
        return asked(question);
    }

    /// Returns whether a write would be allowed now, as far as this bot knows.
    boolean isOpen();

    /// Applies a change atomically.
    <T> T written(Supplier<T> change);
}
