package dev.quorate.deploy.config;

import dev.quorate.core.layout.WebPageAddress;
import dev.quorate.http.AllowedHostNames;
import dev.quorate.http.page.ProxyLogin;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Optional;

/// The section `http`.
///
/// - `url`: where people reach the listener, without a slash at its end
public record HttpSettings(InetSocketAddress listen, Optional<URI> url, Optional<ProxyLogin> proxy, HttpTokens tokens) {

    /// Beyond loopback there is no page without `url`: its logins must not cross a network in plain HTTP.
    public Optional<WebPageAddress> page() {
        var own = listen.getAddress() instanceof Inet6Address ? "localhost:" + listen.getPort() : formatAddress();
        return url.map(URI::toString)
                .or(() -> Optional.of("http://" + own)
                        .filter(_ -> listen.getAddress().isLoopbackAddress()))
                .map(WebPageAddress::new);
    }

    public AllowedHostNames ownHostNames() {
        return new AllowedHostNames(url.map(URI::getHost).stream().toList());
    }

    /// `127.0.0.1:9390`, `[::1]:9390`.
    public String formatAddress() {
        var host = listen.getAddress().getHostAddress().replace("0:0:0:0:0:0:0:", "::");
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + listen.getPort();
    }
}
