package dev.quorate.chat.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds the process at the other end of a socket. Java exposes the peer's user, but neither its process ID nor the
/// socket's file descriptor. The kernel lists the sockets accepted at a path, so accepting one at a time identifies
/// the new one.
final class PeerProcessFinder {
    private static final Logger LOG = LoggerFactory.getLogger(PeerProcessFinder.class);
    private static final Path OWN_DESCRIPTORS = Path.of("/proc/self/fd");
    private static final Path UNIX_SOCKETS = Path.of("/proc/net/unix");

    /// Values of the columns Flags and Inode.
    private static final String LISTENING_FLAGS = "00010000";

    private static final String UNACCEPTED_INODE = "0";

    private final Path socket;
    private Set<String> knownInodes = Set.of();

    PeerProcessFinder(Path socket) {
        this.socket = socket;
    }

    /// Returns the process of the connection that was accepted last; empty if it is unknown.
    synchronized OptionalLong findLastAccepted() {
        try {
            var now = readInodes();
            var before = knownInodes;
            knownInodes = now;
            var added = now.stream().filter(inode -> !before.contains(inode)).toList();
            var file =
                    added.size() == 1 ? findDescriptor("socket:[" + added.getFirst() + "]") : Optional.<Integer>empty();
            return file.isPresent() ? SystemCalls.peerPid(file.get()) : OptionalLong.empty();
        } catch (IOException | RuntimeException e) {
            LOG.debug("nobody knows which process is at the other end", e);
            return OptionalLong.empty();
        }
    }

    /// Returns the inodes of the accepted ends at our path.
    private Set<String> readInodes() throws IOException {
        var inodes = new HashSet<String>();
        for (var line : Files.readAllLines(UNIX_SOCKETS)) {
            var columns = line.strip().split(" +", 8);
            if (columns.length == 8
                    && columns[7].equals(socket.toString())
                    && !columns[3].equals(LISTENING_FLAGS)
                    && !columns[6].equals(UNACCEPTED_INODE)) {
                inodes.add(columns[6]);
            }
        }
        return inodes;
    }

    private static Optional<Integer> findDescriptor(String target) throws IOException {
        try (var files = Files.newDirectoryStream(OWN_DESCRIPTORS)) {
            for (var file : files) {
                if (Files.isSymbolicLink(file) && isLinkTo(file, target)) {
                    return Optional.of(Integer.valueOf(file.getFileName().toString()));
                }
            }
        }
        return Optional.empty();
    }

    /// Checks the link's target. Other files may be closed while we list them.
    private static boolean isLinkTo(Path file, String target) {
        try {
            return Files.readSymbolicLink(file).toString().equals(target);
        } catch (IOException _) {
            return false;
        }
    }
}
