package dev.quorate.core.delivery;

import java.time.Duration;

/// How often a chat may be called: our own budget, below what the vendor allows.
///
/// - `posts`: messages, for each channel
/// - `updates`, `looks`, `uploads`: edits, reads and files, over all channels
/// - `largestFile`: bytes
/// - `longestText`: how many characters fit in one message, in any layout
public record Limits(Rate posts, Rate updates, Rate looks, Rate uploads, long largestFile, int longestText) {
    /// Allows one call per `each` on average, and bursts of up to `allowance` calls.
    public record Rate(Duration each, int allowance) {
        RateLimiter newLimiter() {
            return RateLimiter.cold(each, allowance);
        }
    }

    /// What all channels of a chat share.
    record Shared(RateLimiter updates, RateLimiter oldUpdates, RateLimiter looks, RateLimiter uploads) {
        static Shared of(Limits limits) {
            var updates = limits.updates();
            return new Shared(
                    updates.newLimiter(),
                    RateLimiter.cold(updates.each().multipliedBy(10), updates.allowance()),
                    limits.looks().newLimiter(),
                    limits.uploads().newLimiter());
        }
    }
}
