package dev.quorate.deploy.wiring;

import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.slf4j.bridge.SLF4JBridgeHandler;

/// Forwards warnings from java.util.logging to our own log. gRPC and the JDK use it, and by default it prints two
/// lines per event.
public final class JavaLoggingBridge {
    private JavaLoggingBridge() {}

    public static void redirect() {
        LogManager.getLogManager().reset();
        Logger.getLogger("").setLevel(Level.WARNING);
        SLF4JBridgeHandler.install();
    }
}
