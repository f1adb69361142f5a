package dev.quorate.kubernetes.api;

import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.network.HttpClients;
import dev.quorate.core.network.Network;
import dev.quorate.core.network.Sockets;
import dev.quorate.core.network.WebProxy;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import okhttp3.OkHttpClient;

/// The proxy on the way to a server: the kubeconfig's `proxy-url`, or else that of the environment.
record ApiProxy(WebProxy address, boolean isSocks) {
    private static final Pattern SOCKS_URL = Pattern.compile("(?i)socks5h?://(.*?)(:[0-9]+)?/?");
    private static final String SOCKS_PORT = ":1080";

    static Optional<ApiProxy> find(KubeconfigEntry cluster, URI server, Map<String, String> environment)
            throws KubernetesException {
        var written = cluster.text("proxy-url");
        try {
            if (written.isPresent()) {
                var url = written.get();
                return Optional.of(new ApiProxy(WebProxy.parse("proxy-url", asHttp(url)), isSocks(url)));
            }
            var variables = new HashMap<>(environment);
            variables.replaceAll((_, value) -> asHttp(value));
            return Network.findProxy(variables, server)
                    .map(proxy -> new ApiProxy(proxy, isSocks(environment.getOrDefault(proxy.setting(), ""))));
        } catch (ConnectionBlocked e) {
            throw written.isPresent()
                    ? cluster.refuse("its proxy-url is not like http://HOST:PORT or socks5://HOST:PORT")
                    : new KubernetesException(
                            Kind.UNAVAILABLE, String.valueOf(e.getMessage()), "Please " + e.advice() + ".");
        }
    }

    private static boolean isSocks(String url) {
        return SOCKS_URL.matcher(url.strip()).matches();
    }

    /// Host, port and login are written in the same way for both kinds.
    private static String asHttp(String url) {
        var socks = SOCKS_URL.matcher(url.strip());
        if (!socks.matches()) {
            return url;
        }
        return "http://" + socks.group(1) + (socks.group(2) == null ? SOCKS_PORT : socks.group(2));
    }

    void applyTo(OkHttpClient.Builder client) {
        if (isSocks) {
            // The address is never dialed. It only carries the name to the proxy.
            client.socketFactory(Sockets.factoryOf(() -> new SocksSocket(address)))
                    .dns(host -> List.of(InetAddress.getByAddress(host, new byte[4])));
            return;
        }
        client.proxy(new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(address.host(), address.port())));
        HttpClients.logInToProxy(client, _ -> address.authorization());
    }
}
