package dev.quorate.chat.slack.fake;

import dev.quorate.core.port.Clock;
import dev.quorate.core.testing.ViolationLog;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// Slack's rate limits: about one message a second for each channel with a short burst, and a tier for each
/// other method, as docs.slack.dev/apis/web-api/rate-limits has them.
final class RateLimits {
    private static final int BURST = 5;

    /// Calls a minute.
    private static final Map<String, Integer> TIERS = Map.ofEntries(
            Map.entry("chat.update", 50),
            Map.entry("chat.delete", 50),
            Map.entry("chat.postEphemeral", 100),
            Map.entry("conversations.info", 50),
            Map.entry("conversations.history", 50),
            Map.entry("conversations.replies", 50),
            Map.entry("conversations.members", 100),
            Map.entry("users.info", 100),
            Map.entry("files.getUploadURLExternal", 100),
            Map.entry("files.completeUploadExternal", 100),
            Map.entry("views.open", 100),
            Map.entry("views.update", 100),
            Map.entry("apps.connections.open", 20));

    private static final class Bucket {
        private double left;
        private Instant at;

        Bucket(double left, Instant at) {
            this.left = left;
            this.at = at;
        }
    }

    private final Clock clock;
    private final ViolationLog violationLog;
    private final Map<String, Bucket> buckets = new HashMap<>();
    private final Map<String, Instant> closed = new HashMap<>();

    RateLimits(Clock clock, ViolationLog violationLog) {
        this.clock = clock;
        this.violationLog = violationLog;
    }

    /// Seconds to wait; 0 if the call may pass.
    synchronized long refusal(Call call) {
        var key = key(call);
        var left = Duration.between(clock.now(), closed.getOrDefault(key, Instant.EPOCH));
        if (left.isPositive()) {
            violationLog.add(key + ": called again before Retry-After was over");
            return 1 + left.toSeconds();
        }
        if (call.method().equals("chat.postMessage")) {
            return taken(key, BURST, 1.0);
        }
        var tier = TIERS.get(call.method());
        return tier == null ? 0 : taken(key, tier, tier / 60.0);
    }

    /// A test has answered this method with 429. Calls before the end of the pause are refused, and are violations.
    synchronized void close(Call call, long seconds) {
        closed.put(key(call), clock.now().plusSeconds(seconds));
    }

    private static String key(Call call) {
        return call.method().equals("chat.postMessage") ? call.method() + " in " + call.get("channel") : call.method();
    }

    private long taken(String key, int size, double perSecond) {
        var now = clock.now();
        var bucket = buckets.computeIfAbsent(key, _ -> new Bucket(size, now));
        var passed = Math.max(0, Duration.between(bucket.at, now).toNanos() / 1e9);
        bucket.left = Math.min(size, bucket.left + passed * perSecond);
        bucket.at = now;
        if (bucket.left >= 1) {
            bucket.left--;
            return 0;
        }
        violationLog.add(key + ": too fast");
        var wait = (long) Math.ceil((1 - bucket.left) / perSecond);
        closed.put(key, now.plusSeconds(wait));
        return wait;
    }
}
