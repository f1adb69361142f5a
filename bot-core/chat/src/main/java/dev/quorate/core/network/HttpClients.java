package dev.quorate.core.network;

import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.io.Serial;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import okhttp3.Authenticator;
import okhttp3.Call;
import okhttp3.Interceptor;
import okhttp3.MediaType;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.RequestBody;
import okhttp3.Response;

/// The setup of OkHttp that the adapters share.
public final class HttpClients {
    public static final Duration CHAT_CALL_TIMEOUT = Duration.ofSeconds(30);

    private static final Duration CHAT_CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration CHAT_READ_TIMEOUT = Duration.ofSeconds(15);
    private static final String PROXY_LOGIN = "Proxy-Authorization";

    /// No connection was established, so the server has not received the call.
    public static final class NotSentException extends IOException {
        @Serial
        private static final long serialVersionUID = 1;

        private NotSentException(IOException cause) {
            super(String.valueOf(cause.getMessage()), cause);
        }
    }

    private HttpClients() {}

    /// Returns a client for a chat's API, with a timeout on every wait, that sends each call once.
    public static OkHttpClient buildForChat(OkHttpClient.Builder client, Network network) {
        return sendOnce(routeThrough(client, network))
                .connectTimeout(NetworkDeadline.of(CHAT_CONNECT_TIMEOUT))
                .readTimeout(NetworkDeadline.of(CHAT_READ_TIMEOUT))
                .writeTimeout(NetworkDeadline.of(CHAT_READ_TIMEOUT))
                .callTimeout(NetworkDeadline.of(CHAT_CALL_TIMEOUT))
                .build();
    }

    /// Has the client use the network's proxies and certificate authorities.
    public static OkHttpClient.Builder routeThrough(OkHttpClient.Builder client, Network network) {
        return logInToProxy(client, network::proxyLogin)
                .proxySelector(network.proxySelector())
                .sslSocketFactory(network.sslContext().getSocketFactory(), network.trustManager());
    }

    /// Gives an HTTP proxy the login for a URL, once and unasked: in the request for a tunnel, or without TLS in
    /// each request. A refusal is the answer.
    public static OkHttpClient.Builder logInToProxy(
            OkHttpClient.Builder client, Function<URI, Optional<String>> logins) {
        Authenticator inTunnelRequest = (_, demand) -> {
            var request = demand.request();
            var isFirstTry = request.method().equals("CONNECT") && request.header(PROXY_LOGIN) == null;
            return isFirstTry ? addLogin(request, logins).orElse(null) : null;
        };
        Interceptor inPlainRequest = chain -> {
            var request = chain.request();
            return chain.proceed(
                    isReadByProxy(chain) ? addLogin(request, logins).orElse(request) : request);
        };
        return client.proxyAuthenticator(inTunnelRequest).addNetworkInterceptor(inPlainRequest);
    }

    private static Optional<Request> addLogin(Request request, Function<URI, Optional<String>> logins) {
        return logins.apply(request.url().uri())
                .map(login -> request.newBuilder().header(PROXY_LOGIN, login).build());
    }

    private static boolean isReadByProxy(Interceptor.Chain chain) {
        var connection = chain.connection();
        return !chain.request().isHttps()
                && connection != null
                && connection.route().proxy().type() == Proxy.Type.HTTP;
    }

    /// Has the client follow no redirect, and repeat no request that has a body. A call that fails before it has
    /// a connection throws [NotSentException], and any other failure leaves open whether the server has acted.
    public static OkHttpClient.Builder sendOnce(OkHttpClient.Builder client) {
        Set<Call> connected = ConcurrentHashMap.newKeySet();
        return client.retryOnConnectionFailure(false)
                .followRedirects(false)
                .addInterceptor(SingleUseBody::sendOnce)
                .addInterceptor(chain -> detectUnsent(chain, connected))
                .addNetworkInterceptor(chain -> {
                    connected.add(chain.call());
                    return chain.proceed(chain.request());
                });
    }

    private static Response detectUnsent(Interceptor.Chain chain, Set<Call> connected) throws IOException {
        try {
            return chain.proceed(chain.request());
        } catch (IOException e) {
            throw connected.contains(chain.call()) ? e : new NotSentException(e);
        } finally {
            connected.remove(chain.call());
        }
    }

    /// Returns a body in UTF-8 with exactly this type. Given a string, OkHttp would add a charset to the type.
    public static RequestBody toBody(String type, String text) {
        return RequestBody.create(text.getBytes(StandardCharsets.UTF_8), MediaType.get(type));
    }

    /// Returns the whole body, and fails if it has more than `maxBytes` after decompression.
    public static String readText(Response response, int maxBytes) throws IOException {
        var body = response.body().source();
        if (body.request(maxBytes + 1L)) {
            throw new IOException("the answer is too long");
        }
        return body.readUtf8();
    }

    /// Aborts the client's calls, and ends its threads and connections.
    public static void close(OkHttpClient client) {
        client.dispatcher().executorService().shutdown();
        client.dispatcher().cancelAll();
        client.connectionPool().evictAll();
    }
}
