package dev.quorate.host;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.testing.Await;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.ssh.SshSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.sshd.common.SshConstants;
import org.apache.sshd.common.config.keys.OpenSshCertificate;
import org.apache.sshd.common.config.keys.writer.openssh.OpenSSHKeyPairResourceWriter;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.common.keyprovider.MappedKeyPairProvider;
import org.apache.sshd.server.Environment;
import org.apache.sshd.server.ExitCallback;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.command.Command;
import org.apache.sshd.server.session.ServerSession;

/// A host whose sshd is real, on a port of the loopback, and whose commands answer as a test says.
public final class ScriptedHost implements AutoCloseable {
    public static final Address ADDRESS = new Address("127.0.0.1");

    /// A deadline that is meant to expire, but only after the command has reached a host that is connected already.
    public static final Duration TIME_TO_BEGIN = Duration.ofSeconds(4);

    private static final String KEEPALIVE = "keepalive@openssh.com";

    private final Path directory;
    private final KeyPair userKey = keyPair();
    private final AtomicInteger logins = new AtomicInteger();
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private List<KeyPair> hostKeys = List.of(keyPair());
    private volatile Behavior behavior = shell -> shell.exit(0);
    private volatile Porter porter = _ -> true;
    private SshServer server;
    private int port;

    public ScriptedHost(Path directory) throws IOException {
        this.directory = directory;
        try (var file = Files.newOutputStream(privateKey())) {
            OpenSSHKeyPairResourceWriter.INSTANCE.writePrivateKey(userKey, "test", null, file);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
        Files.setPosixFilePermissions(privateKey(), PosixFilePermissions.fromString("rw-------"));
        start(0);
        pin(hostKeys.getFirst());
    }

    /// What a command does. Runs on a thread of its own.
    public interface Behavior {
        void run(Shell shell) throws IOException;
    }

    /// The host's side of one command.
    public record Shell(
            String line, InputStream in, OutputStream out, OutputStream err, ExitCallback end, ChannelSession channel) {
        public void say(String text) throws IOException {
            out.write(text.getBytes(StandardCharsets.UTF_8));
            out.flush();
        }

        public void complain(String text) throws IOException {
            err.write(text.getBytes(StandardCharsets.UTF_8));
            err.flush();
        }

        public void exit(int status) {
            end.onExit(status);
        }

        /// Waits for the go-ahead, as every action does before it begins.
        private void awaitWord() throws IOException {
            if (line.contains(HostScript.READY.text())) {
                say("\0");
                var next = in.read();
                while (next >= 0 && next != '\n') {
                    next = in.read();
                }
            }
        }

        /// Runs the line in a real shell that finds programs in `path`; `pump` handles the incoming bytes.
        public void runForReal(String path, Pump pump) throws IOException {
            var builder = new ProcessBuilder("sh", "-c", line);
            builder.environment().put("PATH", path);
            var process = builder.start();
            var said = Thread.ofPlatform().daemon().start(() -> copy(process.getInputStream(), out));
            var complained = Thread.ofPlatform().daemon().start(() -> copy(process.getErrorStream(), err));
            try (var stdin = process.getOutputStream()) {
                pump.to(stdin);
            } catch (IOException e) {
                // The script has ended or the connection has; both show in the outcome.
            }
            try {
                var status = process.waitFor();
                said.join();
                complained.join();
                exit(status);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private static void copy(InputStream from, OutputStream to) {
            var bytes = new byte[16 * 1024];
            try {
                for (var n = from.read(bytes); n >= 0; n = from.read(bytes)) {
                    to.write(bytes, 0, n);
                    to.flush();
                }
            } catch (IOException e) {
                // Nobody listens any more.
            }
        }

        /// Waits until the client has read all that the host has sent. It handles packets in order, so its answer to
        /// a keepalive proves that.
        public void awaitClient() throws IOException {
            var session = channel.getSession();
            var keepalive = session.createBuffer(SshConstants.SSH_MSG_GLOBAL_REQUEST);
            keepalive.putString(KEEPALIVE);
            keepalive.putBoolean(true);
            var _ = session.request(KEEPALIVE, keepalive, Await.DEADLINE);
        }

        /// Breaks the connection like a power loss, except that the client is notified.
        public void breakConnection() throws IOException {
            channel.getSession().close(true);
        }
    }

    public interface Pump {
        void to(OutputStream stdin) throws IOException;
    }

    /// Sets what a command does after it gets the go-ahead.
    public void behave(Behavior next) {
        behaveFromTheStart(shell -> {
            shell.awaitWord();
            next.run(shell);
        });
    }

    public void behaveFromTheStart(Behavior next) {
        behavior = next;
    }

    /// Logs `hosts` in ahead, so that a short timeout is not spent on the login. Adds nothing to `lines`.
    public void connect(SshHosts hosts) {
        var before = behavior;
        behavior = shell -> shell.exit(0);
        var _ = hosts.observe(ADDRESS, Optional.empty(), Await.DEADLINE);
        lines.removeLast();
        behavior = before;
    }

    /// Decides whether a client with our key may log in.
    public interface Porter {
        boolean letsIn(ServerSession session);
    }

    public void hire(Porter next) {
        porter = next;
    }

    /// The lines that were handed to the login shell so far.
    public List<String> lines() {
        return lines;
    }

    public int logins() {
        return logins.get();
    }

    public int port() {
        return port;
    }

    public Path privateKey() {
        return directory.resolve("key");
    }

    public Path knownHosts() {
        return directory.resolve("known_hosts");
    }

    public SshSettings settings() {
        return SshHostsFixture.settings("core", privateKey(), knownHosts(), port);
    }

    public void pinAnotherKey() throws IOException {
        pin(keyPair());
    }

    /// Restarts the host with these keys. A client sees the one whose type it asks for first.
    public void has(List<KeyPair> keys) throws IOException {
        hostKeys = List.copyOf(keys);
        restart();
    }

    /// Offers only this key exchange until the next restart.
    public void exchangesKeysWith(String name) {
        server.setKeyExchangeFactories(server.getKeyExchangeFactories().stream()
                .filter(factory -> factory.getName().equals(name))
                .toList());
    }

    /// Also presents this certificate of one of its keys, until the next restart.
    public void presents(OpenSshCertificate certificate) {
        server.setHostKeyCertificateProvider(_ -> List.of(certificate));
    }

    /// Presents only this certificate, valid or not, until the next restart. It is offered under its own type, because
    /// OpenSSH refuses it under the type of its key.
    public void presentsOnly(OpenSshCertificate certificate, KeyPair key) {
        server.setKeyPairProvider(new MappedKeyPairProvider(
                Map.of(certificate.getKeyType(), new KeyPair(certificate, key.getPrivate()))));
    }

    public void restart() throws IOException {
        server.close(true).await();
        start(port);
    }

    @Override
    public void close() throws IOException {
        server.close(true).await();
    }

    private void start(int at) throws IOException {
        server = SshServer.setUpDefaultServer();
        server.setHost("127.0.0.1");
        server.setPort(at);
        server.setKeyPairProvider(KeyPairProvider.wrap(hostKeys));
        // As OpenSSH since 8.8: no signature with SHA-1.
        server.setSignatureFactories(server.getSignatureFactories().stream()
                .filter(signature -> !signature.getName().startsWith("ssh-rsa"))
                .toList());
        server.setPublickeyAuthenticator(
                (_, key, session) -> key.equals(userKey.getPublic()) && porter.letsIn(session));
        server.setCommandFactory((channel, line) -> new Scripted(line));
        server.addSessionListener(new org.apache.sshd.common.session.SessionListener() {
            @Override
            public void sessionEvent(org.apache.sshd.common.session.Session session, Event event) {
                if (event == Event.Authenticated) {
                    logins.incrementAndGet();
                }
            }
        });
        server.start();
        port = server.getPort();
    }

    private void pin(KeyPair key) throws IOException {
        Files.writeString(
                knownHosts(),
                "[127.0.0.1]:" + port + " "
                        + org.apache.sshd.common.config.keys.PublicKeyEntry.toString(key.getPublic()) + "\n");
    }

    private static KeyPair keyPair() {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private final class Scripted implements Command {
        private final String line;
        private InputStream in;
        private OutputStream out;
        private OutputStream err;
        private ExitCallback end;

        Scripted(String line) {
            this.line = line;
        }

        @Override
        public void start(ChannelSession channel, Environment environment) {
            lines.add(line);
            var shell = new Shell(line, in, out, err, end, channel);
            Thread.ofPlatform().daemon().start(() -> {
                try {
                    behavior.run(shell);
                } catch (IOException e) {
                    // The client is gone, which many tests want.
                }
            });
        }

        @Override
        public void destroy(ChannelSession channel) {}

        @Override
        public void setInputStream(InputStream stream) {
            in = stream;
        }

        @Override
        public void setOutputStream(OutputStream stream) {
            out = stream;
        }

        @Override
        public void setErrorStream(OutputStream stream) {
            err = stream;
        }

        @Override
        public void setExitCallback(ExitCallback callback) {
            end = callback;
        }
    }
}
