package dev.quorate.chat.console;

import dev.quorate.core.approval.SudoLogins;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import jdk.net.ExtendedSocketOptions;

/// The user at the other end of a socket, as the kernel reports it: the name that the process runs as, or the user ID
/// if there is no name.
///
/// - `login`: the original login before `sudo` or `su`; empty if it is the same user or unknown
public record SocketPeer(String user, boolean root, Optional<String> login) {

    /// Identifies the peer of a socket. Tests use it to connect as other users.
    public interface Source {
        SocketPeer of(SocketChannel channel) throws IOException;
    }

    /// Asks the kernel for the peer. Root is compared as a principal, which on Unix means by user ID. So a directory
    /// service account that is merely named root does not count.
    public static SocketPeer fromKernel(SocketChannel channel) throws IOException {
        var user = channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user();
        var root = FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName("root");
        return new SocketPeer(user.getName(), user.equals(root), Optional.empty());
    }

    /// Returns this peer with the original login of the process at the other end, if that is known.
    SocketPeer withLoginOf(OptionalLong process) {
        if (process.isEmpty()) {
            return this;
        }
        var original = new OriginalLoginFinder(Path.of("/proc")).find(process.getAsLong());
        return new SocketPeer(user, root, original.filter(name -> !name.equals(user)));
    }

    /// Returns the display name: `bob`, or `bob, logged in as alice`.
    String displayName() {
        return user + login.map(SudoLogins.LOGIN_SEPARATOR::concat).orElse("");
    }
}
