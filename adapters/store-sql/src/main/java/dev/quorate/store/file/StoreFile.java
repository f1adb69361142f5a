package dev.quorate.store.file;

import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.port.store.AuditRecord.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// Creates the store's file for our user only, because the store holds hosts, members and their log lines.
/// SQLite gives the files that it puts next to the store the same permissions.
public final class StoreFile {

    private StoreFile() {}

    /// Ensures that the file exists, is private and survives a power cut. Returns true if it is new. Never opens the
    /// file, because closing a channel to it would drop SQLite's own locks.
    public static boolean create(Path file) throws IOException {
        if (PrivateFiles.createIfMissing(file)) {
            PrivateFiles.sync(parentOf(file));
            return true;
        }
        if (!Files.isRegularFile(file)) {
            throw new StoreException("the store " + file + " is not a file");
        }
        // An initialized store is never empty. Starting over here would forget open runs.
        if (Files.size(file) == 0) {
            throw new StoreException("the store " + file
                    + " is an empty file: restore it from a backup, or remove it to begin a new one");
        }
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        return false;
    }

    /// Removes a new store that could not be opened, so that the next start does not take it for a truncated one.
    public static void deleteIfEmpty(Path file) throws IOException {
        if (Files.size(file) == 0) {
            Files.delete(file);
        }
    }

    public static Path parentOf(Path file) {
        var parent = file.toAbsolutePath().getParent();
        if (parent == null) {
            throw new StoreException("the store cannot be " + file);
        }
        return parent;
    }
}
