package dev.quorate.snapshot;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/// What signs a request to S3. `token` is the session token of a temporary key, or empty.
public record S3AccessKey(String id, String secret, String token, Optional<Instant> expires) {

    S3AccessKey requireValid(String origin) throws IOException {
        if (id.isEmpty() || secret.isEmpty() || !AwsHttpClient.isValidHeader(id + token)) {
            throw new IOException("the credentials from " + origin + " are incomplete or malformed");
        }
        return this;
    }

    @Override
    public String toString() {
        return "an access key";
    }
}
