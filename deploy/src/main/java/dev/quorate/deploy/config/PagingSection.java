package dev.quorate.deploy.config;

import dev.quorate.core.watch.PagerAlerts;
import dev.quorate.deploy.yaml.CaFileSetting;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.deploy.yaml.YamlField;
import dev.quorate.deploy.yaml.YamlSection;
import dev.quorate.http.paging.HeartbeatUrl;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads `alertmanager` and `heartbeat`.
final class PagingSection {
    private static final String URL_EXAMPLE = "http://10.0.0.6:9093";
    private static final String HEARTBEAT_EXAMPLE = "https://heartbeats.example.com/quorate";
    private static final String LABELS_EXAMPLE = "{team: platform}";
    private static final int MAX_URLS = 10;
    private static final int MAX_LABELS = 20;
    private static final Duration DEFAULT_INTERVAL = Duration.ofMinutes(1);

    private PagingSection() {}

    static PagingSettings read(YamlSection top) {
        return new PagingSettings(
                top.readOptional("alertmanager", PagingSection::readAlertmanagers),
                top.readOptional("heartbeat", PagingSection::readHeartbeat));
    }

    private static PagingSettings.Alertmanagers readAlertmanagers(YamlField field) {
        var section =
                field.asSection(List.of("url", "token-file", "username", "password-file", CaFileSetting.KEY, "labels"));
        var username = section.find("username").map(name -> name.asText("quorate"));
        var token = section.find("token-file");
        var password = section.find("password-file");
        if (token.isPresent() && (username.isPresent() || password.isPresent())) {
            throw token.get().error("there are two logins; keep token-file, or username with password-file");
        }
        if (username.isPresent() != password.isPresent()) {
            throw section.missingKeyError("username and password-file belong together; write both, or neither");
        }
        var secret = token.or(() -> password).map(file -> SecretFile.of(file, "/etc/quorate/alertmanager-secret"));
        var listed = section.require("url", URL_EXAMPLE);
        var urls = listed.asOneOrMore("[\"" + URL_EXAMPLE + "\"]");
        if (urls.size() > MAX_URLS) {
            throw listed.error("there are more than " + MAX_URLS + " URLs; name each Alertmanager once");
        }
        var bases = urls.stream()
                .map(url -> readBaseUrl(url, secret.isPresent()))
                .distinct()
                .toList();
        var caFile = CaFileSetting.read(section);
        var labels = section.read("labels", PagingSection::readLabels, Map.<String, String>of());
        return new PagingSettings.Alertmanagers(bases, username, secret, caFile, labels);
    }

    /// Alertmanager mostly speaks plain HTTP inside a network. That is refused only where it would expose a login.
    private static URI readBaseUrl(YamlField field, boolean hasLogin) {
        var url = HeartbeatUrl.parse(field.asText(URL_EXAMPLE))
                .filter(read -> read.getRawQuery() == null && read.getRawFragment() == null)
                .orElseThrow(() -> field.error(
                        "not a valid URL, or it contains a login, `?` or `#`; write one such as " + URL_EXAMPLE));
        return hasLogin ? URI.create(field.asUrl("https", "http")) : url;
    }

    private static Map<String, String> readLabels(YamlField field) {
        var labels = new HashMap<String, String>();
        field.asSection(LABELS_EXAMPLE).values().forEach((name, value) -> {
            if (!name.matches("(?!__)[a-zA-Z_][a-zA-Z0-9_]*")) {
                value.recordError("not the name of a label; write letters, digits and _, as in " + LABELS_EXAMPLE);
            } else if (PagerAlerts.RESERVED_LABELS.contains(name)) {
                value.recordError("Quorate sets this label itself; write another, as in " + LABELS_EXAMPLE);
            }
            labels.put(name, value.asText("platform"));
        });
        if (labels.size() > MAX_LABELS) {
            throw field.error("there are more than " + MAX_LABELS + " labels; keep those that your routes match");
        }
        return labels;
    }

    private static PagingSettings.Heartbeat readHeartbeat(YamlField field) {
        var section = field.asSection(List.of("url", "url-file", "every", CaFileSetting.KEY));
        var file = section.find("url-file");
        if (file.isPresent() && section.find("url").isPresent()) {
            throw file.get().error("there are two URLs; keep url or url-file");
        }
        return new PagingSettings.Heartbeat(
                file.isPresent()
                        ? Optional.empty()
                        : Optional.of(readHeartbeatUrl(section.require("url", HEARTBEAT_EXAMPLE))),
                file.map(PagingSection::readUrlFile),
                section.read("every", PagingSection::readInterval, DEFAULT_INTERVAL),
                CaFileSetting.read(section));
    }

    private static Duration readInterval(YamlField field) {
        return field.asDuration(Duration.ofSeconds(10), Duration.ofHours(1), "10s to 1h, such as 1m");
    }

    private static URI readHeartbeatUrl(YamlField field) {
        return HeartbeatUrl.parse(field.asText(HEARTBEAT_EXAMPLE))
                .orElseThrow(() ->
                        field.error("not a valid URL, or it contains a login; write one such as " + HEARTBEAT_EXAMPLE));
    }

    private static SecretFile readUrlFile(YamlField field) {
        var file = SecretFile.of(field, "/etc/quorate/heartbeat-url");
        if (Files.isRegularFile(file.path()) && !containsValidUrl(file)) {
            field.recordError(
                    file.path() + " does not contain a valid URL, or the URL contains a login; write one such as "
                            + HEARTBEAT_EXAMPLE);
        }
        return file;
    }

    private static boolean containsValidUrl(SecretFile file) {
        try {
            return HeartbeatUrl.parse(file.read()).isPresent();
        } catch (IOException _) {
            return false;
        }
    }
}
