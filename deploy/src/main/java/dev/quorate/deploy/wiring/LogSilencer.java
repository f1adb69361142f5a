package dev.quorate.deploy.wiring;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/// Keeps a package's routine lines out of the log until it is closed, for a command that prints the same itself.
public final class LogSilencer implements AutoCloseable {

    private final Optional<Logger> logger;

    public LogSilencer(Package of) {
        logger = LoggerFactory.getLogger(of.getName()) instanceof Logger own && !own.isDebugEnabled()
                ? Optional.of(own)
                : Optional.empty();
        logger.ifPresent(own -> own.setLevel(Level.WARN));
    }

    @Override
    public void close() {
        logger.ifPresent(own -> own.setLevel(null));
    }
}
