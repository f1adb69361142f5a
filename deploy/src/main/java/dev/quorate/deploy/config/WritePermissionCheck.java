package dev.quorate.deploy.config;

import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.yaml.ConfigException;
import dev.quorate.deploy.yaml.KubeletVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/// Refuses a configuration that everybody can write or replace, because it defines who may approve. Write access to a
/// folder allows renaming its entries, so every folder on the path is checked, also through symbolic links. In a
/// sticky folder such as `/tmp`, users can rename only their own files.
///
/// A file that nobody has named must meet more: only this user and root can have written it.
final class WritePermissionCheck {
    private static final int WORLD_WRITABLE = 0002;
    private static final int GROUP_WRITABLE = 0020;
    private static final int STICKY_BIT = 01000;
    private static final int MAX_SYMLINKS = 40;

    private final Path file;
    private final boolean isNamed;

    private WritePermissionCheck(Path file, boolean isNamed) {
        this.file = file;
        this.isNamed = isNamed;
    }

    static void check(Path file) {
        new WritePermissionCheck(file, true).run();
    }

    static void checkUnnamed(Path file) {
        new WritePermissionCheck(file, false).run();
    }

    private void run() {
        try {
            checkFile();
            checkFolders();
            if (!isNamed) {
                // Relative paths start in this folder. Its sticky bit does not keep others from putting files there.
                checkWriters(file.resolveSibling(".").toRealPath(), false);
            }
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
            if (!isNamed) {
                checkWriters(folder, true);
                checkWriters(next, true);
            }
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

    /// Checks one file, folder or link, without following it.
    private void checkWriters(Path path, boolean maySticky) throws IOException {
        var what = path.equals(file) ? "it" : path.toString();
        var attributes = Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        var uid = readNumber(path, "uid");
        if (uid != 0 && uid != (int) Files.getAttribute(Path.of("/proc/self"), "unix:uid")) {
            throw refuseUnnamed(what + " belongs to " + attributes.owner().getName(), "if");
        }
        var mode = readNumber(path, "mode");
        if (attributes.isSymbolicLink() || (maySticky && attributes.isDirectory() && (mode & STICKY_BIT) != 0)) {
            return;
        }
        if ((mode & WORLD_WRITABLE) != 0) {
            throw refuseUnnamed("anybody can write to " + what, "move it to a directory of your own, or if");
        }
        if ((mode & GROUP_WRITABLE) != 0
                && !new PrivateGroupCheck(Path.of("/etc")).isPrivate(readNumber(path, "gid"), uid)) {
            throw refuseUnnamed(
                    "the group " + attributes.group().getName() + " can write to " + what,
                    "run chmod g-w " + path + ", or if");
        }
    }

    private ConfigException refuseUnnamed(String cause, String cure) {
        return new ConfigException(TextEscaper.escapeLine(
                file + ": not used, because " + cause + ", so another user could have written this configuration; "
                        + cure + " you trust it, add --config " + file.getFileName()));
    }

    private static int readNumber(Path path, String name) throws IOException {
        return (int) Files.getAttribute(path, "unix:" + name, LinkOption.NOFOLLOW_LINKS);
    }

    private static int readMode(Path path) throws IOException {
        return (int) Files.getAttribute(path, "unix:mode");
    }
}
