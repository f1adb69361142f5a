package dev.quorate.core.mask;

import org.jspecify.annotations.Nullable;

/// Recognizes one class of secrets at the position where it begins.
interface SecretPattern {
    /// Returns the span to hide if a secret, or the prefix that introduces one, begins at `at`; otherwise null.
    @Nullable
    Span matchAt(String text, int at);

    /// `[start, end)` of the text.
    record Span(String kind, int start, int end) {}
}
