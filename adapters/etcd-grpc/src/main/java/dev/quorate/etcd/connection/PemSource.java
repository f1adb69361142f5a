package dev.quorate.etcd.connection;

import dev.quorate.core.network.WholeFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/// Where a certificate or a key is kept. It is read at each use, so it must not wait for the network.
public interface PemSource {
    /// What messages call it.
    String name();

    /// May throw [CredentialsUnavailableException].
    String read() throws IOException;

    /// The stream is in memory, and needs no closing.
    default InputStream open() throws IOException {
        return new ByteArrayInputStream(read().getBytes(StandardCharsets.ISO_8859_1));
    }

    record InFile(Path path) implements PemSource {
        private static final int MAX_BYTES = 1 << 20;

        @Override
        public String name() {
            return path.toString();
        }

        @Override
        public String read() throws IOException {
            return new String(WholeFile.read(path, MAX_BYTES), StandardCharsets.ISO_8859_1);
        }
    }
}
