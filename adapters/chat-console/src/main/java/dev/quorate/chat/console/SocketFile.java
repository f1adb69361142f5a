package dev.quorate.chat.console;

import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The socket in the file system. Its directory decides who may connect: the socket takes the directory's group and is
/// open only to owner and group, because any client can read the room. The kernel, not this class, identifies the
/// client.
final class SocketFile {
    /// sockaddr_un holds 108 bytes with the closing zero.
    private static final int MAX_PATH_BYTES = 107;

    /// The type of a file among the bits of its mode, and that of a socket (stat(2)).
    private static final int FILE_TYPE_MASK = 0170000;

    private static final int TYPE_SOCKET = 0140000;
    private static final Logger LOG = LoggerFactory.getLogger(SocketFile.class);

    private SocketFile() {}

    /// Listens at the path. Replaces a dead bot's socket, but never a live bot's or a file that is not a socket.
    static ServerSocketChannel listen(Path socket) throws ListenException {
        return listen(socket, false);
    }

    /// Listens at a socket that every user can open. Its directory must be the bot's own, or else another user could
    /// put a socket of theirs in its place.
    static ServerSocketChannel listenForAll(Path socket) throws ListenException {
        return listen(socket, true);
    }

    private static ServerSocketChannel listen(Path socket, boolean isForAll) throws ListenException {
        if (socket.toString().getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
            throw new ListenException("The path " + socket + " is too long for a socket; " + MAX_PATH_BYTES
                    + " bytes is the most, so choose a shorter one.");
        }
        try {
            makeDirectory(socket, isForAll ? "rwx--x--x" : "rwxr-x---");
            if (isForAll && !isOwnDirectory(directoryOf(socket))) {
                throw new ListenException(
                        directoryOf(socket) + " is not a directory that only I can write to; name another path.");
            }
            removeStaleSocket(socket);
            return bind(socket, isForAll);
        } catch (IOException e) {
            var advice = "see that its directory exists and that I may write there.";
            throw new ListenException("I cannot open a socket at " + socket + "; " + advice, e);
        }
    }

    /// Creates the directory, then sets its mode, because a umask may prevent that at creation.
    private static void makeDirectory(Path socket, String mode) throws IOException {
        var directory = directoryOf(socket);
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory);
            Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString(mode));
        }
    }

    private static boolean isOwnDirectory(Path directory) throws IOException {
        var found = Files.readAttributes(directory, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return found.isDirectory()
                && found.owner().equals(Files.getOwner(Path.of("/proc/self")))
                && !found.permissions().contains(PosixFilePermission.GROUP_WRITE)
                && !found.permissions().contains(PosixFilePermission.OTHERS_WRITE);
    }

    private static void removeStaleSocket(Path socket) throws IOException, ListenException {
        if (!Files.exists(socket, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        if (!isSocket(socket)) {
            throw new ListenException(socket + " exists and is not a socket; move it away or name another path.");
        }
        if (isListening(socket)) {
            throw new ListenException("Another bot listens at " + socket + "; stop it first, or name another path.");
        }
        Files.delete(socket);
    }

    private static boolean isSocket(Path socket) throws IOException {
        var mode = (int) Files.getAttribute(socket, "unix:mode", LinkOption.NOFOLLOW_LINKS);
        return (mode & FILE_TYPE_MASK) == TYPE_SOCKET;
    }

    /// Checks whether a bot listens. Only a refused connection proves that none does; a permission error does not.
    private static boolean isListening(Path socket) throws IOException {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return true;
        } catch (ConnectException e) {
            return false;
        }
    }

    private static ServerSocketChannel bind(Path socket, boolean isForAll) throws IOException {
        var channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.bind(UnixDomainSocketAddress.of(socket));
            if (isForAll) {
                Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw-rw-"));
            } else {
                restrictAccess(socket);
            }
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private static void restrictAccess(Path socket) throws IOException {
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
        adoptDirectoryGroup(socket);
        Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-rw----"));
    }

    /// Gives the socket the directory's group. If we are not in that group, the socket keeps ours, which is stricter.
    private static void adoptDirectoryGroup(Path socket) throws IOException {
        var group = Files.readAttributes(directoryOf(socket), PosixFileAttributes.class)
                .group();
        var attributes = Files.getFileAttributeView(socket, PosixFileAttributeView.class);
        try {
            // The packaged service may not call chown at all, not even to change nothing.
            if (!attributes.readAttributes().group().equals(group)) {
                attributes.setGroup(group);
            }
        } catch (FileSystemException e) {
            LOG.info("{} keeps the bot's own group, because the bot may not change it to {}", socket, group.getName());
        }
    }

    private static Path directoryOf(Path socket) {
        return Objects.requireNonNull(socket.toAbsolutePath().getParent(), "a socket is in a directory");
    }
}
