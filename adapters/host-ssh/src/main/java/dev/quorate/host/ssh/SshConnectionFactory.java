package dev.quorate.host.ssh;

import dev.quorate.core.cluster.hosts.HostView.Obstacle;
import dev.quorate.core.port.Clock;
import dev.quorate.host.script.ScriptOutcome;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// What the SSH connections of all clusters share: decrypted keys, the pauses after refusals, the limit on idle
/// connections, and the connections to jump hosts. Those end when their last user has left.
public final class SshConnectionFactory {
    private final Clock clock;
    private final IdleConnections idle;
    private final Map<JumpHostKey, SshForwarder> jumps = new HashMap<>();
    private @Nullable SshDialer dialer;
    private int referenceCount;

    /// An upload fills its connection, so it has one of its own to each jump host.
    public enum Purpose {
        COMMANDS,
        DATA
    }

    private record JumpHostKey(SshSettings.Login login, Purpose purpose) {}

    public SshConnectionFactory(Clock clock) {
        this.clock = clock;
        this.idle = new IdleConnections(clock);
    }

    public void closeIdle() {
        idle.closeExcess();
    }

    public SshConnection newConnection(SshSettings.Login login, Purpose purpose) {
        return new SshConnection(login, findJumpHost(login, purpose), dialer(), idle);
    }

    /// Makes a forwarder that only the caller uses and closes.
    SshForwarder newForwarder(SshSettings.Login login, UnaryOperator<ScriptOutcome.NotSent> blame) {
        return new SshForwarder(login, findJumpHost(login, Purpose.COMMANDS), blame, dialer(), idle);
    }

    /// Returns the last jump host on the way to this login.
    synchronized Optional<SshForwarder> findJumpHost(SshSettings.Login login, Purpose purpose) {
        return login.jump().map(jump -> {
            var before = findJumpHost(jump, purpose);
            return jumps.computeIfAbsent(
                    new JumpHostKey(jump, purpose),
                    _ -> new SshForwarder(jump, before, why -> blameJumpHost(jump, why), dialer(), idle));
        });
    }

    private static ScriptOutcome.NotSent blameJumpHost(SshSettings.Login jump, ScriptOutcome.NotSent failure) {
        var name = PinnedHostKeys.describeHost(jump.address(), jump.port());
        return new ScriptOutcome.NotSent(
                Obstacle.JUMP_HOST,
                "I cannot connect through the jump host " + name + ": " + failure.why(),
                "Fix the SSH connection to the jump host " + name + ". " + failure.instead());
    }

    /// Made at the first use, because a bot without `ssh` need not load sshj.
    private synchronized SshDialer dialer() {
        if (dialer == null) {
            dialer = new SshDialer(clock);
        }
        return dialer;
    }

    /// Returns what the user runs when it leaves. A second run does nothing.
    public synchronized Runnable retain() {
        referenceCount++;
        var hasLeft = new AtomicBoolean();
        var _ = dialer();
        return () -> {
            if (hasLeft.compareAndSet(false, true)) {
                release();
            }
        };
    }

    private synchronized void release() {
        if (--referenceCount == 0) {
            jumps.values().forEach(SshForwarder::close);
            jumps.clear();
        }
    }
}
