package dev.quorate.chat.discord.inbound;

import dev.quorate.core.delivery.chat.Reconnector;
import dev.quorate.core.port.Clock;
import java.util.HashMap;
import java.util.Map;
import net.dv8tion.jda.api.JDA;
import net.dv8tion.jda.api.exceptions.ErrorResponseException;
import net.dv8tion.jda.api.utils.SessionController;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Lets JDA start a session when the budget allows. Resumes bypass this class, because they cost nothing.
final class LimitedSessionController implements SessionController {
    private static final Logger LOG = LoggerFactory.getLogger(LimitedSessionController.class);

    private final String gatewayUrl;
    private final SessionStartLimiter startLimiter;
    private final Clock clock;
    private final Map<SessionConnectNode, Thread> startThreads = new HashMap<>();

    LimitedSessionController(String gatewayUrl, SessionStartLimiter startLimiter, Clock clock) {
        this.gatewayUrl = gatewayUrl;
        this.startLimiter = startLimiter;
        this.clock = clock;
    }

    @Override
    public String getGateway() {
        return gatewayUrl;
    }

    @Override
    public ShardedGateway getShardedGateway(JDA api) {
        return new ShardedGateway(gatewayUrl, 1);
    }

    @Override
    public synchronized void appendSession(SessionConnectNode node) {
        startThreads.put(node, Thread.ofVirtual().name("discord-session").start(() -> startSession(node)));
    }

    @Override
    public synchronized void removeSession(SessionConnectNode node) {
        var thread = startThreads.remove(node);
        if (thread != null && thread != Thread.currentThread()) {
            thread.interrupt();
        }
    }

    private void startSession(SessionConnectNode node) {
        try {
            for (var tries = 1; ; tries++) {
                startLimiter.awaitTurn();
                if (tryStart(node)) {
                    return;
                }
                startLimiter.refund();
                clock.pause(Reconnector.BACKOFF.pauseAfter(tries));
            }
        } catch (InterruptedException _) {
            LOG.debug("a session is not begun any more");
        } finally {
            forget(node);
        }
    }

    private static boolean tryStart(SessionConnectNode node) throws InterruptedException {
        try {
            node.run(true);
            return true;
        } catch (IllegalStateException | ErrorResponseException e) {
            LOG.warn("Discord's gateway is still unreachable: {}", causeMessage(e));
            return false;
        }
    }

    private static String causeMessage(Throwable failed) {
        var cause = failed.getCause();
        return String.valueOf((cause == null ? failed : cause).getMessage());
    }

    private synchronized void forget(SessionConnectNode node) {
        startThreads.remove(node, Thread.currentThread());
    }
}
