package dev.quorate.snapshot;

import dev.quorate.core.port.OffSiteStorage;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/// The plain bytes of a copy. Tells a damaged copy from storage that fails while it is read.
final class DecryptingStream extends InputStream {
    private final FileStorage.Session session;
    private InputStream ciphertext = nullInputStream();
    private InputStream plaintext = nullInputStream();
    private Optional<IOException> storageFailure = Optional.empty();

    private DecryptingStream(FileStorage.Session session) {
        this.session = session;
    }

    /// Closing the result, or a failure here, closes the session.
    static InputStream open(FileStorage.Session session, String name, AgeKeys keys) throws IOException {
        var copy = new DecryptingStream(session);
        try {
            copy.ciphertext = session.read(name);
            copy.readHeader(keys);
            return copy;
        } catch (IOException | RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    private void readHeader(AgeKeys keys) throws IOException {
        try {
            plaintext = keys.decryptFrom(new FilterInputStream(ciphertext) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    try {
                        return super.read(bytes, offset, length);
                    } catch (IOException e) {
                        storageFailure = Optional.of(e);
                        throw e;
                    }
                }
            });
        } catch (IOException | RuntimeException _) {
            throw storageFailure.orElseGet(() -> new OffSiteStorage.DamagedCopy(
                    "no key in `key-file` can decrypt the copy, or its header is damaged", true));
        }
    }

    @Override
    public int read() throws IOException {
        var one = readNBytes(1);
        return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        try {
            return plaintext.read(bytes, offset, length);
        } catch (IOException | RuntimeException _) {
            throw storageFailure.orElseGet(
                    () -> new OffSiteStorage.DamagedCopy("it was truncated or changed after it was encrypted"));
        }
    }

    @Override
    public void close() throws IOException {
        try (session) {
            ciphertext.close();
        }
    }
}
