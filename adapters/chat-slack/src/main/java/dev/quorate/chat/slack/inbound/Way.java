package dev.quorate.chat.slack.inbound;

import dev.quorate.core.delivery.ConnectionState;

/// The way from Slack to us: Socket Mode or HTTP. It never gives up: what Slack refuses, an administrator may allow.
public interface Way extends AutoCloseable {
    /// Returns at once, unless it listens itself: then when it listens.
    void start();

    ConnectionState reach();

    @Override
    void close();
}
