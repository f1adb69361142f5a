package dev.quorate.etcd.snapshot;

import dev.quorate.core.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;

/// Computes a snapshot's checksum while it arrives. etcd ends a snapshot with the SHA-256 of its content. The content
/// is a bbolt file, so its size is a multiple of 512 bytes.
public final class SnapshotChecksum {
    private static final int PAGE_BYTES = 512;
    private static final int SUM_BYTES = 32;
    private static final int BUFFER_BYTES = 64 << 10;

    private final MessageDigest contentDigest = Sha256.newDigest();
    /// The latest bytes, at most 32 of them: they may be the sum, so they are not hashed yet.
    private byte[] trailingBytes = {};

    private long length;

    /// Returns the SHA-256 of a snapshot on disk. Empty if it cannot be read, or does not end with its own checksum.
    public static Optional<String> ofFile(Path snapshot) {
        var checksum = new SnapshotChecksum();
        var buffer = new byte[BUFFER_BYTES];
        try (var in = Files.newInputStream(snapshot)) {
            for (var count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                checksum.update(buffer, 0, count);
            }
            return checksum.verifiedSha256();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    void update(byte[] bytes, int offset, int count) {
        length += count;
        var kept = Math.min(count, SUM_BYTES);
        var older = Math.max(0, trailingBytes.length + kept - SUM_BYTES);
        contentDigest.update(trailingBytes, 0, older);
        contentDigest.update(bytes, offset, count - kept);
        var latest = new byte[trailingBytes.length - older + kept];
        System.arraycopy(trailingBytes, older, latest, 0, trailingBytes.length - older);
        System.arraycopy(bytes, offset + count - kept, latest, trailingBytes.length - older, kept);
        trailingBytes = latest;
    }

    /// Returns the SHA-256 of all bytes as `sha256sum` prints it. Empty unless they end with their content's checksum.
    Optional<String> verifiedSha256() {
        if (length <= SUM_BYTES || length % PAGE_BYTES != SUM_BYTES) {
            return Optional.empty();
        }
        try {
            var all = (MessageDigest) contentDigest.clone();
            all.update(trailingBytes);
            return MessageDigest.isEqual(((MessageDigest) contentDigest.clone()).digest(), trailingBytes)
                    ? Optional.of(Sha256.toHex(all))
                    : Optional.empty();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("every Java runtime can copy a SHA-256", e);
        }
    }
}
