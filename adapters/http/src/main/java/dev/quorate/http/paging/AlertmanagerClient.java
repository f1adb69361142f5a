package dev.quorate.http.paging;

import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.core.port.chat.Pager;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// One Alertmanager, through version 2 of its API.
public final class AlertmanagerClient implements Pager {
    private static final String ALERTS_PATH = "/api/v2/alerts";

    /// Such a request stays below the megabyte that a proxy commonly takes.
    private static final int MAX_BATCH_SIZE = 100;

    /// Half a surrogate pair in a host's text is no UTF-8.
    private final JsonMapper json =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    private final WebClient client;
    private final URI url;
    private final Optional<SecretSource> authorization;
    private final Map<String, String> labels;

    /// - `base`: with or without the path of the API
    /// - `authorization`: the value of that header
    /// - `labels`: added to each alert. They win over its own, because the operator's routes rely on them
    public AlertmanagerClient(
            WebClient client, URI base, Optional<SecretSource> authorization, Map<String, String> labels) {
        this.client = client;
        url = URI.create(base.toString().replaceFirst("(/api/v2(/alerts)?)?/*$", "") + ALERTS_PATH);
        this.authorization = authorization;
        this.labels = Map.copyOf(labels);
    }

    public String server() {
        return WebClient.serverName(url);
    }

    @Override
    public Optional<Instant> send(List<Alert> alerts) throws IOException, InterruptedException {
        var from = 0;
        Optional<Instant> answeredAt;
        do {
            var to = Math.min(alerts.size(), from + MAX_BATCH_SIZE);
            answeredAt = post(toJson(alerts.subList(from, to)));
            from = to;
        } while (from < alerts.size());
        return answeredAt;
    }

    private Optional<Instant> post(String body) throws IOException, InterruptedException {
        var login = authorization.isEmpty()
                ? Optional.<String>empty()
                : Optional.of(authorization.get().read());
        // Java's own complaint would quote the secret.
        if (login.filter(value -> !value.matches("[ -~]+")).isPresent()) {
            throw new IOException("the token for " + server() + " is not one line of ASCII");
        }
        var answer = client.send(url, request -> {
            login.ifPresent(value -> request.header("Authorization", value));
            return request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body));
        });
        // A proxy's login page, or another program, says 200 too.
        var type = answer.headers().firstValue("Content-Type").orElse("");
        if (type.toLowerCase(Locale.ROOT).contains("html")) {
            throw new IOException(server() + " answers with a web page, not as Alertmanager's API");
        }
        return answer.headers().firstValue("Date").flatMap(AlertmanagerClient::parseDate);
    }

    private static Optional<Instant> parseDate(String header) {
        try {
            return Optional.of(DateTimeFormatter.RFC_1123_DATE_TIME.parse(header, Instant::from));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }

    private String toJson(List<Alert> alerts) throws IOException {
        var all = json.createArrayNode();
        for (var alert : alerts) {
            var node = all.addObject()
                    .put("startsAt", alert.startsAt().toString())
                    .put("endsAt", alert.endsAt().toString());
            var named = node.putObject("labels");
            alert.labels().forEach(named::put);
            labels.forEach(named::put);
            alert.annotations().forEach(node.putObject("annotations")::put);
            alert.link().ifPresent(link -> node.put("generatorURL", link));
        }
        return json.writeValueAsString(all);
    }
}
