package dev.quorate.deploy.serve;

import dev.quorate.core.file.PrivateFiles;
import dev.quorate.core.text.Sha256;
import dev.quorate.deploy.config.ConfigurationFile;
import dev.quorate.deploy.config.StoreSettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The socket through which `quorate reload` triggers a reload and learns the outcome, which a signal cannot report.
/// The client sends one byte. The answer is `reloaded`, or one line for each cause of failure. Only the bot's user and
/// root can connect.
public final class ReloadSocket {
    /// How long the bot tries. With the client's margin, that is within the 90 s that systemd gives a reload.
    public static final Duration RELOAD_TIMEOUT = Duration.ofSeconds(65);

    public static final String SUCCESS_REPLY = "reloaded";

    private static final Logger LOG = LoggerFactory.getLogger(ReloadSocket.class);
    private static final Path PACKAGE_RUN_FOLDER = Path.of("/run/quorate");
    private static final Path UNIX_SOCKET_TABLE = Path.of("/proc/net/unix");

    private final Path socket;
    private volatile boolean listening;

    private ReloadSocket(Path socket) {
        this.socket = socket;
    }

    /// Prefers systemd's folder, which is known even if the file has become unreadable or names another store.
    public static ReloadSocket of(Path config, StoreSettings store) {
        return new ReloadSocket(runtimeFolder().orElseGet(store::folder).resolve(socketName(config)));
    }

    /// Returns where the bot that was started with this file listens, or will once it has started. The file is read
    /// last, because a reload must also reach the bot if the file is broken or names another store.
    public static Path find(Path config) {
        var name = socketName(config);
        return runtimeFolder()
                .map(folder -> folder.resolve(name))
                .or(() -> Optional.of(PACKAGE_RUN_FOLDER.resolve(name)).filter(Files::exists))
                .or(() -> findOpenSocket(name))
                .orElseGet(() -> ConfigurationFile.readStore(config).folder().resolve(name));
    }

    /// Whether a bot that was started with this file answers. It ignores a client that sends nothing.
    public static boolean isBotRunning(Path config) {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(find(config)))) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    /// Anybody can open a socket of this name, but only beside the bot's. So a second one makes both unusable.
    private static Optional<Path> findOpenSocket(String name) {
        try {
            var found = new String(Files.readAllBytes(UNIX_SOCKET_TABLE), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.endsWith("/" + name) && line.contains(" /"))
                    .map(line -> Path.of(line.substring(line.indexOf(" /") + 1)))
                    .distinct()
                    .toList();
            return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
        } catch (IOException | InvalidPathException _) {
            return Optional.empty();
        }
    }

    private static Optional<Path> runtimeFolder() {
        return Optional.ofNullable(System.getenv("RUNTIME_DIRECTORY"))
                .filter(folders -> folders.startsWith("/"))
                .map(folders -> Path.of(folders.split(":", 2)[0]));
    }

    /// Bots with different files may share a folder.
    private static String socketName(Path config) {
        var hash = Sha256.of(config.toAbsolutePath().normalize().toString());
        return "reload-" + hash.substring(0, 8) + ".sock";
    }

    /// A bot works without the socket. `quorate reload` then fails, and SIGHUP still works.
    public void listen(Supplier<List<String>> reload) {
        try {
            var channel = open();
            listening = true;
            Thread.ofPlatform().daemon().name("reload").start(() -> acceptClients(channel, reload));
        } catch (IOException e) {
            LOG.warn("`quorate reload` cannot reach this bot at {}: {}. SIGHUP still works.", socket, e.getMessage());
        }
    }

    private ServerSocketChannel open() throws IOException {
        PrivateFiles.createFolder(Objects.requireNonNull(socket.getParent()));
        if (Files.exists(socket)) {
            removeStaleSocket();
        }
        var channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
        try {
            channel.bind(UnixDomainSocketAddress.of(socket));
            Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
            return channel;
        } catch (IOException e) {
            channel.close();
            throw e;
        }
    }

    private void removeStaleSocket() throws IOException {
        try (var _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            throw new IOException("another bot listens there");
        } catch (ConnectException _) {
            Files.delete(socket);
        }
    }

    private static void acceptClients(ServerSocketChannel channel, Supplier<List<String>> reload) {
        while (channel.isOpen()) {
            try {
                var client = channel.accept();
                Thread.ofVirtual().name("reload").start(() -> answerClient(client, reload));
            } catch (IOException e) {
                LOG.warn("`quorate reload` cannot reach this bot any more. SIGHUP still works.", e);
                return;
            }
        }
    }

    /// A client that sends nothing is a second bot, which checks whether this one is alive.
    private static void answerClient(SocketChannel client, Supplier<List<String>> reload) {
        try (client) {
            if (client.read(ByteBuffer.allocate(1)) == 1) {
                var causes = reload.get();
                var answer = causes.isEmpty() ? SUCCESS_REPLY : String.join("\n", causes);
                Channels.newOutputStream(client).write(answer.getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            LOG.debug("nobody waited for the outcome of the reload", e);
        }
    }

    /// The process is ending, which closes the channel.
    public void close() {
        try {
            if (listening) {
                Files.deleteIfExists(socket);
            }
        } catch (IOException e) {
            LOG.debug("{} stays", socket, e);
        }
    }
}
