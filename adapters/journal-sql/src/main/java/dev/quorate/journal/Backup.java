package dev.quorate.journal;

import dev.quorate.core.notice.Sentences;
import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.AuditCheckpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.JdbiException;

/// A whole copy of a store at one moment, whichever database holds it: a file of SQLite, with the signing key in
/// `FILE.key`. Every refusal is a StoreException with sentences for a person.
public record Backup(Path file) {
    private static final byte[] HEADER = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

    public Path key() {
        return StagedCopy.keyOf(file);
    }

    /// Whether the file begins as a backup does.
    public boolean exists() {
        try (var in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(HEADER.length), HEADER);
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns the key beside a store's file, or empty if there is none. Throws if we may not read it.
    public static Optional<String> keyOf(Path journal) {
        try {
            var key = KeyFile.find(journal);
            if (key.isEmpty() && Files.exists(KeyFile.at(journal))) {
                throw new StoreException("you may not read the key " + KeyFile.at(journal) + ". Run this with sudo.");
            }
            return key;
        } catch (IOException e) {
            throw new StoreException("the key of " + journal + " cannot be read: " + why(e), e);
        }
    }

    /// Writes the backup while bots go on writing, and returns where it ends. Writes all of it or nothing.
    public AuditCheckpoint write(SqlJournal journal, Optional<String> secret, Instant now) {
        for (var taken : List.of(file, key())) {
            if (Files.exists(taken, LinkOption.NOFOLLOW_LINKS)) {
                throw new StoreException(taken + " exists, and I overwrite nothing. Name a new file.");
            }
        }
        try (var copy = new StagedCopy(StateFiles.directory(file))) {
            journal.copyInto(copy.file());
            var end = copy.finish("I wrote no backup: the record", secret, now);
            copy.publish(file);
            return end;
        } catch (IOException | SQLException | JdbiException e) {
            throw new StoreException("I wrote no backup into " + StateFiles.directory(file) + ": " + why(e), e);
        }
    }

    /// Returns a verified copy of the backup in this version's schema, in a folder below `beside`.
    StagedCopy staged(Path beside) throws IOException, SQLException {
        var source = SqliteFile.forReading(file);
        var copy = new StagedCopy(beside);
        try {
            Schema.ofSqlite(file, source).refuseUnknown();
            SqliteFile.copy(source, copy.file());
            Schema.ofSqlite(file, SqliteFile.ofCopy(copy.file())).migrate();
            var secret = keyOf(file);
            if (secret.isEmpty() && copy.isSigned()) {
                throw new StoreException("I restored nothing: " + key() + " is missing. Put it beside the backup.");
            }
            var _ = copy.finish(
                    "I restored nothing: " + file,
                    secret,
                    Files.getLastModifiedTime(file).toInstant());
            return copy;
        } catch (IOException | SQLException | RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    /// Returns the cause of a failure as the end of a sentence.
    static String why(Exception fault) {
        return switch (fault) {
            case NoSuchFileException _ -> "there is no such folder or file.";
            case AccessDeniedException _ -> System.getProperty("user.name") + " may not write there.";
            case FileAlreadyExistsException taken -> taken.getFile() + " exists.";
            default -> Sentences.withFullStop(TextEscaper.escapeLine(String.valueOf(fault.getMessage())));
        };
    }
}
