package dev.quorate.deploy.wiring;

import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.slf4j.LoggerFactory;

/// Forwards warnings from java.util.logging to our own log. gRPC and the JDK use it, and by default it prints two
/// lines per event.
public final class JavaLoggingBridge extends Handler {
    private JavaLoggingBridge() {}

    public static void redirect() {
        LogManager.getLogManager().reset();
        var root = Logger.getLogger("");
        root.setLevel(Level.WARNING);
        root.addHandler(new JavaLoggingBridge());
    }

    @Override
    public void publish(LogRecord record) {
        if (isLoggable(record) && record.getLevel().intValue() >= Level.WARNING.intValue()) {
            var name = record.getLoggerName();
            LoggerFactory.getLogger(name == null ? "java" : name).warn(record.getMessage(), record.getThrown());
        }
    }

    @Override
    public void flush() {
        // Nothing is buffered.
    }

    @Override
    public void close() {
        // Nothing is open.
    }
}
