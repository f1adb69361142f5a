package dev.quorate.etcd;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.quorate.core.cluster.DataHash;
import dev.quorate.etcd.connection.EtcdHttpConnection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.zip.CRC32C;

/// Hashes the keys of one member of etcd 2 as they are at this moment, with their values and indexes.
final class V2KeyHasher {
    private static final String ALL_KEYS_PATH = "/v2/keys/?recursive=true&sorted=true";
    private static final long MAX_BYTES = 64L << 20;
    private static final JsonFactory JSON = new JsonFactory();

    /// Fields about a key's remaining lifetime. They are not hashed, because they differ at each read.
    private static final Set<String> LIFETIME_FIELDS = Set.of("ttl", "expiration");

    private V2KeyHasher() {}

    static DataHash hash(EtcdHttpConnection http, long minIndex) throws IOException, InterruptedException {
        var answer = http.stream(ALL_KEYS_PATH);
        try (var body = answer.body()) {
            var index = answer.headers().firstValueAsLong("X-Etcd-Index").orElse(0);
            if (answer.statusCode() != 200) {
                return new DataHash.Failed("it lists its keys with status " + answer.statusCode());
            }
            return index < minIndex ? new DataHash.Behind() : hash(body, index);
        }
    }

    private static DataHash hash(InputStream body, long index) throws IOException {
        var sum = new CRC32C();
        try (var parser = JSON.createParser(body)) {
            for (var token = parser.nextToken(); token != null; token = parser.nextToken()) {
                if (parser.currentLocation().getByteOffset() > MAX_BYTES) {
                    return new DataHash.Unable("its keys are more than " + (MAX_BYTES >> 20) + " MiB");
                }
                if (token == JsonToken.FIELD_NAME && LIFETIME_FIELDS.contains(parser.currentName())) {
                    parser.nextToken();
                } else {
                    hashToken(sum, parser);
                }
            }
        }
        return new DataHash.Hashed(index, 0, sum.getValue());
    }

    private static void hashToken(CRC32C sum, JsonParser parser) throws IOException {
        sum.update(parser.getText().getBytes(StandardCharsets.UTF_8));
        sum.update(0);
    }
}
