package dev.quorate.snapshot;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;

/// A bucket with Object Lock, STS, IMDSv2 and a container's agent on one port of loopback. It keeps no objects and
/// computes no signatures; `S3FileStorageTest` has a server for those.
final class FakeAws implements AutoCloseable {
    /// Sends half of its body, and then nothing.
    static final Reply STALL = new Reply(200, "<ListBucket");

    /// Announces more than it sends, and hangs up.
    static final Reply BROKEN_RANGE = new Reply(206, "who");

    /// Those of the newer checksums and of the chunked encoding, which other providers refuse.
    private static final Pattern AWS_ONLY_HEADER =
            Pattern.compile("(?i)checksum|trailer|x-amz-te|decoded-content-length|(content|transfer)-encoding|expect");

    record Reply(int status, String body) {
        static Reply error(int status, String code, String message) {
            return new Reply(
                    status,
                    "<?xml version=\"1.0\"?>\n<Error><Code>" + code + "</Code><Message>" + message
                            + "</Message></Error>");
        }
    }

    /// The answers to the next requests, whatever they ask.
    final List<Reply> next = new CopyOnWriteArrayList<>();

    final List<Headers> calls = new CopyOnWriteArrayList<>();
    final List<Reply> refusals = new CopyOnWriteArrayList<>();
    final Map<String, Instant> keys = new ConcurrentHashMap<>();
    volatile String identity = "eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJib3QifQ.hush-first_signature";
    volatile Duration keyLife = Duration.ofHours(1);
    private final HttpServer server;

