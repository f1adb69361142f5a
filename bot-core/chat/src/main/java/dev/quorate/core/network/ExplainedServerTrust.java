package dev.quorate.core.network;

import java.net.Socket;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/// Leaves every decision to Java, and puts a refusal into plain words in place of "PKIX path building failed".
final class ExplainedServerTrust extends X509ExtendedTrustManager {
    private static final int LONGEST_NAME = 200;

    private final X509ExtendedTrustManager delegate;

    ExplainedServerTrust(X509ExtendedTrustManager delegate) {
        this.delegate = delegate;
    }

    /// A refused certificate, and what to do about it.
    static final class CertificateRefused extends CertificateException {
        private static final long serialVersionUID = 1;

        final String advice;

        CertificateRefused(String why, String advice, CertificateException cause) {
            super(why, cause);
            this.advice = advice;
        }
    }

    private interface TrustCheck {
        void run() throws CertificateException;
    }

    private static void explainIfRefused(X509Certificate[] chain, TrustCheck trustCheck) throws CertificateException {
        try {
            trustCheck.run();
        } catch (CertificateException refusal) {
            throw explainRefusal(chain, refusal);
        }
    }

    private static CertificateRefused explainRefusal(X509Certificate[] chain, CertificateException refusal) {
        for (Throwable cause = refusal; cause != null; cause = cause.getCause()) {
            var reason = cause instanceof CertPathValidatorException invalid ? invalid.getReason() : null;
            if (reason == CertPathValidatorException.BasicReason.EXPIRED
                    || reason == CertPathValidatorException.BasicReason.NOT_YET_VALID) {
                var which = chain[Math.clamp(((CertPathValidatorException) cause).getIndex(), 0, chain.length - 1)];
                var from = which.getNotBefore().toInstant();
                var to = which.getNotAfter().toInstant();
                var why = "its certificate is valid only from " + from + " to " + to;
                return new CertificateRefused(why, "renew the certificate, or correct this machine's clock", refusal);
            }
            if (cause instanceof CertPathBuilderException) {
                var issuer = chain[chain.length - 1].getIssuerX500Principal().getName();
                return new CertificateRefused(
                        "its certificate is signed by \"" + sanitize(issuer)
                                + "\", an authority that this machine does not trust",
                        "if that is your company's authority, get its certificate from your administrators and name it"
                                + " as ca-file",
                        refusal);
            }
        }
        return new CertificateRefused(
                "its certificate is refused: " + sanitize(String.valueOf(refusal.getMessage())),
                "use a name that the certificate has, or have the certificate corrected",
                refusal);
    }

    /// Truncates and cleans a text that the server controls.
    private static String sanitize(String text) {
        return text.substring(0, Math.min(text.length(), LONGEST_NAME)).replaceAll("\\p{C}", "?");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        explainIfRefused(chain, () -> delegate.checkServerTrusted(chain, kind));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        explainIfRefused(chain, () -> delegate.checkServerTrusted(chain, kind, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        explainIfRefused(chain, () -> delegate.checkServerTrusted(chain, kind, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
        delegate.checkClientTrusted(chain, kind);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket) throws CertificateException {
        delegate.checkClientTrusted(chain, kind, socket);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine) throws CertificateException {
        delegate.checkClientTrusted(chain, kind, engine);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return delegate.getAcceptedIssuers();
    }
}
