package dev.quorate.snapshot;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// A proxy that wants a login, ends TLS with a certificate of its own, and passes each tunnel on to one port of
/// loopback.
final class TlsProxy implements AutoCloseable {
    static final URI URL = URI.create("https://s3.test");
    static final String LOGIN = "bot:password";

    private static final String STORE_PASSWORD = "password";

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
    private final SSLContext tls = SSLContext.getInstance("TLS");
    private final Path certificate;
    private final int port;

    TlsProxy(Path folder, int port) throws IOException, GeneralSecurityException {
        this.port = port;
        var file = folder.resolve("proxy.p12");
        Fixtures.run(
                System.getProperty("java.home") + "/bin/keytool",
                "-genkeypair",
                "-keyalg",
                "EC",
                "-alias",
                "proxy",
                "-dname",
                "CN=proxy",
                "-ext",
                "san=dns:" + URL.getHost(),
                "-keystore",
                file.toString(),
                "-storepass",
                STORE_PASSWORD);
        var store = KeyStore.getInstance(file.toFile(), STORE_PASSWORD.toCharArray());
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, STORE_PASSWORD.toCharArray());
        tls.init(keys.getKeyManagers(), null, null);
        certificate = Files.writeString(folder.resolve("proxy.pem"), toPem(store.getCertificate("proxy")));
        Thread.ofVirtual().start(this::accept);
    }

    private static String toPem(Certificate certificate) throws GeneralSecurityException {
        return "-----BEGIN CERTIFICATE-----\n" + Base64.getMimeEncoder().encodeToString(certificate.getEncoded())
                + "\n-----END CERTIFICATE-----\n";
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    Path certificate() {
        return certificate;
    }

    private void accept() {
        try {
            while (!listener.isClosed()) {
                var client = listener.accept();
                Thread.ofVirtual().start(() -> serve(client));
            }
        } catch (IOException _) {
            // The proxy is closed.
        }
    }

    private void serve(Socket client) {
        try (client) {
            var lines =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8)).lines();
            var login = "Proxy-Authorization: Basic "
                    + Base64.getEncoder().encodeToString(LOGIN.getBytes(StandardCharsets.UTF_8));
            if (!lines.takeWhile(line -> !line.isEmpty()).toList().contains(login)) {
                return;
            }
            client.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(StandardCharsets.UTF_8));
            try (var inner = tls.getSocketFactory().createSocket(client, null, true);
                    var server = new Socket(listener.getInetAddress(), port)) {
                Thread.ofVirtual().start(() -> copy(server, inner));
                copy(inner, server);
            }
        } catch (IOException _) {
            // One side has hung up.
        }
    }

    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException _) {
            // One side has hung up.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
