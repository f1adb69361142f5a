package dev.quorate.kubernetes.api;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.network.Network;
import dev.quorate.core.text.TextEscaper;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/// Checks the API server's certificate as the kubeconfig says. An HTTP client alone could neither check it for
/// another name than the URL's, nor skip the check. `authorities` is empty for `insecure-skip-tls-verify`.
final class ApiServerTrust extends X509ExtendedTrustManager {
    private final Optional<X509TrustManager> authorities;
    private final String name;

    ApiServerTrust(KubeconfigEntry cluster, String name, Map<String, String> environment) throws KubernetesException {
        this.name = name;
        var pem = cluster.readPem("certificate-authority");
        var isInsecure = cluster.fields().path("insecure-skip-tls-verify").asBoolean();
        if (isInsecure && pem.isPresent()) {
            throw cluster.refuse("it has both certificate-authority and insecure-skip-tls-verify");
        }
        authorities = isInsecure
                ? Optional.empty()
                : Optional.of(pem.isPresent() ? trustOnly(pem.get(), cluster) : Network.readMachineTrust(environment));
    }

    private static X509TrustManager trustOnly(String pem, KubeconfigEntry cluster) throws KubernetesException {
        try {
            var store = KeyStore.getInstance("JKS");
            store.load(null, null);
            for (var authority : CertificateChain.parse(pem)
                    .orElseThrow(CertificateException::new)
                    .all()) {
                store.setCertificateEntry("authority-" + store.size(), authority);
            }
            var factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(store);
            return (X509TrustManager) factory.getTrustManagers()[0];
        } catch (GeneralSecurityException | IOException _) {
            throw cluster.refuse("its certificate-authority is not a certificate in PEM");
        }
    }

    /// The message of a refusal continues "its certificate".
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        if (authorities.isEmpty()) {
            return;
        }
        var shown = new CertificateChain(List.of(chain));
        try {
            authorities.get().checkServerTrusted(chain, kind);
        } catch (CertificateException e) {
            throw new CertificateException(
                    "is from an unknown authority, or has expired (signed by "
                            + TextEscaper.sanitizeName(shown.issuer()) + ", valid until " + shown.until() + ")",
                    e);
        }
        if (!shown.isFor(name)) {
            throw new CertificateException("is not for the name " + name);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        checkServerTrusted(chain, kind);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        checkServerTrusted(chain, kind);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        throw new CertificateException("only servers are checked");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        checkClientTrusted(chain, kind);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, kind);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
