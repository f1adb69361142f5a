package dev.quorate.deploy.config;

import dev.quorate.http.OwnNames;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;

/// The section `http`.
///
/// - `url`: where people reach the listener, without a slash at its end
public record HttpSettings(InetSocketAddress listen, Optional<URI> url) {

    public OwnNames names() {
        return new OwnNames(url.map(URI::getHost).stream().toList());
    }

    /// `127.0.0.1:9390`, `[::1]:9390`.
    public String words() {
        var host = listen.getAddress().getHostAddress().replace("0:0:0:0:0:0:0:", "::");
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + listen.getPort();
    }
}
