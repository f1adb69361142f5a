package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.network.PrivateKeys;
import dev.quorate.core.network.WholeFile;
import dev.quorate.core.text.Sha256;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.io.Serial;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The TLS context with our CA and client certificate. It is reused, so that sessions resume, until one changes.
public final class TlsContextCache {
    private final Optional<EtcdAccess.Tls> tls;
    private @Nullable CachedContext cached;

    public TlsContextCache(Optional<EtcdAccess.Tls> tls) {
        this.tls = tls;
    }

    /// Our own certificate files cannot be used. The message is a clause for people.
    public static sealed class UnusableFilesException extends RuntimeException permits CredentialsUnavailableException {
        @Serial
        private static final long serialVersionUID = 1;

        UnusableFilesException(String clause, Throwable cause) {
            super(clause, cause);
        }

        String reason() {
            return String.valueOf(getMessage());
        }
    }

    private record CachedContext(List<String> digests, SslContext context) {}

    public synchronized SslContext context() {
        var client = tls.flatMap(EtcdAccess.Tls::client);
        var sources = new ArrayList<PemSource>();
        tls.ifPresent(own -> sources.add(own.ca()));
        client.ifPresent(own -> sources.addAll(List.of(own.certificate(), own.key())));
        var digests = sources.stream().map(TlsContextCache::readDigest).toList();
        var last = cached;
        if (last != null && last.digests().equals(digests)) {
            return last.context();
        }
        try {
            var context = load(client);
            cached = new CachedContext(digests, context);
            return context;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            var names = String.join(", ", sources.stream().map(PemSource::name).toList());
            throw new UnusableFilesException("I cannot read " + names + " as PEM certificates and a key", e);
        }
    }

    private static String readDigest(PemSource source) {
        try {
            return Sha256.of(source.read());
        } catch (WholeFile.TooLargeException e) {
            throw new UnusableFilesException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new UnusableFilesException("I cannot read " + source.name(), e);
        }
    }

    private SslContext load(Optional<EtcdAccess.ClientCertificate> client)
            throws IOException, GeneralSecurityException {
        // The store exists only in memory. The default type would spend 50 ms on a password for each cluster.
        var builder = SslContextBuilder.forClient().keyStoreType("JKS");
        if (tls.isPresent()) {
            builder.trustManager(tls.get().ca().open());
        }
        if (client.isPresent()) {
            var chain =
                    CertificateChain.parse(client.get().certificate().read()).orElseThrow(CertificateException::new);
            var key = PrivateKeys.parse(client.get().key().read(), chain.leaf().getPublicKey());
            builder.keyManager(key, chain.all());
        }
        return GrpcSslContexts.configure(builder, SslProvider.JDK).build();
    }
}
