package dev.quorate.snapshot;

import com.github.davidmoten.aws.lw.client.Client;
import com.github.davidmoten.aws.lw.client.Credentials;
import com.github.davidmoten.aws.lw.client.HttpMethod;
import com.github.davidmoten.aws.lw.client.ResponseInputStream;
import com.github.davidmoten.aws.lw.client.xml.XmlElement;
import dev.quorate.core.port.Cancellation;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Requests to one bucket. The library only signs them, because its own client knows no deadline for writing, and not
/// the bot's proxy and authorities.
final class S3Client implements AutoCloseable {
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final Set<String> STALE_KEY_CODES =
            Set.of("ExpiredToken", "InvalidToken", "TokenRefreshRequired", "InvalidAccessKeyId");

    private final S3Bucket bucket;
    private final AwsHttpClient http;

    S3Client(S3Bucket bucket, Cancellation cancellation) throws IOException {
        this.bucket = bucket;
        http = new AwsHttpClient(bucket.network().read(), bucket.clock(), cancellation);
    }

    /// Returns the text of a child; empty if there is none.
    static String childText(XmlElement parent, String child) {
        return parent.childrenWithName(child).stream()
                .map(XmlElement::content)
                .findFirst()
                .orElse("");
    }

    AwsResponse send(HttpMethod method, String key, Map<String, String> query, byte[] body) throws IOException {
        // A bucket with Object Lock takes no data without this header.
        var headers = method == HttpMethod.PUT ? Map.of("Content-MD5", md5AsBase64(body)) : Map.<String, String>of();
        var answer = sendRenewingKey(() -> signRequest(method, key, query, headers, body), new byte[0]);
        if (key.isEmpty() && answer.errorCode().equals("NoSuchKey")) {
            throw answer.toException(adviseOnUrl(key));
        }
        if (!answer.isOk() && !(method == HttpMethod.DELETE && answer.isNotFound())) {
            throw toException(answer);
        }
        return answer;
    }

    XmlElement sendForXml(HttpMethod method, String key, Map<String, String> query, byte[] body) throws IOException {
        // A proxy's login page must pass neither for an empty bucket nor for a finished upload.
        return send(method, key, query, body)
                .parseXml()
                .filter(xml -> !xml.name().equalsIgnoreCase("html"))
                .orElseThrow(
                        () -> new IOException(bucket.server() + " does not answer as S3 does. " + adviseOnUrl(key)));
    }

    /// A server whose host name has the bucket takes a listing by path for the download of an object.
    private String adviseOnUrl(String key) {
        if (!key.isEmpty() || !bucket.isPathStyle()) {
            return "Check `url`";
        }
        return "Check `url`. If its host name is BUCKET.HOST, write https://HOST/BUCKET/" + bucket.name() + "/"
                + bucket.prefix() + " and set `force-path-style: false` under `s3`";
    }

    /// Returns fewer bytes at the end of the object. May overwrite and return `spareBuffer`.
    byte[] readRange(String key, long from, int length, byte[] spareBuffer) throws IOException {
        var range = Map.of("Range", "bytes=" + from + "-" + (from + length - 1));
        var answer = sendRenewingKey(() -> signRequest(HttpMethod.GET, key, Map.of(), range, new byte[0]), spareBuffer);
        if (answer.status() == RANGE_NOT_SATISFIABLE) {
            return new byte[0];
        }
        if (!answer.isOk()) {
            throw answer.isNotFound() ? new NoSuchFileException(key) : toException(answer);
        }
        return answer.body();
    }

    /// Repeating is safe: at worst it leaves an empty upload, which the next one removes.
    private AwsResponse sendRenewingKey(S3Bucket.IoSupplier<AwsHttpClient.Request> request, byte[] spareBuffer)
            throws IOException {
        var answer = http.send(request, spareBuffer);
        if (!STALE_KEY_CODES.contains(answer.errorCode())) {
            return answer;
        }
        bucket.credentials().invalidate();
        return http.send(request, spareBuffer);
    }

    private AwsHttpClient.Request signRequest(
            HttpMethod method, String object, Map<String, String> query, Map<String, String> headers, byte[] body)
            throws IOException {
        var key = bucket.credentials().currentKey(http, bucket.clock());
        var signed = new ArrayList<AwsHttpClient.Request>();
        var credentials = key.token().isEmpty()
                ? Credentials.of(key.id(), key.secret())
                : Credentials.of(key.id(), key.secret(), key.token());
        var signer = Client.s3()
                .region(bucket.region())
                .credentials(credentials)
                .baseUrlFactory((_, _) -> bucket.server() + "/")
                .httpClient((url, verb, all, _, _, _) -> {
                    signed.add(new AwsHttpClient.Request(
                            verb, URI.create(url.toString()), all, body, List.of(key.token(), key.secret())));
                    return new ResponseInputStream(() -> {}, 200, Map.of(), InputStream.nullInputStream());
                })
                .build();
        var request = signer.path(pathOf(object)).method(method);
        query.forEach(request::query);
        headers.forEach(request::header);
        var _ = (body.length > 0 ? request.requestBody(body) : request).response();
        return signed.getFirst();
    }

    private String pathOf(String object) {
        if (!bucket.isPathStyle()) {
            return object;
        }
        return object.isEmpty() ? bucket.name() : bucket.name() + "/" + object;
    }

    private static String md5AsBase64(byte[] body) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("MD5").digest(body));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no MD5", e);
        }
    }

    private IOException toException(AwsResponse answer) throws IOException {
        return answer.toException(
                switch (answer.errorCode()) {
                    case "SignatureDoesNotMatch" ->
                        "Check the secret from " + bucket.credentials().describeSource();
                    case "InvalidAccessKeyId" ->
                        "Check the key id from " + bucket.credentials().describeSource()
                                + ". A temporary key also needs its session token";
                    case "ExpiredToken" ->
                        "Renew the credentials from " + bucket.credentials().describeSource();
                    case "AuthorizationHeaderMalformed", "PermanentRedirect" ->
                        "Check that `url` and `region` (now " + bucket.region() + ") name the bucket's region";
                    case "SecondLevelDomainForbidden", "PathStyleDomainForbidden", "VirtualHostDomainRequired" ->
                        "The server wants the bucket in the host name. Set `force-path-style: false` under `s3`";
                    case "NoSuchBucket" -> "Create the bucket " + bucket.name() + ", or correct `url`";
                    case "RequestTimeTooSkewed" -> "Check the clock of my machine";
                    default -> "";
                });
    }

    @Override
    public void close() {
        http.close();
    }
}
