package dev.quorate.deploy.config;

import dev.quorate.deploy.yaml.ConfigException;
import dev.quorate.deploy.yaml.KubeletVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/// Refuses a configuration that everybody can write or replace, because it defines who may approve. Write access to a
/// folder allows renaming its entries, so every folder on the path is checked, also through symbolic links. In a
/// sticky folder such as `/tmp`, users can rename only their own files.
final class WritePermissionCheck {
    private static final int WORLD_WRITABLE = 0002;
    private static final int STICKY_BIT = 01000;
    private static final int MAX_SYMLINKS = 40;

    private final Path file;

    private WritePermissionCheck(Path file) {
        this.file = file;
    }

    static void check(Path file) {
        try {
            var check = new WritePermissionCheck(file);
            check.checkFile();
            check.checkFolders();
        } catch (IOException e) {
            throw new ConfigException(file + ": its mode cannot be read; put it on a local file system");
        }
    }

    private void checkFile() throws IOException {
        if ((readMode(file) & WORLD_WRITABLE) != 0) {
            throw new ConfigException(
                    file + ": anybody can edit this file, and so make themselves an approver; run chmod o-w " + file);
        }
    }

    /// Resolves the path as the kernel does, starting at the root.
    private void checkFolders() throws IOException {
        var remaining = new ArrayDeque<Path>();
        var folder = pushComponents(file.toAbsolutePath(), remaining);
        for (var links = 0; !remaining.isEmpty(); ) {
            checkFolder(folder);
            var next = resolveName(folder, remaining.pop());
            if (!Files.isSymbolicLink(next)) {
                folder = next;
            } else if (++links > MAX_SYMLINKS) {
                throw new IOException("too many symbolic links");
            } else {
                folder = pushComponents(folder.resolve(Files.readSymbolicLink(next)), remaining);
            }
        }
    }

    /// Pushes the path's components onto `remaining` and returns its root.
    private static Path pushComponents(Path way, Deque<Path> remaining) {
        for (var i = way.getNameCount() - 1; i >= 0; i--) {
            remaining.push(way.getName(i));
        }
        return way.getRoot();
    }

    private static Path resolveName(Path folder, Path name) {
        return switch (name.toString()) {
            case "." -> folder;
            case ".." -> Optional.ofNullable(folder.getParent()).orElse(folder);
            default -> folder.resolve(name);
        };
    }

    private void checkFolder(Path folder) throws IOException {
        var mode = readMode(folder);
        if ((mode & WORLD_WRITABLE) != 0 && (mode & STICKY_BIT) == 0 && !KubeletVolume.isReadOnly(folder)) {
            throw new ConfigException(file + ": anybody can write to the folder " + folder
                    + ", and so replace this file and become an approver; run chmod o-w " + folder);
        }
    }

    private static int readMode(Path path) throws IOException {
        return (int) Files.getAttribute(path, "unix:mode");
    }
}
