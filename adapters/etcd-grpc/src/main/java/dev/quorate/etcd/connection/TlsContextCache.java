package dev.quorate.etcd.connection;

import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.io.Serial;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The TLS context with our CA and client certificate. It is reused, so that sessions resume, until a file changes.
public final class TlsContextCache {
    private final Optional<EtcdAccess.Tls> tls;
    private @Nullable CachedContext cached;

    public TlsContextCache(Optional<EtcdAccess.Tls> tls) {
        this.tls = tls;
    }

    /// Our own certificate files cannot be used. The message is a clause for people.
    public static final class UnusableFilesException extends RuntimeException {
        @Serial
        private static final long serialVersionUID = 1;

        UnusableFilesException(String clause, Throwable cause) {
            super(clause, cause);
        }

        String reason() {
            return String.valueOf(getMessage());
        }
    }

    private record CachedContext(List<FileTime> stamps, SslContext context) {}

    public synchronized SslContext context() {
        var stamps = listFiles().stream().map(TlsContextCache::modifiedTime).toList();
        var last = cached;
        if (last != null && last.stamps().equals(stamps)) {
            return last.context();
        }
        var context = load();
        cached = new CachedContext(stamps, context);
        return context;
    }

    private List<Path> listFiles() {
        var files = new ArrayList<Path>();
        tls.ifPresent(paths -> {
            files.add(paths.ca());
            paths.client().ifPresent(client -> files.addAll(List.of(client.certificate(), client.key())));
        });
        return files;
    }

    private static FileTime modifiedTime(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            throw new UnusableFilesException("I cannot read " + file, e);
        }
    }

    private SslContext load() {
        try {
            // The store exists only in memory. The default type would spend 50 ms on a password for each cluster.
            var builder = SslContextBuilder.forClient().keyStoreType("JKS");
            tls.ifPresent(paths -> builder.trustManager(paths.ca().toFile()));
            var client = tls.flatMap(EtcdAccess.Tls::client);
            if (client.isPresent()) {
                try (var certificate = Files.newInputStream(client.get().certificate())) {
                    builder.keyManager(certificate, PrivateKeyFile.readAsPkcs8(client.get()));
                }
            }
            return GrpcSslContexts.configure(builder, SslProvider.JDK).build();
        } catch (IOException | CertificateException | IllegalArgumentException e) {
            var names =
                    String.join(", ", listFiles().stream().map(Path::toString).toList());
            throw new UnusableFilesException("I cannot read " + names + " as PEM certificates and a key", e);
        }
    }
}