    FakeAws() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        server.createContext("/", this::serve);
        server.start();
    }

    URI url() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    /// Returns the variables that choose this server as a source. `file` has the token, or the profile `bot`.
    Map<String, String> variables(String kind, Path file) {
        var url = url().toString();
        return switch (kind) {
            case "web" ->
                Map.of(
                        "AWS_ENDPOINT_URL_STS",
                        url,
                        "AWS_ROLE_ARN",
                        "arn:aws:iam::1:role/bot",
                        "AWS_WEB_IDENTITY_TOKEN_FILE",
                        file.toString());
            case "container" -> {
                // The SDK takes these from the process. The second keeps a relative address on this server too.
                System.setProperty("aws.containerCredentialsFullUri", url + "/v1/credentials");
                System.setProperty("aws.containerServiceEndpoint", url);
                yield Map.of(
                        "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                        url + "/v1/credentials",
                        "AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE",
                        file.toString());
            }
            case "instance" -> Map.of("AWS_EC2_METADATA_SERVICE_ENDPOINT", url + "/");
            case "file" -> Map.of("AWS_SHARED_CREDENTIALS_FILE", file.toString(), "AWS_PROFILE", "bot");
            default ->
                Map.of(
                        "AWS_ACCESS_KEY_ID", issue("%s").body(),
                        "AWS_SECRET_ACCESS_KEY", "hush-secret",
                        "AWS_SESSION_TOKEN", "hush-ASIA1");
        };
    }

    private void serve(HttpExchange call) throws IOException {
        var body = call.getRequestBody().readAllBytes();
        calls.add(call.getRequestHeaders());
        var reply = next.isEmpty() ? reply(call, body) : next.removeFirst();
        if (reply.status() != 200) {
            refusals.add(reply);
        }
        call.getResponseHeaders().add("ETag", "\"tag\"");
        call.sendResponseHeaders(reply.status(), reply.equals(BROKEN_RANGE) ? 5 : 0);
        call.getResponseBody().write(reply.body().getBytes(StandardCharsets.UTF_8));
        call.getResponseBody().flush();
        if (!reply.equals(STALL)) {
            call.close();
        }
    }

    private Reply reply(HttpExchange call, byte[] body) {
        var json =
                "{\"AccessKeyId\":\"%s\",\"SecretAccessKey\":\"hush-secret\",\"Token\":\"%s\",\"Expiration\":\"%s\"}";
        var denied = new Reply(401, "");
        var hasSession = header(call, "X-aws-ec2-metadata-token").equals("hush-session");
        return switch (call.getRequestMethod() + " " + call.getRequestURI().getPath()) {
            case "PUT /latest/api/token" ->
                header(call, "X-aws-ec2-metadata-token-ttl-seconds").isEmpty()
                        ? new Reply(400, "")
                        : new Reply(200, "hush-session");
            case "GET /latest/meta-data/iam/security-credentials/" -> hasSession ? new Reply(200, "bot") : denied;
            case "GET /latest/meta-data/iam/security-credentials/bot" -> hasSession ? issue(json) : denied;
            case "GET /v1/credentials" -> header(call, "Authorization").equals(identity) ? issue(json) : denied;
            case "POST /" -> sts(call, new String(body, StandardCharsets.UTF_8));
            default -> s3(call, body);
        };
    }

    private Reply sts(HttpExchange call, String form) {
        var fields = List.of(URLDecoder.decode(form, StandardCharsets.UTF_8).split("&", -1));
        return header(call, "Content-Type").startsWith("application/x-www-form-urlencoded")
                        && fields.containsAll(List.of(
                                "Action=AssumeRoleWithWebIdentity",
                                "Version=2011-06-15",
                                "RoleArn=arn:aws:iam::1:role/bot",
                                "RoleSessionName=quorate",
                                "WebIdentityToken=" + identity))
                ? issue("""
                    <AssumeRoleWithWebIdentityResponse xmlns="https://sts.amazonaws.com/doc/2011-06-15/">
                      <AssumeRoleWithWebIdentityResult><Credentials>
                        <AccessKeyId>%s</AccessKeyId><SecretAccessKey>hush-secret</SecretAccessKey>
                        <SessionToken>%s</SessionToken><Expiration>%s</Expiration>
                      </Credentials></AssumeRoleWithWebIdentityResult>
                    </AssumeRoleWithWebIdentityResponse>\
                    """)
                : new Reply(
                        400,
                        "<ErrorResponse><Error><Code>InvalidIdentityToken</Code><Message>" + fields.getLast()
                                + "</Message></Error></ErrorResponse>");
    }

    /// Makes the key `ASIA1`, `ASIA2` and so on, good for `keyLife`. `form` gets its id, token and end.
    Reply issue(String form) {
        var id = "ASIA" + (keys.size() + 1);
        var end = Instant.now().plus(keyLife);
        keys.put(id, end);
        return new Reply(200, form.formatted(id, "hush-" + id, end));
    }

    private Reply s3(HttpExchange call, byte[] body) {
        var signature = header(call, "Authorization");
        var id = signature.replaceFirst(".*Credential=(\\w+)/.*", "$1");
        var end = keys.get(id);
        if (end == null
                || !header(call, "x-amz-security-token").equals("hush-" + id)
                || !signature.contains("x-amz-security-token")) {
            return Reply.error(403, "InvalidAccessKeyId", "");
        }
        if (!end.isAfter(Instant.now())) {
            return Reply.error(400, "ExpiredToken", "");
        }
        if (call.getRequestMethod().equals("PUT")
                && header(call, "Content-Length").isEmpty()) {
            return Reply.error(411, "MissingContentLength", "");
        }
        if (call.getRequestMethod().equals("PUT")
                && !header(call, "Content-MD5").equals(md5(body))) {
            return Reply.error(400, "InvalidRequest", "Object Lock needs Content-MD5");
        }
        if (call.getRequestHeaders().keySet().stream().anyMatch(AWS_ONLY_HEADER.asPredicate())) {
            return Reply.error(
                    501, "NotImplemented", call.getRequestHeaders().keySet().toString());
        }
        return new Reply(200, "<Result><Name>backups</Name><UploadId>1</UploadId><ETag>1</ETag></Result>");
    }

    private static String md5(byte[] body) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(body));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    private static String header(HttpExchange call, String name) {
        return Objects.requireNonNullElse(call.getRequestHeaders().getFirst(name), "");
    }

    @Override
    public void close() {
        server.stop(0);
        System.getProperties().keySet().removeIf(name -> name.toString().startsWith("aws."));
    }
}
