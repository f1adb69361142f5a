package dev.quorate.core.network;

import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/// Corrects what Java does about proxies by default.
public final class JavaProxyDefaults {
    private static final String DISABLED_SCHEMES_KEY = "jdk.http.auth.tunneling.disabledSchemes";

    private JavaProxyDefaults() {}

    /// Must be called before the process makes its first connection.
    public static void overrideJvmDefaults() {
        // Otherwise Java's HTTP client silently drops the proxy's password.
        if (System.getProperty(DISABLED_SCHEMES_KEY) == null) {
            System.setProperty(DISABLED_SCHEMES_KEY, "");
        }
        originalSelector().ifPresent(delegate -> ProxySelector.setDefault(new NoWebProxy(delegate)));
    }

    /// Java's own selector, which follows `-Dhttps.proxyHost` and the like.
    static Optional<ProxySelector> originalSelector() {
        return Optional.ofNullable(ProxySelector.getDefault())
                .map(found -> found instanceof NoWebProxy ours ? ours.delegate : found);
    }

    /// gRPC asks the default selector, and jetcd has no switch for that. A proxy meant for the chats would get the
    /// calls that change a cluster's members.
    private static final class NoWebProxy extends ProxySelector {
        private final ProxySelector delegate;

        NoWebProxy(ProxySelector delegate) {
            this.delegate = delegate;
        }

        @Override
        public List<Proxy> select(URI url) {
            return "socket".equals(url.getScheme()) ? delegate.select(url) : List.of(Proxy.NO_PROXY);
        }

        @Override
        public void connectFailed(URI url, SocketAddress proxy, IOException failure) {
            delegate.connectFailed(url, proxy, failure);
        }
    }
}
