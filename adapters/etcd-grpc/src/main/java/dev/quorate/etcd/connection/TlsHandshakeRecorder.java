package dev.quorate.etcd.connection;

import dev.quorate.core.cluster.certificates.CertificateChain;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/// Records what a server presents and asks for in one handshake, on one thread. The handshake goes on only with a
/// server that our authority has signed.
final class TlsHandshakeRecorder implements X509TrustManager, X509KeyManager {
    private static final String ALIAS = "bot";
    private static final int MAX_AUTHORITIES = 200;

    private final BotCertificateFiles botFiles;
    private Optional<CertificateChain> serverChain = Optional.empty();
    private List<String> authorities = List.of();
    private boolean clientCertAsked;

    TlsHandshakeRecorder(BotCertificateFiles botFiles) {
        this.botFiles = botFiles;
    }

    /// A new context resumes no session, in which the server would show nothing.
    SSLContext newContext() throws GeneralSecurityException {
        var context = SSLContext.getInstance("TLS");
        context.init(new KeyManager[] {this}, new TrustManager[] {this}, null);
        return context;
    }

    Optional<CertificateChain> serverChain() {
        return serverChain;
    }

    List<String> authorities() {
        return authorities;
    }

    boolean wasClientCertAsked() {
        return clientCertAsked;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        var theirs = new CertificateChain(List.of(chain));
        serverChain = Optional.of(theirs);
        if (botFiles.authority().filter(theirs::isSignedBy).isEmpty()) {
            throw new CertificateException("not signed by the configured authority");
        }
    }

    @Override
    public @Nullable String chooseClientAlias(String[] keyTypes, Principal @Nullable [] issuers, Socket socket) {
        clientCertAsked = true;
        if (issuers != null) {
            authorities = Arrays.stream(issuers)
                    .limit(MAX_AUTHORITIES)
                    .map(Principal::getName)
                    .toList();
        }
        var fitting = botFiles.key().filter(key -> List.of(keyTypes).contains(key.getAlgorithm()));
        return fitting.isPresent() ? ALIAS : null;
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return botFiles.certificate().orElseThrow().all().toArray(X509Certificate[]::new);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return botFiles.key().orElseThrow();
    }

    @Override
    public String[] getClientAliases(String keyType, Principal[] issuers) {
        return new String[] {ALIAS};
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        throw new CertificateException("the bot is no server");
    }

    @Override
    public String[] getServerAliases(String keyType, Principal[] issuers) {
        return new String[0];
    }

    @Override
    public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
        return null;
    }
}
