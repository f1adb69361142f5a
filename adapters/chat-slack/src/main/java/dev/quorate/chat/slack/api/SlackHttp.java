package dev.quorate.chat.slack.api;

import com.slack.api.Slack;
import com.slack.api.SlackConfig;
import com.slack.api.util.http.SlackHttpClient;
import dev.quorate.core.network.Network;
import dev.quorate.core.port.NetworkDeadline;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import okhttp3.Call;
import okhttp3.Interceptor;
import okhttp3.OkHttpClient;
import okhttp3.Request;
import okhttp3.Response;
import org.jspecify.annotations.Nullable;

/// HTTP to Slack with a timeout on every wait and no automatic retries. Distinguishes a call that was never sent from
/// one that broke off in flight.
final class SlackHttp {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(15);
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

    private final OkHttpClient http;
    private final Slack sdk;

    /// `apiUrl` is the base of the Web API with its slash, `https://slack.com/api/`.
    SlackHttp(String apiUrl, Network network) {
        var config = new SlackConfig();
        config.setMethodsEndpointUrlPrefix(apiUrl);
        // Each kind of statistics has a thread that never ends. The general switch misses this one.
        config.getSCIM2Config().setStatsEnabled(false);
        config.setStatsEnabled(false);
        config.setTokenExistenceVerificationEnabled(false);
        // The SDK has its own reading of HTTPS_PROXY, which knows no NO_PROXY.
        config.setProxyUrl(null);
        http = buildClient(SlackHttpClient.buildOkHttpClient(config)
                .newBuilder()
                .proxySelector(network.proxySelector())
                .proxyAuthenticator((_, refusal) -> withProxyLogin(network, refusal))
                .sslSocketFactory(network.sslContext().getSocketFactory(), network.trustManager()));
        var client = new SlackHttpClient(http);
        client.setConfig(config);
        sdk = Slack.getInstance(config, client);
    }

    Slack sdk() {
        return sdk;
    }

    OkHttpClient http() {
        return http;
    }

    void close() {
        http.dispatcher().executorService().shutdown();
        http.dispatcher().cancelAll();
        http.connectionPool().evictAll();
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

    private static OkHttpClient buildClient(OkHttpClient.Builder plain) {
        Set<Call> underWay = ConcurrentHashMap.newKeySet();
        return plain.connectTimeout(NetworkDeadline.of(CONNECT_TIMEOUT))
                .readTimeout(NetworkDeadline.of(READ_TIMEOUT))
                .writeTimeout(NetworkDeadline.of(READ_TIMEOUT))
                .callTimeout(NetworkDeadline.of(CALL_TIMEOUT))
                // OkHttp's own retry could post a message twice.
                .retryOnConnectionFailure(false)
                .followRedirects(false)
                .addInterceptor(chain -> detectUnsent(chain, underWay))
                .addNetworkInterceptor(chain -> {
                    underWay.add(chain.call());
                    return chain.proceed(chain.request());
                })
                .build();
    }

    private static Response detectUnsent(Interceptor.Chain chain, Set<Call> underWay) throws IOException {
        try {
            return chain.proceed(chain.request());
        } catch (IOException e) {
            throw underWay.contains(chain.call()) ? e : new NotSentException(e);
        } finally {
            underWay.remove(chain.call());
        }
    }

    /// No connection was established, so Slack has not received the call.
    static final class NotSentException extends InterruptedIOException {
        private static final long serialVersionUID = 1;

        NotSentException(IOException cause) {
            super(String.valueOf(cause.getMessage()));
            initCause(cause);
        }
    }
}
