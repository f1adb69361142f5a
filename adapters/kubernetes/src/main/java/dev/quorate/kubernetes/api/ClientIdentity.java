package dev.quorate.kubernetes.api;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.network.PrivateKeys;
import dev.quorate.kubernetes.api.KubernetesException.Kind;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;

/// What proves who we are: a token, a certificate with its key as PEM, both or neither. What is missing is empty.
record ClientIdentity(String token, String certificate, String key) {
    static final ClientIdentity NONE = new ClientIdentity("", "", "");

    KeyManager[] newKeyManagers() throws KubernetesException {
        if (certificate.isEmpty() && key.isEmpty()) {
            return new KeyManager[0];
        }
        try {
            var chain = CertificateChain.parse(certificate).orElseThrow(CertificateException::new);
            var store = KeyStore.getInstance("JKS");
            store.load(null, null);
            var privateKey = PrivateKeys.parse(key, chain.leaf().getPublicKey());
            store.setKeyEntry("client", privateKey, new char[0], chain.all().toArray(X509Certificate[]::new));
            var factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, new char[0]);
            return factory.getKeyManagers();
        } catch (GeneralSecurityException | IOException | IllegalArgumentException _) {
            throw new KubernetesException(
                    Kind.UNAUTHORIZED,
                    "I cannot read my client certificate for Kubernetes, or its key",
                    "Give the kubeconfig's user both as PEM, and the key without a passphrase.");
        }
    }

    @Override
    public String toString() {
        return "credentials for Kubernetes";
    }
}
