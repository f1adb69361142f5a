package dev.quorate.store;

import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.store.file.StoreFile;
import dev.quorate.store.table.RecordVerification;
import dev.quorate.store.table.StoreLabel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/// A copy of a store and its key in a private folder beside its destination. It gets its name only when it is whole,
/// verified and on the disk. Closing removes whatever is left.
final class StagedStoreCopy implements AutoCloseable {
    private final Path folder;

    StagedStoreCopy(Path beside) throws IOException {
        folder = Files.createTempDirectory(beside, ".quorate-copy-");
        PrivateFiles.createIfMissing(file());
    }

    Path file() {
        return folder.resolve("copy.db");
    }

    private Path keyFile() {
        return keyFileOf(file());
    }

    static Path keyFileOf(Path store) {
        return store.resolveSibling(store.getFileName() + ".key");
    }

    /// Labels the copy as a backup, adds its key, and returns where it ends. Throws if it is not intact.
    ///
    /// - `original`: what was copied, for messages
    AuditCheckpoint labelAndVerify(String original, Optional<String> secret, Instant made)
            throws IOException, SQLException {
        var source = SqliteFile.openCopy(file());
        Jdbi.create(source).useHandle(handle -> StoreLabel.BACKUP.add(handle, made));
        SqliteFile.requireIntact(file(), source);
        PrivateFiles.sync(file());
        if (secret.isPresent()) {
            PrivateFiles.write(keyFile(), (secret.get() + "\n").getBytes(StandardCharsets.UTF_8));
        }
        try (var copy = SqliteAuditRecord.openForReading(file())) {
            return switch (copy.verify(Optional.empty())) {
                case RecordVerification.Intact(var last) -> last;
                case RecordVerification.Broken(var first) ->
                    throw new StoreException(original + " does not match its hashes or its key. " + first);
            };
        }
    }

    /// Whether the copy needs a key to be verified.
    boolean isSigned() {
        return Jdbi.create(SqliteFile.openCopy(file()))
                .withHandle(handle -> handle.createQuery("select id from signing")
                        .mapTo(Long.class)
                        .findOne()
                        .isPresent());
    }

    /// Gives the files their names, the key first: whoever finds the store finds its key too. Replaces no file.
    void publish(Path target) throws IOException {
        var hasKey = Files.exists(keyFile());
        if (hasKey) {
            linkOrMove(keyFile(), keyFileOf(target));
        }
        try {
            linkOrMove(file(), target);
        } catch (IOException e) {
            if (hasKey) {
                Files.delete(keyFileOf(target));
            }
            throw e;
        }
        PrivateFiles.sync(StoreFile.parentOf(target));
    }

    /// A link fails if the name is taken, whereas a move only checks first. Some file systems have no links.
    private static void linkOrMove(Path file, Path target) throws IOException {
        try {
            Files.createLink(target, file);
        } catch (FileSystemException | UnsupportedOperationException _) {
            Files.move(file, target);
        }
    }

    @Override
    public void close() throws IOException {
        try (var files = Files.newDirectoryStream(folder)) {
            for (var file : files) {
                Files.delete(file);
            }
        }
        Files.delete(folder);
    }
}
