package dev.quorate.etcd;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.etcd.connection.EtcdHttpConnection;
import dev.quorate.etcd.connection.EtcdHttpResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.zip.CRC32C;

/// Hashes one member's visible v2 keys and directories, with their values and indexes.
final class V2KeyHasher {
    private static final String ALL_KEYS_PATH = "/v2/keys/?recursive=true";
    private static final long MAX_BYTES = 64L << 20;

    /// Each directory is an object in an array.
    private static final int MAX_DIRECTORY_DEPTH = 400;

    private static final long UINT32_MASK = 0xffff_ffffL;
    private static final JsonFactory JSON = JsonFactory.builder()
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxDocumentLength(MAX_BYTES)
                    .maxNestingDepth(2 * MAX_DIRECTORY_DEPTH)
                    .build())
            .build();

    /// The others are left out, because a key's remaining lifetime differs at each read.
    private static final Set<String> HASHED_FIELDS = Set.of("key", "value", "createdIndex", "modifiedIndex");

    private V2KeyHasher() {}

    static DataHash hash(EtcdHttpConnection http, long upToIndex) throws IOException {
        try (var answer = http.stream(ALL_KEYS_PATH);
                var parser = JSON.createParser(answer.body().byteStream())) {
            if (answer.code() != 200) {
                return new DataHash.Unable("it answers a request for its v2 keys with status " + answer.code());
            }
            var index = EtcdHttpResponse.readNumber(answer.headers(), "X-Etcd-Index")
                    .orElse(0);
            parser.nextToken();
            return new DataHash.Hashed(index, 0, sumUp(parser, upToIndex) & UINT32_MASK);
        } catch (StreamConstraintsException _) {
            return new DataHash.Unable("its v2 keys are more than " + (MAX_BYTES >> 20) + " MiB, or about "
                    + MAX_DIRECTORY_DEPTH + " directories deep");
        }
    }

    /// Adds the checksums of this object and all within it, so that their order does not matter.
    private static long sumUp(JsonParser parser, long upToIndex) throws IOException {
        var own = new CRC32C();
        var sum = 0L;
        var modified = 0L;
        for (var token = parser.nextToken();
                token != null && token != JsonToken.END_OBJECT;
                token = parser.nextToken()) {
            if (token == JsonToken.START_OBJECT) {
                sum += sumUp(parser, upToIndex);
            } else if (token.isScalarValue() && HASHED_FIELDS.contains(String.valueOf(parser.currentName()))) {
                modified = parser.currentName().equals("modifiedIndex") ? parser.getValueAsLong() : modified;
                own.update(parser.getText().getBytes(StandardCharsets.UTF_8));
                own.update(0);
            }
        }
        return modified <= upToIndex ? sum + own.getValue() : sum;
    }
}
