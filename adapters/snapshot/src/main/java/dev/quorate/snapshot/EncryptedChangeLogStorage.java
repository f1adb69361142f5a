package dev.quorate.snapshot;

import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.ChangeLogStorage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/// Keeps each file of a change log as `NAME.age`, in a folder of its own beside the snapshots' copies.
public record EncryptedChangeLogStorage(EncryptedStorage folder) implements ChangeLogStorage {

    @Override
    public Map<String, Long> list(Cancellation cancellation) throws IOException {
        try (var session = folder.storage().openSession(cancellation)) {
            var sizes = new HashMap<String, Long>();
            for (var entry : session.listEntries()) {
                var name = entry.name();
                if (EncryptedStorage.isCopyName(name)) {
                    sizes.put(name.substring(0, name.length() - EncryptedStorage.COPY_SUFFIX.length()), entry.bytes());
                }
            }
            return sizes;
        }
    }

    @Override
    public void put(Path file, Cancellation cancellation) throws IOException {
        try (var session = folder.storage().openSession(cancellation);
                var plain = Files.newInputStream(file);
                var upload = session.write(file.getFileName() + EncryptedStorage.COPY_SUFFIX)) {
            folder.encrypt(plain, upload, cancellation);
            upload.commit();
        }
    }

    @Override
    public InputStream open(String fileName, Cancellation cancellation) throws IOException {
        if (!folder.canDecrypt()) {
            throw new IOException("I have only the public key. Set `key-file` under `copy-to`, and reload Quorate");
        }
        return folder.open(fileName, cancellation);
    }

    @Override
    public void delete(String fileName, Cancellation cancellation) throws IOException {
        try (var session = folder.storage().openSession(cancellation)) {
            session.delete(fileName + EncryptedStorage.COPY_SUFFIX);
        }
    }
}
