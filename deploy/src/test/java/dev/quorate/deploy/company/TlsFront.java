package dev.quorate.deploy.company;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Puts TLS before servers on loopback, with a certificate for `localhost` and `chat.corp.test` from a private
/// authority.
final class TlsFront implements AutoCloseable {
    final Path authority;
    /// The addresses that connections came from.
    final Set<String> callers = ConcurrentHashMap.newKeySet();

    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final List<ServerSocket> listening = new CopyOnWriteArrayList<>();

    TlsFront(Path folder) throws IOException, GeneralSecurityException, InterruptedException {
        var openssl = new ProcessBuilder("sh", "-ec", """
            new() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 "$@"; }
            new -subj '/CN=Example Corp Root' -keyout company.key -out company.pem
            new -subj /CN=chat -CA company.pem -CAkey company.key -keyout chat.key -out chat.pem \\
              -addext basicConstraints=CA:FALSE -addext subjectAltName=DNS:localhost,DNS:chat.corp.test
            openssl pkcs12 -export -in chat.pem -inkey chat.key -passout pass:chat -out chat.p12
            """)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        var said = String.join("\n", openssl.inputReader().readAllLines());
        if (openssl.waitFor() != 0) {
            throw new IOException(said);
        }
        authority = folder.resolve("company.pem");
        var password = "chat".toCharArray();
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(KeyStore.getInstance(folder.resolve("chat.p12").toFile(), password), password);
        tls.init(keys.getKeyManagers(), null, null);
    }

    /// Returns the `https` or `wss` URL that leads to this `http` or `ws` one.
    String before(String plain) {
        var url = URI.create(plain);
        try {
            var server = tls.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress());
            listening.add(server);
            Thread.ofVirtual().start(() -> accept(server, url.getPort()));
            return plain.replace("://" + url.getAuthority(), "s://localhost:" + server.getLocalPort());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void accept(ServerSocket server, int port) {
        try {
            while (true) {
                var outer = server.accept();
                callers.add(outer.getInetAddress().getHostAddress());
                var inner = new Socket(InetAddress.getLoopbackAddress(), port);
                Thread.ofVirtual().start(() -> pass(outer, inner));
                Thread.ofVirtual().start(() -> pass(inner, outer));
            }
        } catch (IOException _) {
            // It is closed.
        }
    }

    private static void pass(Socket from, Socket to) {
        try (from;
                to) {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side hung up, and now both are closed.
        }
    }

    @Override
    public void close() throws IOException {
        for (var server : listening) {
            server.close();
        }
    }
}
