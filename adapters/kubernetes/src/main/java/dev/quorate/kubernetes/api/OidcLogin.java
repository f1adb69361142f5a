package dev.quorate.kubernetes.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.quorate.core.json.ForeignJson;
import dev.quorate.core.network.HttpClients;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Deadline;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.StandardOpenOption;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import okhttp3.Credentials;
import okhttp3.Request;

/// The `auth-provider` named `oidc`. It uses the kubeconfig's `id-token`, and gets a new one for the `refresh-token`.
///
/// Many providers take a refresh token only once. So, like kubectl, it reads the file anew each time, and writes the
/// new tokens into it.
record OidcLogin(Kubeconfig config, Map<String, String> environment, Clock clock, Redactor redaction) implements Login {
    private static final String ID_TOKEN = "id-token";
    private static final String REFRESH_TOKEN = "refresh-token";
    private static final Duration LONGEST_RUN = Duration.ofSeconds(30);
    private static final Duration LOCK_PAUSE = Duration.ofMillis(100);

    @Override
    public Grant run() throws IOException, InterruptedException {
        var settings = readSettings();
        var kept = findGrant(settings);
        var canRefresh = settings.text(REFRESH_TOKEN).isPresent();
        if (kept.isPresent() && lasts(kept.get(), canRefresh ? CachedLogin.RENEWAL_LEAD : Duration.ZERO)) {
            return kept.get();
        }
        if (!canRefresh) {
            throw fail("has neither a valid id-token nor a refresh-token", ADVICE);
        }
        var until = Deadline.after(LONGEST_RUN);
        try (var file = openForWriting()) {
            awaitLock(file, until);
            // Whoever had the lock may have renewed the token.
            var latest = readSettings();
            var renewed = findGrant(latest).filter(grant -> lasts(grant, CachedLogin.RENEWAL_LEAD));
            return renewed.isPresent() ? renewed.get() : refresh(latest, file, until);
        }
    }

    private boolean lasts(Grant grant, Duration time) {
        return clock.now().plus(time).isBefore(grant.expiry());
    }

    private KubeconfigEntry readSettings() throws KubernetesException {
        var user = config.rereadUser();
        var settings = new KubeconfigEntry(user.file(), user.fields().at("/auth-provider/config"));
        redaction.addSecrets(Stream.of(ID_TOKEN, REFRESH_TOKEN, "client-secret")
                .flatMap(key -> settings.text(key).stream())
                .toList());
        return settings;
    }

    private static Optional<Grant> findGrant(KubeconfigEntry settings) {
        return settings.text(ID_TOKEN).flatMap(OidcLogin::toGrant);
    }

    /// Empty unless the token is a JWT with an expiry. Its signature is for the API server to check.
    private static Optional<Grant> toGrant(String token) {
        var parts = token.split("\\.", -1);
        if (parts.length != 3) {
            return Optional.empty();
        }
        try {
            var claims = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8);
            var expiry = ForeignJson.parse(claims).path("exp");
            return expiry.isMissingNode()
                    ? Optional.empty()
                    : Optional.of(new Grant(new ClientIdentity(token, "", ""), Instant.ofEpochSecond(expiry.asLong())));
        } catch (IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }

    /// This comes before the refresh, after which the file's refresh token may be worthless.
    private FileChannel openForWriting() throws KubernetesException {
        var file = config.user().file();
        try {
            return FileChannel.open(file, StandardOpenOption.WRITE);
        } catch (IOException _) {
            throw fail(
                    "has expired, and I cannot write new tokens to " + file,
                    "Let my user write that file, or use a service account's token.");
        }
    }

    /// Several clusters may have the same user. Closing the file gives up the lock.
    private void awaitLock(FileChannel file, Deadline until) throws IOException, InterruptedException {
        while (!tryLock(file)) {
            if (until.isOver()) {
                throw fail("waits in vain for the lock on " + config.user().file(), ADVICE);
            }
            Thread.sleep(LOCK_PAUSE);
        }
    }

