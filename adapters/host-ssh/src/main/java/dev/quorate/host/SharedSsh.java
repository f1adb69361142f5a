package dev.quorate.host;

import dev.quorate.core.cluster.HostView.Obstacle;
import dev.quorate.core.port.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// What the SSH connections of all clusters share: decrypted keys, the pauses after refusals, the limit on idle
/// connections, and the connections to jump hosts. Those end when their last user has left.
public final class SharedSsh {
    private final Clock clock;
    private final IdleConnections idle;
    private final Map<Jump, Forwarder> jumps = new HashMap<>();
    private @Nullable Dialer dialer;
    private int users;

    /// An upload fills its connection, so it has one of its own to each jump host.
    enum Lane {
        COMMANDS,
        DATA
    }

    private record Jump(SshSettings.Login login, Lane lane) {}

    public SharedSsh(Clock clock) {
        this.clock = clock;
        this.idle = new IdleConnections(clock);
    }

    public void closeIdle() {
        idle.trim();
    }

    SshConnection connection(SshSettings.Login login, Lane lane) {
        return new SshConnection(login, jumpBefore(login, lane), dialer(), idle);
    }

    /// Makes a forwarder that only the caller uses and closes.
    Forwarder forwarder(SshSettings.Login login, UnaryOperator<Answer.NotSent> blame) {
        return new Forwarder(login, jumpBefore(login, Lane.COMMANDS), blame, dialer(), idle);
    }

    /// Returns the last jump host on the way to this login.
    synchronized Optional<Forwarder> jumpBefore(SshSettings.Login login, Lane lane) {
        return login.jump().map(jump -> {
            var before = jumpBefore(jump, lane);
            return jumps.computeIfAbsent(
                    new Jump(jump, lane), _ -> new Forwarder(jump, before, why -> blamed(jump, why), dialer(), idle));
        });
    }

    private static Answer.NotSent blamed(SshSettings.Login jump, Answer.NotSent failure) {
        var name = jump.address() + (jump.port() == PinnedKeys.DEFAULT_PORT ? "" : " (port " + jump.port() + ")");
        return new Answer.NotSent(
                Obstacle.JUMP_HOST,
                "I cannot get through the jump host " + name + ": " + failure.why(),
                "Repair the way through " + name + ". " + failure.instead());
    }

    /// Made at the first use, because a bot without `ssh` need not load sshj.
    private synchronized Dialer dialer() {
        if (dialer == null) {
            dialer = new Dialer(clock);
        }
        return dialer;
    }

    /// Returns what the user runs when it leaves. A second run does nothing.
    synchronized Runnable join() {
        users++;
        var hasLeft = new AtomicBoolean();
        var _ = dialer();
        return () -> {
            if (hasLeft.compareAndSet(false, true)) {
                leave();
            }
        };
    }

    private synchronized void leave() {
        if (--users == 0) {
            jumps.values().forEach(Forwarder::close);
            jumps.clear();
        }
    }
}
