package dev.quorate.chat.mattermost;

import dev.quorate.core.network.Network;
import java.util.Optional;

/// `url` is the server's, with a slash at its end. `socketUrl` is for a server that has its WebSocket elsewhere.
public record MattermostSettings(String url, Optional<String> socketUrl, String token, Network network) {
    public MattermostSettings {
        if (!token.matches("[!-~]+")) {
            throw new IllegalArgumentException("not a token");
        }
    }

    String webSocketUrl() {
        return socketUrl.orElse(url.replaceFirst("^http", "ws")).replaceFirst("/$", "") + "/api/v4/websocket";
    }

    @Override
    public String toString() {
        return url;
    }
}
