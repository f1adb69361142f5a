package dev.quorate.core.network;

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
final class Proxies extends ProxySelector {
    static final Proxies NONE = new Proxies(Optional.empty(), Optional.empty(), NoProxy.parse(""));

    private static final NoProxy LOOPBACK = NoProxy.parse("localhost,127.0.0.0/8,::1");

    private final Optional<WebProxy> forTls;
    private final Optional<WebProxy> forPlain;
    private final NoProxy exempt;

    private Proxies(Optional<WebProxy> forTls, Optional<WebProxy> forPlain, NoProxy exempt) {
        this.forTls = forTls;
        this.forPlain = forPlain;
        this.exempt = exempt;
    }

    static Proxies of(Map<String, String> environment) throws Blocked {
        return new Proxies(
                proxy(environment, "HTTPS_PROXY"),
                proxy(environment, "HTTP_PROXY"),
                NoProxy.parse(variable(environment, "NO_PROXY")
                        .map(Map.Entry::getValue)
                        .orElse("")));
    }

    private static Optional<WebProxy> proxy(Map<String, String> environment, String name) throws Blocked {
        var set = variable(environment, name);
        return set.isEmpty()
                ? Optional.empty()
                : Optional.of(WebProxy.parse(set.get().getKey(), set.get().getValue()));
    }

    private static Optional<Map.Entry<String, String>> variable(Map<String, String> environment, String name) {
        return Stream.of(name.toLowerCase(Locale.ROOT), name)
                .map(spelled ->
                        Map.entry(spelled, environment.getOrDefault(spelled, "").strip()))
                .filter(variable -> !variable.getValue().isEmpty())
                .findFirst();
    }

    /// A proxy on another machine would take `localhost` for itself, and see tokens that no TLS protects.
    Optional<WebProxy> to(Destination target) {
        return exempt.exempts(target)
                ? Optional.empty()
                : (target.isTls() ? forTls : forPlain)
                        .or(() -> ofJava(target))
                        .filter(proxy -> !isLoopback(target.host()) || isLoopback(proxy.host()));
    }

    private static boolean isLoopback(String host) {
        return LOOPBACK.exempts(new Destination(host.toLowerCase(Locale.ROOT), 0, false));
    }

    private static Optional<WebProxy> ofJava(Destination target) {
        var scheme = target.isTls() ? "https" : "http";
        return JavaDefaults.selector().stream()
                .flatMap(java -> java.select(URI.create(scheme + "://" + target)).stream())
                .filter(proxy -> proxy.type() == Proxy.Type.HTTP)
                .map(proxy -> (InetSocketAddress) proxy.address())
                .map(at -> new WebProxy(at.getHostString(), at.getPort(), Optional.empty(), scheme + ".proxyHost"))
                .findFirst();
    }

    @Override
    public List<Proxy> select(URI url) {
        return List.of(to(Destination.of(url))
                .map(proxy -> new Proxy(Proxy.Type.HTTP, proxy.address()))
                .orElse(Proxy.NO_PROXY));
    }

    @Override
    public void connectFailed(URI url, SocketAddress proxy, IOException failure) {
        // There is no second proxy to prefer, and the caller reports the failure.
    }
}