    private static boolean tryLock(FileChannel file) {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException _) {
            return false;
        } catch (IOException _) {
            // Some network file systems have no locks.
            return true;
        }
    }

    private Grant refresh(KubeconfigEntry settings, FileChannel file, Deadline until) throws IOException {
        var issuer = settings.text("idp-issuer-url").orElse("").replaceFirst("/$", "");
        var discovery = ask(settings, issuer + "/.well-known/openid-configuration", _ -> {}, until);
        var endpoint = requireSuccess(discovery).path("token_endpoint").asText();
        if (!endpoint.startsWith("https://") && !(endpoint.startsWith("http://") && issuer.startsWith("http://"))) {
            throw fail("has a provider that names no token_endpoint with TLS", ADVICE);
        }
        var tokens = requireSuccess(askForTokens(settings, endpoint, until));
        var idToken = tokens.path("id_token").asText("");
        var refreshToken = tokens.path("refresh_token").asText("");
        redaction.addSecrets(List.of(idToken, refreshToken));

        var text = KubeconfigEntry.readText(settings.file());
        text = replaceValue(text, settings, ID_TOKEN, idToken);
        text = replaceValue(text, settings, REFRESH_TOKEN, refreshToken);
        var bytes = text.getBytes(StandardCharsets.UTF_8);
        try {
            Channels.newOutputStream(file).write(bytes);
            file.truncate(bytes.length).force(false);
        } catch (IOException _) {
            throw fail("has new tokens, which I could not write to " + settings.file(), ADVICE);
        }
        return toGrant(idToken).orElseThrow(() -> fail("got no id_token from its provider", ADVICE));
    }

    /// Providers want the client's secret either in a header or in the form, and do not say which.
    private ApiServerRoute.Answer askForTokens(KubeconfigEntry settings, String endpoint, Deadline until)
            throws KubernetesException {
        var form = "grant_type=refresh_token&refresh_token=" + encode(settings, REFRESH_TOKEN);
        var id = encode(settings, "client-id");
        var secret = encode(settings, "client-secret");
        if (!secret.isEmpty()) {
            var login = Credentials.basic(id, secret);
            var answer = ask(settings, endpoint, request -> post(request, form).header("Authorization", login), until);
            if (answer.code() / 100 != 4) {
                return answer;
            }
        }
        var whole = form + "&client_id=" + id + (secret.isEmpty() ? "" : "&client_secret=" + secret);
        return ask(settings, endpoint, request -> post(request, whole), until);
    }

    private static String encode(KubeconfigEntry settings, String key) {
        return URLEncoder.encode(settings.text(key).orElse(""), StandardCharsets.UTF_8);
    }

    private static Request.Builder post(Request.Builder request, String form) {
        return request.post(HttpClients.toBody("application/x-www-form-urlencoded", form));
    }

    private ApiServerRoute.Answer ask(
            KubeconfigEntry settings, String url, Consumer<Request.Builder> content, Deadline until)
            throws KubernetesException {
        var server = url.replaceFirst("(?s)(?<=[^/:])[/?].*", "");
        var provider = JsonNodeFactory.instance.objectNode().put("server", server);
        for (var key : List.of("certificate-authority", "certificate-authority-data")) {
            provider.put(key, settings.text("idp-" + key).orElse(""));
        }
        try (var route = new ApiServerRoute(new KubeconfigEntry(settings.file(), provider), environment)) {
            var request = route.newRequest(url.substring(server.length())).header("Accept", "application/json");
            content.accept(request);
            return route.send(request.build(), ClientIdentity.NONE, until);
        } catch (IOException e) {
            var why = e.getMessage() == null ? "" : redaction.quoteInParens(e.getMessage());
            throw fail("has expired, and I cannot reach its provider " + redaction.redactLine(server) + why, ADVICE);
        }
    }

    private JsonNode requireSuccess(ApiServerRoute.Answer answer) throws KubernetesException {
        var json = ForeignJson.parse(answer.body());
        if (answer.code() != 200) {
            var why = redaction.quoteInParens(json.path("error").asText(""));
            throw fail("has expired, and its provider answers with HTTP " + answer.code() + why, ADVICE);
        }
        return json;
    }

    /// Changes nothing else in the file, whether it is YAML or JSON.
    private static String replaceValue(String text, KubeconfigEntry settings, String key, String value) {
        var old = settings.text(key);
        if (old.isEmpty() || value.isEmpty()) {
            return text;
        }
        var place =
                "(" + key + "[\"']?\\s*:\\s*)(?:[>|]-?\\s+)?([\"']?)" + Pattern.quote(old.get()) + "\\2(?![^\\s,}])";
        return text.replaceAll(place, "$1" + Matcher.quoteReplacement(new TextNode(value).toString()));
    }

    @Override
    public boolean isPrompting() {
        return false;
    }

    @Override
    public KubernetesException fail(String what, String instead) {
        return new KubernetesException(Kind.UNAUTHORIZED, "the kubeconfig's OIDC login " + what, instead);
    }

    /// A refresh goes on, so that its tokens reach the file.
    @Override
    public void close() {}

    @Override
    public String toString() {
        return "an OIDC login";
    }
}
