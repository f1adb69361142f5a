package dev.quorate.chat.slack.inbound;

import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides whether another installation is connected as our Slack app. Slack counts the app's connections only in the
/// hello of a new one. That count can include a predecessor that is about to close, so only a recount raises the
/// warning. A bot that is alone never recounts, because replacing a socket can lose a click.
final class SharedAppDetector {
    private static final Logger LOG = LoggerFactory.getLogger(SharedAppDetector.class);
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);
    private static final Duration RECOUNT_INTERVAL = Duration.ofMinutes(2);
    private static final String WARNING = "Another installation seems to share my Slack app: Slack counts more"
            + " connections than mine. Each command or click goes to only one of them, so I miss some. Stop the other"
            + " installation, or give it its own Slack app. If there is none, Slack still counts a broken connection,"
            + " which can take 5 hours to expire. Until then, repeat any command that gets no answer.";

    private enum State {
        ALONE,
        SUSPECTED,
        SHARED
    }

    private final Clock clock;
    private State state = State.ALONE;
    private Duration nextRecount = Duration.ZERO;

    SharedAppDetector(Clock clock) {
        this.clock = clock;
    }

    /// Takes the count of a connection that was opened for another reason than counting.
    synchronized void onConnect(boolean hasOthers) {
        if (!hasOthers) {
            clearWarning();
        } else if (state != State.SHARED) {
            LOG.info(
                    "Slack counts another connection of this app. It may be an old one of this installation,"
                            + " so I count again in {} s",
                    GRACE_PERIOD.toSeconds());
            state = State.SUSPECTED;
            nextRecount = clock.elapsed().plus(GRACE_PERIOD);
        }
    }

    /// Returns whether a recount is due. If so, the next one is due an interval later, even if this one fails.
    synchronized boolean tryBeginRecount() {
        if (state == State.ALONE || clock.elapsed().compareTo(nextRecount) < 0) {
            return false;
        }
        nextRecount = clock.elapsed().plus(RECOUNT_INTERVAL);
        return true;
    }

    synchronized void onRecount(boolean hasOthers) {
        if (!hasOthers) {
            clearWarning();
        } else if (state != State.SHARED) {
            LOG.warn(WARNING);
            state = State.SHARED;
        }
    }

    synchronized List<String> listWarnings() {
        return state == State.SHARED ? List.of(WARNING) : List.of();
    }

    private void clearWarning() {
        if (state != State.ALONE) {
            LOG.info("Slack counts no other connection of this app any more");
            state = State.ALONE;
        }
    }
}
