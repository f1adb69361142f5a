package dev.quorate.kubernetes.api;

import dev.quorate.core.network.HttpClients;
import dev.quorate.core.network.SingleUseBody;
import dev.quorate.core.port.Deadline;
import java.io.IOException;
import java.net.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import okhttp3.Call;
import okhttp3.ConnectionPool;
import okhttp3.HttpUrl;
import okhttp3.OkHttpClient;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/// The way to a kubeconfig's cluster: its URL, its proxy, and an HTTP client with the right TLS. Requests share one
/// connection if the server speaks HTTP/2, and each WebSocket has its own. Thread-safe.
final class ApiServerRoute implements AutoCloseable {
    static final int MAX_ANSWER_BYTES = 16 << 20;

    private static final Pattern SERVER = Pattern.compile("https?://[\\w.:\\[\\]-]+(/[\\w./~%:@+=-]*)?");
    private static final Pattern HOST_NAME = Pattern.compile("(?![0-9.]+$)[A-Za-z0-9.-]+");
    private static final Duration LONGEST_CONNECT = Duration.ofSeconds(30);
    private static final int MAX_IDLE_CONNECTIONS = 16;

    /// Load balancers drop an idle connection without a word, some after a minute.
    private static final int IDLE_SECONDS = 30;

    private final String server;
    private final String tlsName;
    private final List<SNIServerName> serverNames;
    private final Optional<ApiProxy> proxy;
    private final ApiServerTrust trust;
    private final Set<Call> running = ConcurrentHashMap.newKeySet();

    private @Nullable OkHttpClient client;
    private String clientPem = "";
    private volatile boolean isClosed;

    /// `socket` is there if the server has upgraded the connection.
    record Answer(int code, String body, String retryAfter, Optional<ChannelSocket> socket) {}

    ApiServerRoute(KubeconfigEntry cluster, Map<String, String> environment) throws KubernetesException {
        URI uri;
        try {
            server = cluster.text("server")
                    .filter(SERVER.asMatchPredicate())
                    .orElseThrow(IllegalArgumentException::new)
                    .replaceFirst("/+$", "");
            uri = URI.create(server);
            var host = HttpUrl.get(server).host();
            tlsName = cluster.text("tls-server-name").orElse(host);
            serverNames = HOST_NAME.matcher(tlsName).matches()
                    ? List.of(new SNIHostName(tlsName.replaceFirst("\\.$", "")))
                    : List.of();
        } catch (IllegalArgumentException _) {
            throw cluster.refuse("its server is not a URL like https://HOST:PORT, or its tls-server-name is no name");
        }
        proxy = ApiProxy.find(cluster, uri, environment);
        trust = new ApiServerTrust(cluster, tlsName, environment);
    }

    boolean isTls() {
        return server.startsWith("https:");
    }

    Request.Builder newRequest(String path) {
        return new Request.Builder().url(server + path);
    }

    /// Shows the certificate of `identity`, follows no redirect, and repeats no request that has a body.
    Answer send(Request request, ClientIdentity identity, Deadline until) throws IOException {
        var used = clientFor(identity);
        var isUpgrade = request.header("Upgrade") != null;
        var call = (isUpgrade ? forUpgrade(used) : used).newCall(request);
        running.add(call);
        try {
            if (isClosed) {
                throw new IOException("the client is closed");
            }
            // Nobody may interrupt this thread, because that would close the connection of the other requests too.
            return until.await(Deadline.start(() -> read(call.execute())));
        } catch (IOException e) {
            call.cancel();
            if (e instanceof SocketTimeoutException && !isUpgrade) {
                abandonConnections(used);
            }
            throw e;
        } finally {
            running.remove(call);
        }
    }

    /// The GET of a WebSocket may start a command, so it is not repeated. Nor does it meet an old connection.
    private static OkHttpClient forUpgrade(OkHttpClient usual) {
        return usual.newBuilder()
                .protocols(List.of(Protocol.HTTP_1_1))
                .retryOnConnectionFailure(false)
                .connectionPool(new ConnectionPool(0, IDLE_SECONDS, TimeUnit.SECONDS))
                .build();
    }

    private static Answer read(Response response) throws IOException {
        if (response.code() == 101) {
            return new Answer(101, "", "", Optional.of(new ChannelSocket(response)));
        }
        try (response) {
            var retryAfter = String.join(",", response.headers("Retry-After"));
            return new Answer(
                    response.code(), HttpClients.readText(response, MAX_ANSWER_BYTES), retryAfter, Optional.empty());
        }
    }

    /// A new client certificate needs new connections. Those of the old client end when their work is done.
    private synchronized OkHttpClient clientFor(ClientIdentity identity) throws KubernetesException {
        var pem = identity.certificate() + identity.key();
        if (client == null || !pem.equals(clientPem)) {
            closeIdleConnections();
            client = newClient(identity);
            clientPem = pem;
        }
        return client;
    }

    /// A shared connection that hangs would make every later request late too.
    private synchronized void abandonConnections(OkHttpClient late) {
        if (late.equals(client)) {
            closeIdleConnections();
            client = late.newBuilder().connectionPool(newPool()).build();
        }
    }

    /// Saying goodbye in TLS can block.
    private synchronized void closeIdleConnections() {
        if (client != null) {
            Thread.ofVirtual().name("kubernetes").start(client.connectionPool()::evictAll);
        }
    }

    private static ConnectionPool newPool() {
        return new ConnectionPool(MAX_IDLE_CONNECTIONS, IDLE_SECONDS, TimeUnit.SECONDS);
    }

    private OkHttpClient newClient(ClientIdentity identity) throws KubernetesException {
        try {
            var tls = SSLContext.getInstance("TLS");
            tls.init(identity.newKeyManagers(), new TrustManager[] {trust}, null);
            var builder = new OkHttpClient.Builder()
                    .sslSocketFactory(new NamedTlsSockets(tls.getSocketFactory(), tlsName, serverNames), trust)
                    // `trust` has checked the name, which need not be the URL's.
                    .hostnameVerifier((_, _) -> true)
                    .proxy(Proxy.NO_PROXY)
                    .connectionPool(newPool())
                    .followRedirects(false)
                    .addInterceptor(SingleUseBody::sendOnce)
                    .connectTimeout(LONGEST_CONNECT)
                    .readTimeout(Duration.ZERO)
                    .writeTimeout(Duration.ZERO);
            proxy.ifPresent(way -> way.applyTo(builder));
            return builder.build();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has TLS", e);
        }
    }

    @Override
    public void close() {
        isClosed = true;
        running.forEach(Call::cancel);
        closeIdleConnections();
    }

    @Override
    public String toString() {
        return server
                + proxy.map(ApiProxy::address)
                        .map(address -> " behind the proxy " + address.host() + ":" + address.port())
                        .orElse("");
    }
}
