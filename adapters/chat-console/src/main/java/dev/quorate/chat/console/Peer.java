package dev.quorate.chat.console;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import jdk.net.ExtendedSocketOptions;

/// Who is at the other end of a socket, as the kernel says: the name of the user that the process runs as. A
/// user without a name is its number.
///
/// - `login`: as whom the person logged in who is this user by `sudo` or `su`; empty where that is the same, or the
///   system does not tell
record Peer(String user, boolean root, Optional<String> login) {
    /// One that logged in as this user, as far as is known.
    Peer(String user, boolean root) {
        this(user, root, Optional.empty());
    }

    /// Where peers come from. Tests put other people behind their own sockets with it.
    interface Source {
        Peer of(SocketChannel channel) throws IOException;
    }

    /// Root is compared as a principal, which on Unix is the number and not the name: an account of a
    /// directory service that is merely called root is not it.
    static Peer byKernel(SocketChannel channel) throws IOException {
        var user = channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user();
        var root = FileSystems.getDefault().getUserPrincipalLookupService().lookupPrincipalByName("root");
        return new Peer(user.getName(), user.equals(root));
    }

    /// Returns this peer with the login behind the process at the other end, if that can be told.
    Peer in(OptionalLong process) {
        return process.isEmpty()
                ? this
                : new Peer(
                        user,
                        root,
                        new FirstLogin(Path.of("/proc")).of(process.getAsLong()).filter(name -> !name.equals(user)));
    }

    /// As people see it: `bob`, or `bob, logged in as alice`.
    String named() {
        return user + login.map(", logged in as "::concat).orElse("");
    }
}
