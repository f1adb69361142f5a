package dev.quorate.core.network;

import dev.quorate.core.cluster.hosts.NoProxyList;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Picks the proxy for a URL from `HTTPS_PROXY`, `HTTP_PROXY` and `NO_PROXY`. The lower case wins, as in curl. Without
/// a variable, Java's own settings apply, such as `-Dhttps.proxyHost`.
final class WebProxySelector extends ProxySelector {

    private static final NoProxyList LOOPBACK = NoProxyList.parse("localhost,127.0.0.0/8,::1");

    private final Optional<WebProxy> httpsProxy;
    private final Optional<WebProxy> httpProxy;
    private final NoProxyList noProxyList;

    private WebProxySelector(Optional<WebProxy> httpsProxy, Optional<WebProxy> httpProxy, NoProxyList noProxyList) {
        this.httpsProxy = httpsProxy;
        this.httpProxy = httpProxy;
        this.noProxyList = noProxyList;
    }

    static WebProxySelector of(Map<String, String> environment) throws ConnectionBlocked {
        var noProxy = readVariable(environment, "NO_PROXY").map(Map.Entry::getValue);
        var noProxyList = NoProxyList.parse(noProxy.orElse(""));
        return new WebProxySelector(
                readProxy(environment, "HTTPS_PROXY"), readProxy(environment, "HTTP_PROXY"), noProxyList);
    }

    private static Optional<WebProxy> readProxy(Map<String, String> environment, String name) throws ConnectionBlocked {
        var set = readVariable(environment, name);
        return set.isEmpty()
                ? Optional.empty()
                : Optional.of(WebProxy.parse(set.get().getKey(), set.get().getValue()));
    }

    private static Optional<Map.Entry<String, String>> readVariable(Map<String, String> environment, String name) {
        return Stream.of(name.toLowerCase(Locale.ROOT), name)
                .map(spelled ->
                        Map.entry(spelled, environment.getOrDefault(spelled, "").strip()))
                .filter(variable -> !variable.getValue().isEmpty())
                .findFirst();
    }

    /// A proxy on another machine would take `localhost` for itself, and see tokens that no TLS protects.
    Optional<WebProxy> proxyFor(Destination target) {
        return noProxyList.exempts(target.host(), target.port())
                ? Optional.empty()
                : (target.isTls() ? httpsProxy : httpProxy)
                        .or(() -> fromJavaSettings(target))
                        .filter(proxy -> !isLoopback(target.host()) || isLoopback(proxy.host()));
    }

    private static boolean isLoopback(String host) {
        return LOOPBACK.exempts(host, 0);
    }

    private static Optional<WebProxy> fromJavaSettings(Destination target) {
        var scheme = target.isTls() ? "https" : "http";
        return JavaProxyDefaults.originalSelector().stream()
                .flatMap(java -> java.select(URI.create(scheme + "://" + target)).stream())
                .filter(proxy -> proxy.type() == Proxy.Type.HTTP)
                .map(proxy -> (InetSocketAddress) proxy.address())
                .map(at -> new WebProxy(at.getHostString(), at.getPort(), Optional.empty(), scheme + ".proxyHost"))
                .findFirst();
    }

    @Override
    public List<Proxy> select(URI url) {
        return List.of(proxyFor(Destination.of(url))
                .map(proxy -> new Proxy(Proxy.Type.HTTP, proxy.address()))
                .orElse(Proxy.NO_PROXY));
    }

    @Override
    public void connectFailed(URI url, SocketAddress proxy, IOException failure) {
        // There is no second proxy to prefer, and the caller reports the failure.
    }
}
