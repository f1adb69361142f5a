package dev.quorate.host.ssh;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Pauses connections to a host that has refused us. OpenSSH 9.8 and newer penalizes failed logins by address
/// (`PerSourcePenalties`): 5 s for each refused key, 1 s for each connection without a login. From 15 s on it blocks
/// the address for up to 10 minutes, for the bot and everybody else there. A waiting step observes several times a
/// second; these pauses keep the penalties from adding up.
final class LoginBackoff {
    private final Clock clock;
    private final Map<SshSettings.Login, Refusal> refusals = new ConcurrentHashMap<>();

    LoginBackoff(Clock clock) {
        this.clock = clock;
    }

    /// Why the connection failed. Callers get this answer again until the pause is over.
    private record Refusal(SshDialer.Failed answer, Duration until) {}

    /// Returns the last refusal while the host's pause lasts.
    Optional<SshDialer.Failed> findRefusal(SshSettings.Login login) {
        return Optional.ofNullable(refusals.get(login))
                .filter(refusal -> clock.elapsed().compareTo(refusal.until()) < 0)
                .map(Refusal::answer);
    }

    SshDialer.Failed recordRefusal(SshSettings.Login login, SshDialer.Failed answer, Duration pause) {
        refusals.put(login, new Refusal(answer, clock.elapsed().plus(pause)));
        return answer;
    }
}
