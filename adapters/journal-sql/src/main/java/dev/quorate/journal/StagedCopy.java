package dev.quorate.journal;

import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.AuditCheckpoint;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/// A copy of a store and its key in a private folder beside its destination. It gets its name only when it is whole,
/// verified and on the disk. Closing removes whatever is left.
final class StagedCopy implements AutoCloseable {
    private final Path folder;

    StagedCopy(Path beside) throws IOException {
        folder = Files.createTempDirectory(beside, ".quorate-copy-");
        StateFiles.createIfMissing(file());
    }

    Path file() {
        return folder.resolve("copy.db");
    }

    private Path key() {
        return keyOf(file());
    }

    static Path keyOf(Path journal) {
        return journal.resolveSibling(journal.getFileName() + ".key");
    }

    /// Labels the copy as a backup, adds its key, and returns where it ends. Throws if it is not intact.
    ///
    /// - `original`: what was copied, for messages
    AuditCheckpoint finish(String original, Optional<String> secret, Instant made) throws IOException, SQLException {
        var source = SqliteFile.ofCopy(file());
        Jdbi.create(source).useHandle(handle -> Label.BACKUP.add(handle, made));
        SqliteFile.refuseDamaged(file(), source);
        sync(file());
        if (secret.isPresent()) {
            StateFiles.createIfMissing(key());
            Files.writeString(key(), secret.get() + "\n");
            sync(key());
        }
        try (var copy = SqliteJournal.openForReading(file())) {
            return switch (copy.verify(Optional.empty())) {
                case Verification.Whole(var last) -> last;
                case Verification.Broken(var first) ->
                    throw new StoreException(original + " does not match its hashes or its key. " + first);
            };
        }
    }

    /// Whether the copy needs a key to be verified.
    boolean isSigned() {
        return Jdbi.create(SqliteFile.ofCopy(file()))
                .withHandle(handle -> handle.createQuery("select id from signing")
                        .mapTo(Long.class)
                        .findOne()
                        .isPresent());
    }

    /// Gives the files their names, the key first: whoever finds the store finds its key too. Replaces no file.
    void publish(Path target) throws IOException {
        var hasKey = Files.exists(key());
        if (hasKey) {
            name(key(), keyOf(target));
        }
        try {
            name(file(), target);
        } catch (IOException e) {
            if (hasKey) {
                Files.delete(keyOf(target));
            }
            throw e;
        }
        StateFiles.sync(StateFiles.directory(target));
    }

    /// A link fails if the name is taken, whereas a move only checks first. Some file systems have no links.
    private static void name(Path file, Path target) throws IOException {
        try {
            Files.createLink(target, file);
        } catch (FileSystemException | UnsupportedOperationException _) {
            Files.move(file, target);
        }
    }

    private static void sync(Path file) throws IOException {
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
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
