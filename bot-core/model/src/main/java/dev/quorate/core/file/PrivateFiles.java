package dev.quorate.core.file;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/// Creates files that only our user may read, and makes them survive a power cut.
public final class PrivateFiles {
    public static final String PARTIAL_SUFFIX = ".part";

    private PrivateFiles() {}

    /// Leaves an existing folder as it is.
    public static void createFolder(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder, mode("rwx------"));
        }
    }

    /// Fails if the file exists.
    public static FileChannel openNew(Path file) throws IOException {
        return FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), mode("rw-------"));
    }

    /// Fails if the file exists.
    public static void create(Path file) throws IOException {
        openNew(file).close();
    }

    /// Returns whether the file is new.
    public static boolean createIfMissing(Path file) throws IOException {
        try {
            create(file);
            return true;
        } catch (FileAlreadyExistsException _) {
            return false;
        }
    }

    /// Writes and syncs a new file in place of any other of this name. A crash may leave a part of it.
    public static void write(Path file, byte[] content) throws IOException {
        Files.deleteIfExists(file);
        try (var channel = openNew(file)) {
            Channels.newOutputStream(channel).write(content);
            channel.force(true);
        }
    }

    /// A crash leaves the old content or the new one.
    public static void replace(Path file, byte[] content) throws IOException {
        var part = file.resolveSibling(file.getFileName() + PARTIAL_SUFFIX);
        try {
            write(part, content);
            rename(part, file);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /// Renames within one folder, in one step. The folder is synced, because a power cut could undo the step.
    public static void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        sync(to.resolveSibling("."));
    }

    /// Syncs the content of a file, or the names in a folder.
    public static void sync(Path path) throws IOException {
        try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    private static FileAttribute<?> mode(String permissions) {
        return PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions));
    }
}
