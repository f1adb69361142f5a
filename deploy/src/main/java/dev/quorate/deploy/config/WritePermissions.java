package dev.quorate.deploy.config;

import dev.quorate.deploy.yaml.InvalidValue;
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
final class WritePermissions {
    private static final int EVERYBODY_WRITES = 0002;
    private static final int STICKY = 01000;
    private static final int MOST_LINKS = 40;

    private final Path file;

    private WritePermissions(Path file) {
        this.file = file;
    }

    static void refuse(Path file) {
        try {
            var hands = new WritePermissions(file);
            hands.refuseFile();
            hands.refuseFolders();
        } catch (IOException e) {
            throw new InvalidValue(file + ": its mode cannot be read; put it on a local file system");
        }
    }

    private void refuseFile() throws IOException {
        if ((mode(file) & EVERYBODY_WRITES) != 0) {
            throw new InvalidValue(
                    file + ": anybody can edit this file, and so make themselves an approver; run chmod o-w " + file);
        }
    }

    /// Resolves the path as the kernel does, starting at the root.
    private void refuseFolders() throws IOException {
        var ahead = new ArrayDeque<Path>();
        var folder = enter(file.toAbsolutePath(), ahead);
        for (var links = 0; !ahead.isEmpty(); ) {
            refuseFolder(folder);
            var next = step(folder, ahead.pop());
            if (!Files.isSymbolicLink(next)) {
                folder = next;
            } else if (++links > MOST_LINKS) {
                throw new IOException("too many symbolic links");
            } else {
                folder = enter(folder.resolve(Files.readSymbolicLink(next)), ahead);
            }
        }
    }

    /// Pushes the path's components onto `ahead` and returns its root.
    private static Path enter(Path way, Deque<Path> ahead) {
        for (var i = way.getNameCount() - 1; i >= 0; i--) {
            ahead.push(way.getName(i));
        }
        return way.getRoot();
    }

    private static Path step(Path folder, Path name) {
        return switch (name.toString()) {
            case "." -> folder;
            case ".." -> Optional.ofNullable(folder.getParent()).orElse(folder);
            default -> folder.resolve(name);
        };
    }

    private void refuseFolder(Path folder) throws IOException {
        var mode = mode(folder);
        if ((mode & EVERYBODY_WRITES) != 0 && (mode & STICKY) == 0 && !KubeletVolume.isReadOnly(folder)) {
            throw new InvalidValue(file + ": anybody can write to the folder " + folder
                    + ", and so replace this file and become an approver; run chmod o-w " + folder);
        }
    }

    private static int mode(Path path) throws IOException {
        return (int) Files.getAttribute(path, "unix:mode");
    }
}
