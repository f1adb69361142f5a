package dev.quorate.core.network;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/// Decides how a service on the web is reached: through which proxy, and trusting which authorities. It is handed to
/// each client and changes no default of Java, so etcd and SSH cannot get a proxy from it.
public final class Network {
    private final WebProxySelector proxies;
    private final X509TrustManager trust;
    private final SSLContext tls;

    private Network(WebProxySelector proxies, X509ExtendedTrustManager authorities) {
        this.proxies = proxies;
        trust = new ExplainedServerTrust(authorities);
        try {
            tls = SSLContext.getInstance("TLS");
            tls.init(null, new TrustManager[] {trust}, null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has TLS", e);
        }
    }

    /// Reads the proxies and the machine's authorities. `caFile` has more authorities.
    public static Network of(Map<String, String> environment, Optional<Path> caFile) throws ConnectionBlocked {
        return new Network(
                WebProxySelector.of(environment),
                CertificateAuthorities.buildTrustManager(
                        environment, CertificateAuthorities.SYSTEM_CA_BUNDLES, caFile));
    }

    /// Returns the proxy for a URL. Unlike `of`, it does not spend time on reading the machine's authorities.
    public static Optional<WebProxy> findProxy(Map<String, String> environment, URI url) throws ConnectionBlocked {
        return WebProxySelector.of(environment).proxyFor(Destination.of(url));
    }

    /// Trusts the authorities of the machine and of Java, and looks at no setting of a proxy.
    public static X509TrustManager readMachineTrust(Map<String, String> environment) {
        try {
            return CertificateAuthorities.buildTrustManager(
                    environment, CertificateAuthorities.SYSTEM_CA_BUNDLES, Optional.empty());
        } catch (ConnectionBlocked e) {
            throw new IllegalStateException("only a file of more authorities is refused", e);
        }
    }

    /// `https` and `wss` take `HTTPS_PROXY`; `http` and `ws` take `HTTP_PROXY`.
    public Optional<WebProxy> proxyFor(URI url) {
        return proxies.proxyFor(Destination.of(url));
    }

    /// Returns the value of the header `Proxy-Authorization`, if the URL's proxy has a login.
    public Optional<String> proxyLogin(URI url) {
        return proxyFor(url).flatMap(WebProxy::authorization);
    }

    public ProxySelector proxySelector() {
        return proxies;
    }

    public SSLContext sslContext() {
        return tls;
    }

    public X509TrustManager trustManager() {
        return trust;
    }

    /// Returns a builder for Java's HTTP client. Its requests must be built by this class too.
    public HttpClient.Builder newClient() {
        return HttpClient.newBuilder().proxy(proxies).sslContext(tls);
    }

    /// Returns a request builder with the proxy's login. Java's client gives that header to the proxy alone.
    public HttpRequest.Builder newRequest(URI url) {
        var request = HttpRequest.newBuilder(url);
        proxyLogin(url).ifPresent(login -> request.header("Proxy-Authorization", login));
        return request;
    }

    /// Opens a connection, through the proxy's tunnel and with TLS where the URL needs them. Each of the waits ends
    /// after `within`. Throws `ConnectionBlocked` if the proxy or the certificate is the cause.
    public Socket connect(URI url, Duration within) throws IOException {
        var target = Destination.of(url);
        var proxy = proxies.proxyFor(target);
        var millis = Math.toIntExact(within.toMillis());
        var socket = new Socket();
        try {
            if (proxy.isPresent()) {
                new ProxyRequest(proxy.get(), target, within).openTunnel(socket);
            } else {
                socket.connect(new InetSocketAddress(target.host(), target.port()), millis);
            }
            socket.setSoTimeout(millis);
            var open = target.isTls() ? startTls(socket, target) : socket;
            open.setSoTimeout(0);
            return open;
        } catch (IOException | RuntimeException e) {
            socket.close();
            throw e;
        }
    }

    /// Tries the way that a client would take to this URL, and sends the service no secret. Throws as `connect` does.
    public void testConnection(URI url, Duration within) throws IOException {
        var proxy = proxyFor(url);
        if (proxy.isPresent() && "http".equalsIgnoreCase(url.getScheme())) {
            try (var socket = new Socket()) {
                new ProxyRequest(proxy.get(), Destination.of(url), within).testPlainHttp(socket);
            }
        } else {
            connect(url, within).close();
        }
    }

    private Socket startTls(Socket plain, Destination target) throws IOException {
        try {
            return Sockets.startTls(tls, plain, target.host(), target.port());
        } catch (SSLHandshakeException e) {
            throw e.getCause() instanceof ExplainedServerTrust.CertificateRefused refused
                    ? new ConnectionBlocked(target + ": " + refused.getMessage(), refused.advice)
                    : e;
        }
    }
}
