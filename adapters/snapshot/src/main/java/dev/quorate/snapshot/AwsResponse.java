package dev.quorate.snapshot;

import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import com.github.davidmoten.aws.lw.client.xml.XmlParseException;
import dev.quorate.core.text.TextEscaper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// What S3, STS or a metadata service has answered.
final class AwsResponse {
    private static final int MAX_MESSAGE_LENGTH = 300;
    private static final Set<Integer> TRANSIENT_STATUSES = Set.of(408, 429, 500, 502, 503, 504);
    private static final Set<String> TRANSIENT_CODES = Set.of(
            "SlowDown",
            "InternalError",
            "ServiceUnavailable",
            "RequestTimeout",
            "OperationAborted",
            "BadDigest",
            "Throttling",
            "IDPCommunicationError");

    /// A signature, or a piece of a token.
    private static final Pattern POSSIBLE_SECRET = Pattern.compile("[A-Za-z0-9+/=%_]{40,}");

    private final AwsHttpClient.Request request;
    private final int status;
    private final HttpHeaders headers;
    private final byte[] body;

    AwsResponse(AwsHttpClient.Request request, int status, HttpHeaders headers, byte[] body) {
        this.request = request;
        this.status = status;
        this.headers = headers;
        this.body = body;
    }

    int status() {
        return status;
    }

    byte[] body() {
        return body;
    }

    Optional<String> header(String name) {
        return headers.firstValue(name);
    }

    String text() {
        return new String(body, StandardCharsets.UTF_8).strip();
    }

    Optional<XmlElement> parseXml() {
        try {
            return Optional.of(text()).filter(text -> text.startsWith("<")).map(XmlElement::parse);
        } catch (XmlParseException | UncheckedIOException _) {
            return Optional.empty();
        }
    }

    /// S3 may report a failure in the body of a success. An object's own bytes are never taken for one.
    private Optional<XmlElement> findError() {
        if (status / 100 == 2 && request.headers().containsKey("Range")) {
            return Optional.empty();
        }
        return parseXml()
                .flatMap(xml -> xml.name().equals("Error")
                        ? Optional.of(xml)
                        : xml.childrenWithName("Error").stream().findFirst());
    }

    boolean isOk() {
        return status / 100 == 2 && findError().isEmpty();
    }

    boolean isNotFound() {
        return status == 404 && !errorCode().equals("NoSuchBucket");
    }

    boolean isTransient() {
        return TRANSIENT_STATUSES.contains(status) || TRANSIENT_CODES.contains(errorCode());
    }

    /// Empty if there is none.
    String errorCode() {
        return findError()
                .map(xml -> S3Client.childText(xml, "Code"))
                .filter(word -> word.matches("[A-Za-z0-9]{1,60}"))
                .orElse("");
    }

    AwsResponse orThrow() throws IOException {
        if (!isOk()) {
            throw toException("");
        }
        return this;
    }

    /// Quotes the error's code, and its message unless there is `advice`. Its other fields repeat the request.
    IOException toException(String advice) {
        var said = findError().map(xml -> S3Client.childText(xml, "Message")).orElse("");
        var message = POSSIBLE_SECRET.matcher(withoutSecrets(said)).replaceAll("[hidden]");
        var head = (request.server() + " answers HTTP " + status + " " + withoutSecrets(errorCode())).strip();
        if (!advice.isEmpty()) {
            return new IOException(head + ". " + advice);
        }
        var quoted = TextEscaper.truncate(TextEscaper.escapeLine(message).replace('`', '\''), MAX_MESSAGE_LENGTH);
        return new IOException(message.isEmpty() ? head : head + ": " + quoted);
    }

    private String withoutSecrets(String text) {
        var clean = text;
        for (var secret : request.secrets()) {
            if (!secret.isEmpty()) {
                clean = clean.replace(secret, "[hidden]")
                        .replace(URLEncoder.encode(secret, StandardCharsets.UTF_8), "[hidden]");
            }
        }
        return clean;
    }
}
