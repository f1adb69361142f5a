package dev.quorate.snapshot;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.IoErrorText;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Gives each request a valid key, and keeps a temporary one between sessions. It has no lock, so that no session
/// waits for another; at worst two of them renew at once.
public final class S3Credentials {
    private static final Logger LOG = LoggerFactory.getLogger(S3Credentials.class);

    /// EC2 has the next key ready this long before the last one expires.
    private static final Duration RENEWAL_MARGIN = Duration.ofMinutes(5);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);
    private static final String ROLES_PATH = "/latest/meta-data/iam/security-credentials/";

    /// The times are those of `Clock.elapsed`.
    private record CachedKey(S3AccessKey key, Duration renewAt, Duration endsAt) {}

    private final S3Bucket.IoSupplier<CredentialSource> source;
    private volatile Optional<CachedKey> cached = Optional.empty();

    public S3Credentials(S3Bucket.IoSupplier<CredentialSource> source) {
        this.source = source;
    }

    /// Says where the key comes from.
    public String describeSource() throws IOException {
        return source.read().name();
    }

    S3AccessKey currentKey(AwsHttpClient web, Clock clock) throws IOException {
        var known = cached;
        if (known.isPresent() && clock.elapsed().compareTo(known.get().renewAt()) < 0) {
            return known.get().key();
        }
        try {
            var key = fetchKey(source.read(), web).requireValid(describeSource());
            cached = key.expires().map(end -> {
                var life = Duration.between(clock.now(), end);
                var endsAt = clock.elapsed().plus(life);
                return new CachedKey(
                        key, endsAt.minus(Collections.min(List.of(RENEWAL_MARGIN, life.dividedBy(2)))), endsAt);
            });
            return key;
        } catch (Cancellation.Preempted e) {
            throw e;
        } catch (IOException e) {
            var again = clock.elapsed().plus(RETRY_DELAY);
            var old = known.filter(one -> again.compareTo(one.endsAt()) < 0).orElseThrow(() -> e);
            LOG.warn("the key for S3 expires soon, and was not renewed: {}", IoErrorText.describe(e));
            cached = Optional.of(new CachedKey(old.key(), again, old.endsAt()));
            return old.key();
        }
    }

    /// The server has refused the key before its time.
    void invalidate() {
        cached = Optional.empty();
    }

    /// A missing token file must not pass for a missing object, so no NoSuchFileException leaves here.
    private static S3AccessKey fetchKey(CredentialSource source, AwsHttpClient web) throws IOException {
        try {
            return switch (source) {
                case CredentialSource.Stored stored -> stored.key().read();
                case CredentialSource.WebIdentity identity -> assumeRole(identity, web);
                case CredentialSource.Container container -> fetchContainerKey(container, web);
                case CredentialSource.InstanceRole(var service) -> fetchInstanceKey(service, web);
            };
        } catch (Cancellation.Preempted e) {
            throw e;
        } catch (IOException e) {
            throw new IOException("I got no credentials from " + source.name() + ": " + IoErrorText.describe(e), e);
        }
    }

    private static S3AccessKey assumeRole(CredentialSource.WebIdentity identity, AwsHttpClient web) throws IOException {
        var token = Files.readString(identity.tokenFile()).strip();
        var form = "Action=AssumeRoleWithWebIdentity&Version=2011-06-15&RoleArn=" + urlEncode(identity.role())
                + "&RoleSessionName=" + urlEncode(identity.session()) + "&WebIdentityToken=" + urlEncode(token);
        var headers = Map.of("Content-Type", "application/x-www-form-urlencoded");
        var body = form.getBytes(StandardCharsets.UTF_8);
        var answer = web.send(() -> new AwsHttpClient.Request("POST", identity.sts(), headers, body, List.of(token)));
        var fields = answer.orThrow().parseXml().stream()
                .flatMap(xml -> xml.childrenWithName("AssumeRoleWithWebIdentityResult").stream())
                .flatMap(result -> result.childrenWithName("Credentials").stream())
                .findFirst()
                .orElseThrow(() -> new IOException("the answer has no key"));
        return toTemporaryKey(name -> S3Client.childText(fields, name), "SessionToken");
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static S3AccessKey fetchContainerKey(CredentialSource.Container container, AwsHttpClient web)
            throws IOException {
        var token = container.authorization().read();
        try (var local = web.withoutProxy()) {
            var headers = token.isEmpty() ? Map.<String, String>of() : Map.of("Authorization", token);
            return parseJsonKey(sendRequest(local, "GET", container.url(), headers));
        }
    }

    /// IMDSv2 only.
    private static S3AccessKey fetchInstanceKey(URI service, AwsHttpClient web) throws IOException {
        try (var local = web.withoutProxy()) {
            var lifetime = Map.of("X-aws-ec2-metadata-token-ttl-seconds", "300");
            var token = sendRequest(local, "PUT", service.resolve("/latest/api/token"), lifetime);
            var session = Map.of("X-aws-ec2-metadata-token", token.orThrow().text());
            var roles = sendRequest(local, "GET", service.resolve(ROLES_PATH), session);
            if (roles.isNotFound() || !roles.orThrow().text().matches("[\\w+=,.@-]{1,128}")) {
                throw new IOException("this instance has no IAM role. Attach an instance profile");
            }
            return parseJsonKey(sendRequest(local, "GET", service.resolve(ROLES_PATH + roles.text()), session));
        }
    }

    private static AwsResponse sendRequest(AwsHttpClient local, String method, URI url, Map<String, String> headers)
            throws IOException {
        return local.send(
                () -> new AwsHttpClient.Request(method, url, headers, new byte[0], List.copyOf(headers.values())));
    }

    private static S3AccessKey parseJsonKey(AwsResponse answer) throws IOException {
        try {
            var json = new ObjectMapper().readTree(answer.orThrow().text());
            return toTemporaryKey(name -> json.path(name).asText(""), "Token");
        } catch (JacksonException _) {
            // Its message quotes the answer.
            throw new IOException("the answer is not JSON");
        }
    }

    private static S3AccessKey toTemporaryKey(UnaryOperator<String> field, String token) throws IOException {
        try {
            return new S3AccessKey(
                    field.apply("AccessKeyId"),
                    field.apply("SecretAccessKey"),
                    field.apply(token),
                    Optional.of(Instant.parse(field.apply("Expiration"))));
        } catch (DateTimeException _) {
            throw new IOException("the answer has no key with an expiration time");
        }
    }
}
