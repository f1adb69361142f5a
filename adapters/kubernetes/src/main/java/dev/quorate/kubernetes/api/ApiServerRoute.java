package dev.quorate.kubernetes.api;

import dev.quorate.core.network.ConnectionBlocked;
import dev.quorate.core.network.Network;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/// The way to a kubeconfig's cluster: its URL, its proxy, and an HTTP client with the right TLS. Thread-safe.
final class ApiServerRoute implements AutoCloseable {
    private static final Pattern SERVER = Pattern.compile("https?://[\\w.:\\[\\]-]+(/[\\w./~%:@+=-]*)?");
    private static final Duration LONGEST_CONNECT = Duration.ofSeconds(30);

    private final URI server;
    private final Optional<String> tlsName;
    private final Network network;
    private final ApiServerTrust trust;
    private final SSLParameters parameters = new SSLParameters();

    private @Nullable HttpClient client;
    private String clientPem = "";
    private boolean isClosed;

    ApiServerRoute(KubeconfigEntry cluster, Map<String, String> environment) throws KubernetesException {
        tlsName = cluster.text("tls-server-name");
        try {
            var text =
                    cluster.text("server").filter(SERVER.asMatchPredicate()).orElseThrow(IllegalArgumentException::new);
            server = new URI(text.replaceFirst("/+$", "")).parseServerAuthority();
            tlsName.filter(name -> !name.contains(":"))
                    .ifPresent(name -> parameters.setServerNames(List.of(new SNIHostName(name))));
        } catch (URISyntaxException | IllegalArgumentException _) {
            throw cluster.refuse("its server is not a URL like https://HOST:PORT, or its tls-server-name is no name");
        }
        var proxy = cluster.text("proxy-url");
        var variables = new HashMap<>(environment);
        proxy.ifPresent(url -> {
            variables.keySet().removeIf(name -> name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
            variables.putAll(Map.of("HTTPS_PROXY", url, "HTTP_PROXY", url));
        });
        try {
            network = Network.of(variables, Optional.empty());
        } catch (ConnectionBlocked e) {
            throw proxy.isPresent()
                    ? cluster.refuse("its proxy-url is not like http://HOST:PORT, and only a plain HTTP proxy works")
                    : new KubernetesException(
                            Kind.UNAVAILABLE, String.valueOf(e.getMessage()), "Please " + e.advice() + ".");
        }
        trust = new ApiServerTrust(cluster, tlsName.orElse(server.getHost()), network.trustManager());
    }

    boolean isTls() {
        return server.getScheme().equals("https");
    }

    Optional<String> proxyLogin() {
        return network.proxyLogin(server);
    }

    /// Java sends `tls-server-name` in the handshake only to an IP address, and some gateways route by that name.
    URI locate(String path, Deadline until) throws IOException {
        if (tlsName.isEmpty() || network.proxyFor(server).isPresent()) {
            return URI.create(server + path);
        }
        var address = until.await(Deadline.start(() -> InetAddress.getByName(server.getHost())))
                .getHostAddress();
        var host = address.contains(":") ? "[" + address + "]" : address;
        return URI.create(server.toString().replaceFirst(Pattern.quote(server.getHost()), host) + path);
    }

    /// A new client certificate needs new connections. Those of the old client end when their work is done.
    synchronized HttpClient clientFor(ClientIdentity identity) throws IOException {
        if (isClosed) {
            throw new IOException("the client is closed");
        }
        var pem = identity.certificate() + identity.key();
        if (client == null || !pem.equals(clientPem)) {
            var old = Optional.ofNullable(client);
            client = newClient(identity);
            clientPem = pem;
            old.ifPresent(HttpClient::shutdown);
        }
        return client;
    }

    /// With HTTP/2, all requests would share one connection, and go on using it when it hangs.
    private HttpClient newClient(ClientIdentity identity) throws KubernetesException {
        try {
            var tls = SSLContext.getInstance("TLS");
            tls.init(identity.newKeyManagers(), new TrustManager[] {trust}, null);
            return network.newClient()
                    .sslContext(tls)
                    .sslParameters(parameters)
                    .version(HttpClient.Version.HTTP_1_1)
                    .followRedirects(HttpClient.Redirect.NEVER)
                    .connectTimeout(LONGEST_CONNECT)
                    .build();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has TLS", e);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        Optional.ofNullable(client).ifPresent(HttpClient::shutdownNow);
    }

    @Override
    public String toString() {
        return "the Kubernetes API server " + server
                + network.proxyFor(server)
                        .map(proxy -> " behind the proxy " + proxy.host() + ":" + proxy.port())
                        .orElse("");
    }
}
