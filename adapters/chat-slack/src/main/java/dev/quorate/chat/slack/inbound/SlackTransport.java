package dev.quorate.chat.slack.inbound;

import dev.quorate.core.delivery.chat.ConnectionState;
import java.util.List;

/// The inbound connection from Slack: Socket Mode or HTTP. It never gives up, because an administrator may later allow
/// what Slack refuses.
public interface SlackTransport extends AutoCloseable {
    /// Returns immediately in Socket Mode. In HTTP mode, returns once the port is listening.
    void start();

    ConnectionState connectionState();

    /// Returns why messages may get lost although the connection is up, with what to do.
    default List<String> listWarnings() {
        return List.of();
    }

    @Override
    void close();
}
