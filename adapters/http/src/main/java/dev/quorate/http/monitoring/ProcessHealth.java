package dev.quorate.http.monitoring;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/// The liveness and readiness of this process. An unhealthy etcd, an unreachable chat or a failed store do not affect
/// liveness, because a restart would fix none of them.
public final class ProcessHealth {

    /// Far longer than any call to the store may take.
    private static final Duration LIVENESS_TIMEOUT = Duration.ofMinutes(2);
    /// The first start with a store verifies its whole audit record, and summarizes its runs.
    private static final Duration START_TIMEOUT = Duration.ofMinutes(15);

    private static final Duration READINESS_TIMEOUT = Duration.ofSeconds(30);

    private sealed interface Role {}

    private record Starting(LoopHeartbeat since) implements Role {}

    private record StandingBy(LoopHeartbeat lastTry) implements Role {}

    private record Leading(LeaderResources leader) implements Role {}

    private final Clock clock;
    private final AtomicReference<Role> role;

    public ProcessHealth(Clock clock) {
        this.clock = clock;
        role = new AtomicReference<>(new Starting(new LoopHeartbeat(clock)));
    }

    public void markStarting() {
        role.set(new Starting(new LoopHeartbeat(clock)));
    }

    /// Call it after each try to lead.
    public void markStandby() {
        role.set(new StandingBy(new LoopHeartbeat(clock)));
    }

    /// Lasts until the result is closed.
    public AutoCloseable markLeading(LeaderResources leader) {
        var leading = new Leading(leader);
        role.set(leading);
        return () -> role.compareAndSet(leading, new Starting(new LoopHeartbeat(clock)));
    }

    /// Returns why only a restart will help; empty while the bot is alive.
    public Optional<String> livenessProblem() {
        return switch (role.get()) {
            case Starting(var since) -> checkHeartbeat(since, START_TIMEOUT, "My start has taken");
            case StandingBy(var lastTry) ->
                checkHeartbeat(lastTry, LIVENESS_TIMEOUT, "My attempt to become the active bot has hung for");
            case Leading(var leader) -> checkHeartbeat(leader.heartbeat(), LIVENESS_TIMEOUT, "My engine has hung for");
        };
    }

    private static Optional<String> checkHeartbeat(LoopHeartbeat heartbeat, Duration longest, String problem) {
        return problemUnless(heartbeat.endedWithin(longest), problem + " over " + longest.toMinutes() + " minutes.");
    }

    /// Returns why pages and alerts should go to another bot; empty if this one serves them.
    Optional<String> readinessProblem() {
        return switch (role.get()) {
            case Starting _ -> Optional.of("I am starting or reloading.");
            case StandingBy _ -> Optional.of("I stand by.");
            case Leading(var leader) ->
                problemUnless(
                        leader.heartbeat().succeededWithin(READINESS_TIMEOUT),
                        "I am the active bot, but my engine hangs or fails. See my log.");
        };
    }

    Optional<LeaderResources> leader() {
        return role.get() instanceof Leading(var leader) ? Optional.of(leader) : Optional.empty();
    }

    private static Optional<String> problemUnless(boolean isHealthy, String problem) {
        return isHealthy ? Optional.empty() : Optional.of(problem);
    }
}
