package dev.quorate.kubernetes.api.fake;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/// A certificate authority, made with `openssl`. What it signs lies in its folder as `NAME.crt` and `NAME.key`.
public record TestAuthority(Path folder) {
    public static final String SERVER_NAME = "kubernetes.default";
    private static final String EC_KEY = "ecparam -genkey -name prime256v1";

    /// Also signs `server`, for 127.0.0.1 and `SERVER_NAME`.
    public static TestAuthority create(Path folder) throws IOException {
        var authority = new TestAuthority(Files.createDirectories(folder));
        authority.run(EC_KEY + " -out ca.key");
        authority.run("req -x509 -key ca.key -subj /CN=kubernetes -out ca.crt");
        authority.sign("server", EC_KEY);
        authority.run(
                "pkcs12 -export -in server.crt -inkey server.key -certfile ca.crt -passout pass:test -out server.p12");
        return authority;
    }

    /// `keyCommand` is the command of openssl that makes the key.
    public void sign(String name, String keyCommand) throws IOException {
        run(keyCommand + " -out " + name + ".key");
        run("req -x509 -CA ca.crt -CAkey ca.key -key %1$s.key -subj /CN=%1$s -out %1$s.crt".formatted(name)
                + " -addext subjectAltName=IP:127.0.0.1,DNS:" + SERVER_NAME);
    }

    public String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    public String readAsBase64(String file) throws IOException {
        return Base64.getEncoder().encodeToString(Files.readAllBytes(folder.resolve(file)));
    }

    /// Shows the certificate `server`, and trusts this authority.
    public SSLContext newContext() throws IOException {
        try {
            var password = "test".toCharArray();
            var store = KeyStore.getInstance(folder.resolve("server.p12").toFile(), password);
            var keys = KeyManagerFactory.getInstance("SunX509");
            keys.init(store, password);
            store.setCertificateEntry(
                    "ca", CertificateChain.parse(read("ca.crt")).orElseThrow().leaf());
            var trust = TrustManagerFactory.getInstance("PKIX");
            trust.init(store);
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(e);
        }
    }

    private void run(String arguments) throws IOException {
        var log = folder.resolve("openssl.log");
        var process = new ProcessBuilder(("openssl " + arguments).split(" ", -1))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        if (Await.exitCode("openssl", process) != 0) {
            throw new IOException(arguments + ": " + Files.readString(log));
        }
    }
}
