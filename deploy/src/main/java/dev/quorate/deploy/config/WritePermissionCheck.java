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
    private static final int EVERYBODY_WRITES = 0002;
    private static final int STICKY = 01000;
    private static final int MOST_LINKS = 40;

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
        if ((readMode(file) & EVERYBODY_WRITES) != 0) {
            throw new ConfigException(
                    file + ": anybody can edit this file, and so make themselves an approver; run chmod o-w " + file);
        }
    }

    /// Resolves the path as the kernel does, starting at the root.
    private void checkFolders() throws IOException {
        var ahead = new ArrayDeque<Path>();
        var folder = pushComponents(file.toAbsolutePath(), ahead);
        for (var links = 0; !ahead.isEmpty(); ) {
            checkFolder(folder);
            var next = resolveName(folder, ahead.pop());
            if (!Files.isSymbolicLink(next)) {
                folder = next;
            } else if (++links > MOST_LINKS) {
                throw new IOException("too many symbolic links");
            } else {
                folder = pushComponents(folder.resolve(Files.readSymbolicLink(next)), ahead);
            }
        }
    }

    /// Pushes the path's components onto `ahead` and returns its root.
    private static Path pushComponents(Path way, Deque<Path> ahead) {
        for (var i = way.getNameCount() - 1; i >= 0; i--) {
            ahead.push(way.getName(i));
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
        if ((mode & EVERYBODY_WRITES) != 0 && (mode & STICKY) == 0 && !KubeletVolume.isReadOnly(folder)) {
            throw new ConfigException(file + ": anybody can write to the folder " + folder
                    + ", and so replace this file and become an approver; run chmod o-w " + folder);
        }
    }

    private static int readMode(Path path) throws IOException {
        return (int) Files.getAttribute(path, "unix:mode");
    }
}
