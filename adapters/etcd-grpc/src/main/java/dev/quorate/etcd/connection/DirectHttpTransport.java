package dev.quorate.etcd.connection;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import javax.net.ssl.SSLContext;

/// HTTP by the JDK's client.
record DirectHttpTransport(HttpClient client) implements EtcdHttpTransport {
    static DirectHttpTransport of(Optional<SSLContext> tls, ExecutorService executor, Duration within) {
        var builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                // Members are called directly, even if the runtime is configured with a web proxy.
                .proxy(HttpClient.Builder.NO_PROXY)
                .executor(executor)
                .connectTimeout(within);
        tls.ifPresent(builder::sslContext);
        return new DirectHttpTransport(builder.build());
    }

    @Override
    public EtcdHttpResponse send(HttpRequest request, String body, int longest)
            throws IOException, InterruptedException {
        var whole = HttpRequest.newBuilder(request, (_, _) -> true)
                .method(request.method(), body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body));
        var answer = client.send(whole.build(), BodyHandlers.limiting(BodyHandlers.ofString(), longest));
        return new EtcdHttpResponse(answer.statusCode(), answer.headers(), answer.body());
    }

    @Override
    public StreamedResponse stream(HttpRequest request) throws IOException, InterruptedException {
        var answer = client.send(request, BodyHandlers.ofInputStream());
        return new StreamedResponse(answer.statusCode(), answer.headers(), answer.body());
    }

    @Override
    public void close() {
        client.shutdownNow();
    }
}
