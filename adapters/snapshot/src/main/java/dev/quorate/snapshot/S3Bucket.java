package dev.quorate.snapshot;

import dev.quorate.core.network.Network;
import java.io.IOException;
import java.net.URI;

/// An S3-compatible bucket, and the key to it.
///
/// - `server`: without a path. Unless `isPathStyle`, its host name begins with the bucket
/// - `prefix`: empty, or ends with a slash
public record S3Bucket(
        URI server,
        String name,
        boolean isPathStyle,
        String prefix,
        String region,
        S3Credentials credentials,
        IoSupplier<Network> network) {

    /// Reads at each use what may change while the bot runs.
    public interface IoSupplier<T> {
        T read() throws IOException;
    }
}
