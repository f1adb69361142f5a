package dev.quorate.store;

import dev.quorate.core.notice.Sentences;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import dev.quorate.core.run.AuditCheckpoint;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.store.file.SigningKeyFile;
import dev.quorate.store.file.StoreFile;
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
public record StoreBackup(Path file) {
    private static final byte[] SQLITE_HEADER = "SQLite format 3\0".getBytes(StandardCharsets.US_ASCII);

    public Path keyFile() {
        return StagedStoreCopy.keyFileOf(file);
    }

    /// Whether the file begins as a backup does.
    public boolean hasSqliteHeader() {
        try (var in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(SQLITE_HEADER.length), SQLITE_HEADER);
        } catch (IOException _) {
            return false;
        }
    }

    /// Returns the key beside a store's file, or empty if there is none. Throws if we may not read it.
    public static Optional<String> readKey(Path store) {
        try {
            var key = SigningKeyFile.readIfReadable(store);
            if (key.isEmpty() && Files.exists(SigningKeyFile.pathFor(store))) {
                throw new StoreException(
                        "you may not read the key " + SigningKeyFile.pathFor(store) + ". Run this with sudo.");
            }
            return key;
        } catch (IOException e) {
            throw new StoreException("the key of " + store + " cannot be read: " + describeFailure(e), e);
        }
    }

    /// Writes the backup while bots go on writing, and returns where it ends. Writes all of it or nothing.
    public AuditCheckpoint write(SqlAuditRecord store, Optional<String> secret, Instant now) {
        for (var taken : List.of(file, keyFile())) {
            if (Files.exists(taken, LinkOption.NOFOLLOW_LINKS)) {
                throw new StoreException(taken + " exists, and I overwrite nothing. Name a new file.");
            }
        }
        try (var copy = new StagedStoreCopy(StoreFile.parentOf(file))) {
            store.copyInto(copy.file());
            var end = copy.labelAndVerify("I wrote no backup: the record", secret, now);
            copy.publish(file);
            return end;
        } catch (IOException | SQLException | JdbiException e) {
            throw new StoreException(
                    "I wrote no backup into " + StoreFile.parentOf(file) + ": " + describeFailure(e), e);
        }
    }

    /// Returns a verified copy of the backup in this version's schema, in a folder below `beside`.
    StagedStoreCopy stageCopy(Path beside) throws IOException, SQLException {
        var source = SqliteFile.openForReading(file);
        var copy = new StagedStoreCopy(beside);
        try {
            SchemaMigrator.ofSqlite(file, source).requireMigratable();
            SqliteFile.copy(source, copy.file());
            SchemaMigrator.ofSqlite(file, SqliteFile.openCopy(copy.file())).migrate();
            var secret = readKey(file);
            if (secret.isEmpty() && copy.isSigned()) {
                throw new StoreException("I restored nothing: " + keyFile() + " is missing. Put it beside the backup.");
            }
            var made = Files.getLastModifiedTime(file).toInstant();
            var _ = copy.labelAndVerify("I restored nothing: " + file, secret, made);
            return copy;
        } catch (IOException | SQLException | RuntimeException e) {
            copy.close();
            throw e;
        }
    }

    /// Returns the cause of a failure as the end of a sentence.
    static String describeFailure(Exception fault) {
        return switch (fault) {
            case NoSuchFileException _ -> "there is no such folder or file.";
            case AccessDeniedException _ -> System.getProperty("user.name") + " may not write there.";
            case FileAlreadyExistsException taken -> taken.getFile() + " exists.";
            default -> Sentences.withFullStop(TextEscaper.escapeLine(String.valueOf(fault.getMessage())));
        };
    }
}
