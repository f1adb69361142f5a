package dev.quorate.core.delivery;

import java.time.Duration;

/// How often a chat may be called: our own budget, below what the vendor allows.
///
/// - `posts`: messages, for each channel
/// - `updates`, `looks`, `uploads`: edits, readings and files, over all channels
/// - `largestFile`: bytes
/// - `longestText`: characters of a text that has room in one message, however it is laid out
public record Limits(Rate posts, Rate updates, Rate looks, Rate uploads, long largestFile, int longestText) {
    /// One call for each `each` in the long run, and at most `allowance` at once.
    public record Rate(Duration each, int allowance) {}

    /// What all channels of a chat share.
    record Shared(Pace updates, Pace oldUpdates, Pace looks, Pace uploads) {
        static Shared of(Limits limits) {
            return new Shared(
                    new Pace(limits.updates()),
                    new Pace(new Rate(
                            limits.updates().each().multipliedBy(10),
                            limits.updates().allowance())),
                    new Pace(limits.looks()),
                    new Pace(limits.uploads()));
        }
    }
}
