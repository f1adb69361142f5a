package dev.quorate.backup;

import dev.quorate.core.port.OffSiteStorage;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/// The plain bytes of a copy. Tells a damaged copy from storage that fails while it is read.
final class DecryptedCopy extends InputStream {
    private final Shelf.Visit visit;
    private InputStream stored = nullInputStream();
    private InputStream plain = nullInputStream();
    private Optional<IOException> failureOfPlace = Optional.empty();

    private DecryptedCopy(Shelf.Visit visit) {
        this.visit = visit;
    }

    /// Closing the result, or a failure here, closes the session.
    static InputStream open(Shelf.Visit visit, String name, AgeKeys keys) throws IOException {
        var copy = new DecryptedCopy(visit);
        try {
            copy.stored = visit.read(name);
            copy.readHeader(keys);
            return copy;
        } catch (IOException | RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    private void readHeader(AgeKeys keys) throws IOException {
        try {
            plain = keys.decrypting(new FilterInputStream(stored) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    try {
                        return super.read(bytes, offset, length);
                    } catch (IOException e) {
                        failureOfPlace = Optional.of(e);
                        throw e;
                    }
                }
            });
        } catch (IOException | RuntimeException _) {
            throw failureOfPlace.orElseGet(() -> new OffSiteStorage.DamagedCopy(
                    "no key in `key-file` opens the copy, or its start is damaged", true));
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
            return plain.read(bytes, offset, length);
        } catch (IOException | RuntimeException _) {
            throw failureOfPlace.orElseGet(
                    () -> new OffSiteStorage.DamagedCopy("it was cut or changed after it was encrypted"));
        }
    }

    @Override
    public void close() throws IOException {
        try (visit) {
            stored.close();
        }
    }
}
