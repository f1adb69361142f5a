package dev.quorate.core.delivery;

import java.time.Instant;

/// What came of something that is to be done once: it is done, it must be tried again, or it will never be.
sealed interface Go<T> {
    record Got<T>(T value) implements Go<T> {}

    record NotYet<T>(Instant until) implements Go<T> {}

    record Never<T>(Result.Refused<?> no) implements Go<T> {}
}
