package dev.quorate.core.delivery.chat;

import dev.quorate.core.network.RateLimiter;
import java.time.Duration;

/// How often a chat may be called: our own budget, below what the vendor allows.
///
/// - `posts`: messages, for each channel
/// - `updates`, `reads`, `uploads`: edits, history reads and files, over all channels
/// - `largestFile`: bytes
/// - `longestText`: how many characters fit in one message, in any layout
public record ChatLimits(Rate posts, Rate updates, Rate reads, Rate uploads, long largestFile, int longestText) {
    /// Allows one call per `each` on average, and bursts of up to `allowance` calls.
    public record Rate(Duration each, int allowance) {
        public RateLimiter newLimiter() {
            return RateLimiter.withoutInitialBurst(each, allowance);
        }
    }

    /// What all channels of a chat share.
    public record SharedLimiters(RateLimiter updates, RateLimiter oldUpdates, RateLimiter reads, RateLimiter uploads) {
        public static SharedLimiters of(ChatLimits limits) {
            var updates = limits.updates();
            return new SharedLimiters(
                    updates.newLimiter(),
                    RateLimiter.withoutInitialBurst(updates.each().multipliedBy(10), updates.allowance()),
                    limits.reads().newLimiter(),
                    limits.uploads().newLimiter());
        }
    }
}
