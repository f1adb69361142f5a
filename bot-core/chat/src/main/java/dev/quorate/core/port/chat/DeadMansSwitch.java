package dev.quorate.core.port.chat;

import java.io.IOException;
import java.time.Duration;

/// A service that raises an alarm when the bot's heartbeats stop.
public interface DeadMansSwitch {

    /// The time between two heartbeats.
    Duration interval();

    /// Sends one heartbeat within a few seconds, or throws. The exception's message holds no secret.
    void sendHeartbeat() throws IOException, InterruptedException;
}
