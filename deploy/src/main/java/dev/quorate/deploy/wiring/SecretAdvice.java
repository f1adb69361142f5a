package dev.quorate.deploy.wiring;

import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.config.KubernetesSettings.TlsSecret;
import dev.quorate.kubernetes.MountedCertificates.Pair;
import dev.quorate.kubernetes.SecretKey;
import dev.quorate.kubernetes.StatefulSetLayout;
import java.util.Optional;
import java.util.function.BinaryOperator;

/// Says which Secrets to name for a StatefulSet, as far as its template tells. Pure.
public final class SecretAdvice {
    private final StatefulSetLayout layout;

    /// Writes a setting and its value as a flag, or as a key of the configuration.
    private final BinaryOperator<String> spelling;

    private SecretAdvice(StatefulSetLayout layout, BinaryOperator<String> spelling) {
        this.layout = layout;
        this.spelling = spelling;
    }

    public static SecretAdvice forFlags(StatefulSetLayout layout) {
        return new SecretAdvice(layout, (key, value) -> "`--" + key + " " + value + "`");
    }

    static SecretAdvice forConfiguration(StatefulSetLayout layout) {
        return new SecretAdvice(layout, (key, value) -> "`kubernetes." + key + ": " + value + "`");
    }

    public String askForTls() {
        var mounted = layout.certificates().secrets();
        return "etcd in " + layout.name() + " uses TLS, and no certificates are named. "
                + (layout.wantsClientCertificate() ? askForClientCertificate() : askForCa())
                + (mounted.isEmpty() ? "" : " Secrets that the pods mount: " + String.join(", ", mounted) + ".")
                + layout.passwordHint()
                        .map(hint -> " For the password, add " + spelling.apply("password-secret", hint.format()) + ".")
                        .orElse("");
    }

    private String askForCa() {
        var mounted = layout.certificates().secrets();
        var secret = layout.certificates()
                .server()
                .map(Pair::secret)
                .orElse(mounted.size() == 1 ? mounted.getFirst() : "SECRET");
        return "Add " + spelling.apply("tls-secret", secret) + "; that Secret needs etcd's CA.";
    }

    /// A client's Secret is seldom mounted, and the bot lists no Secrets, because a list has their values.
    public String askForClientCertificate() {
        var certificates = layout.certificates();
        if (certificates.client().isPresent()) {
            return "Add " + describe(certificates.client().get()) + ".";
        }
        return "Add " + spelling.apply("tls-secret", "SECRET") + " with a client certificate in tls.crt and tls.key."
                + " If that Secret has no ca.crt, also add "
                + spelling.apply(
                        "ca-secret", certificates.ca().map(SecretKey::format).orElse("SECRET"))
                + ". To find it, run `kubectl -n " + layout.name().namespace() + " get secrets`."
                + certificates
                        .server()
                        .map(server -> " If there is none, etcd may accept the server's own certificate: "
                                + describe(server) + ".")
                        .orElse("");
    }

    /// For an etcd that denies access without a login. `commonName` is that of the client certificate.
    public String askForUser(Optional<String> commonName) {
        var password = spelling.apply(
                "password-secret", layout.passwordHint().map(SecretKey::format).orElse("SECRET/KEY"));
        if (commonName.isEmpty()) {
            return "etcd requires a password. Add " + password + ", or --user and --password-file.";
        }
        return "etcd accepts the client certificate, but denies access. Its common name "
                + TextEscaper.sanitizeName(commonName.get())
                + " may be no user of etcd with the role root, as in a server's certificate. Name the certificate of"
                + " such a user with " + spelling.apply("tls-secret", "SECRET") + ". If etcd has passwords, add "
                + password + " instead, or --user and --password-file.";
    }

    private String describe(Pair pair) {
        var ca = layout.certificates().ca().orElse(new SecretKey(pair.secret(), TlsSecret.USUAL_CA_KEY));
        var keys = pair.certificate() + "," + pair.key();
        return ca.secret().equals(pair.secret())
                ? spelling.apply("tls-secret", ca.format() + "," + keys)
                : spelling.apply("tls-secret", pair.secret() + "/" + keys) + " and "
                        + spelling.apply("ca-secret", ca.format());
    }
}
