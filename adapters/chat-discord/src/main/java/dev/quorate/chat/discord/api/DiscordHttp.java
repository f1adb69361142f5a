package dev.quorate.chat.discord.api;

import dev.quorate.core.network.Network;
import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/// HTTP to Discord with a timeout on every wait. Only reads are retried automatically. Distinguishes a call that was
/// never sent from one that broke off in flight.
public final class DiscordHttp {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    private final OkHttpClient http;

    /// OkHttp does not test an idle connection before a GET, so the first one after Discord has closed it fails.
    private final OkHttpClient retryingClient;

    DiscordHttp(Network network, CircuitBreaker breaker) {
        Set<okhttp3.Call> underWay = ConcurrentHashMap.newKeySet();
        http = clientBuilder(network)
                .connectTimeout(NetworkDeadline.of(CONNECT_TIMEOUT))
                .readTimeout(NetworkDeadline.of(READ_TIMEOUT))
                .writeTimeout(NetworkDeadline.of(READ_TIMEOUT))
                .callTimeout(NetworkDeadline.of(CALL_TIMEOUT))
                // OkHttp's own retry could post a message twice.
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .addInterceptor(breaker)
                .addInterceptor(chain -> detectUnsent(chain, underWay))
                .addNetworkInterceptor(chain -> {
                    underWay.add(chain.call());
                    return chain.proceed(chain.request());
                })
                .build();
        retryingClient = http.newBuilder().retryOnConnectionFailure(true).build();
    }

    /// Returns a builder for a client that uses the network's proxy and certificate authorities.
    public static OkHttpClient.Builder clientBuilder(Network network) {
        return new OkHttpClient.Builder()
                .proxySelector(network.proxySelector())
                .proxyAuthenticator((_, refusal) -> withProxyLogin(network, refusal))
                .sslSocketFactory(network.sslContext().getSocketFactory(), network.trustManager());
    }

    /// Gives the proxy its login once. A second refusal is the answer.
    private static @Nullable Request withProxyLogin(Network network, Response refusal) {
        var request = refusal.request();
        var login = network.proxyLogin(request.url().uri());
        if (login.isEmpty() || request.header("Proxy-Authorization") != null) {
            return null;
        }
        return request.newBuilder().header("Proxy-Authorization", login.get()).build();
    }

    Response send(Request request) throws IOException {
        return (request.method().equals("GET") ? retryingClient : http)
                .newCall(request)
                .execute();
    }

    void close() {
        http.dispatcher().executorService().shutdown();
        http.dispatcher().cancelAll();
        http.connectionPool().evictAll();
    }

    private static Response detectUnsent(Interceptor.Chain chain, Set<okhttp3.Call> underWay) throws IOException {
        try {
            return chain.proceed(chain.request());
        } catch (IOException e) {
            throw underWay.contains(chain.call()) ? e : new NotSentException(e);
        } finally {
            underWay.remove(chain.call());
        }
    }

    /// No connection was established, so Discord has not received the call.
    static final class NotSentException extends IOException {
        private static final long serialVersionUID = 1;

        NotSentException(IOException cause) {
            super(String.valueOf(cause.getMessage()), cause);
        }
    }
}
