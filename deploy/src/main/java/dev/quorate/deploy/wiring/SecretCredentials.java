package dev.quorate.deploy.wiring;

import dev.quorate.core.port.Clock;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.core.text.Amounts;
import dev.quorate.deploy.config.KubernetesSettings;
import dev.quorate.deploy.config.KubernetesSettings.TlsSecret;
import dev.quorate.etcd.connection.CredentialsUnavailableException;
import dev.quorate.etcd.connection.EtcdAccess;
import dev.quorate.etcd.connection.PemSource;
import dev.quorate.kubernetes.SecretKey;
import dev.quorate.kubernetes.SecretReader;
import dev.quorate.kubernetes.api.KubernetesException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// etcd's certificates and password from Secrets, in memory only. Once they have been read, they are renewed in the
/// background, so that a slow API server does not use up a member's time to answer. Thread-safe.
final class SecretCredentials implements EtcdAccess.RemoteCredentials {
    private static final Logger LOG = LoggerFactory.getLogger(SecretCredentials.class);
    private static final Duration READ_INTERVAL = Duration.ofSeconds(5);
    private static final Duration FIRST_READ_DEADLINE = Duration.ofSeconds(30);
    private static final List<String> USUAL_KEYS = List.of(TlsSecret.USUAL_CA_KEY, "tls.crt", "tls.key");

    private final KubernetesSettings settings;
    private final SecretReader secrets;
    private final Redactor redaction;
    private final Clock clock;

    private volatile @Nullable Values values;
    private volatile String failure = "Kubernetes has not handed out etcd's credentials yet";
    private @Nullable Thread reading;
    private Duration nextRead = Duration.ZERO;

    /// `pems` has nothing, the CA, or the CA, the certificate and its key.
    private record Values(List<Entry> pems, Optional<Entry> password) {}

    private record Entry(String name, String read) implements PemSource {
        @Override
        public String toString() {
            return name;
        }
    }

    SecretCredentials(KubernetesSettings settings, SecretReader secrets, Redactor redaction, Clock clock) {
        this.settings = settings;
        this.secrets = secrets;
        this.redaction = redaction;
        this.clock = clock;
    }

    Optional<EtcdAccess.Tls> tls() {
        return settings.tls().map(_ -> new EtcdAccess.Tls(new CurrentCa(), this::findClientCertificate));
    }

    Optional<EtcdAccess.Login> login() {
        return settings.login()
                .map(login -> new EtcdAccess.Login(
                        login.username(),
                        () -> current().password().orElseThrow().read()));
    }

    @Override
    public Optional<String> fetch() {
        if (settings.secretNames().isEmpty()) {
            return Optional.empty();
        }
        var thread = startReadIfDue();
        try {
            if (values == null) {
                var _ = thread.join(FIRST_READ_DEADLINE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return values == null ? Optional.of(failure) : Optional.empty();
    }

    private synchronized Thread startReadIfDue() {
        if (reading == null || (!reading.isAlive() && clock.elapsed().compareTo(nextRead) >= 0)) {
            nextRead = clock.elapsed().plus(READ_INTERVAL);
            reading = Thread.ofVirtual().name("secrets").start(this::renew);
        }
        return reading;
    }

    private void renew() {
        try {
            read();
        } catch (KubernetesException e) {
            if (values != null && !failure.equals(e.why())) {
                LOG.warn("{}; I keep using what I read last. {}", e.why(), e.instead());
            }
            failure = e.why();
        }
    }

    /// Takes all values or none, so that a certificate never meets the key of another.
    void read() throws KubernetesException {
        var pems = new ArrayList<Entry>();
        var tls = settings.tls().orElse(null);
        if (tls != null) {
            if (tls.ca().isPresent()) {
                pems.add(readEntry(tls.ca().get()));
            }
            for (var key : chooseKeys(tls)) {
                pems.add(readEntry(new SecretKey(tls.name(), key)));
            }
        }
        var login = settings.login().orElse(null);
        var now = new Values(pems, login == null ? Optional.empty() : Optional.of(readEntry(login.password())));
        if (!now.equals(values)) {
            redaction.addSecrets(pems.stream().skip(2).map(Entry::read).toList());
            redaction.addSecrets(now.password().map(Entry::read).stream().toList());
            values = now;
        }
    }

    private List<String> chooseKeys(TlsSecret tls) throws KubernetesException {
        if (!tls.keys().isEmpty()) {
            return tls.keys();
        }
        if (tls.ca().isPresent()) {
            return USUAL_KEYS.subList(1, USUAL_KEYS.size());
        }
        var present = listKeys(tls.name());
        if (!present.contains("tls.crt")) {
            return USUAL_KEYS.subList(0, 1);
        }
        if (!present.contains(TlsSecret.USUAL_CA_KEY)) {
            throw new KubernetesException(
                    KubernetesException.Kind.NOT_FOUND,
                    "the Secret " + tls.name() + " has no ca.crt (it has " + Amounts.list(present) + ")",
                    "Name the Secret that has etcd's CA with `--ca-secret`, or with `ca-secret` in the configuration.");
        }
        return USUAL_KEYS;
    }

    private Set<String> listKeys(String secret) throws KubernetesException {
        try {
            return secrets.listKeys(secret);
        } catch (KubernetesException e) {
            throw naming(secret, e);
        }
    }

    private Entry readEntry(SecretKey key) throws KubernetesException {
        try {
            var text = new String(secrets.read(key), StandardCharsets.UTF_8).strip();
            return new Entry(key.key() + " in the Secret " + key.secret(), text);
        } catch (KubernetesException e) {
            throw naming(key.secret(), e);
        }
    }

    private static KubernetesException naming(String secret, KubernetesException cause) {
        var why = "I cannot read the Secret " + secret + " from Kubernetes: " + cause.why();
        return new KubernetesException(cause.kind(), why, cause.instead());
    }

    private Values current() {
        return Optional.ofNullable(values).orElseThrow(() -> new CredentialsUnavailableException(failure));
    }

    private Optional<EtcdAccess.ClientCertificate> findClientCertificate() {
        return Optional.of(current().pems())
                .filter(pems -> pems.size() > 1)
                .map(pems -> new EtcdAccess.ClientCertificate(pems.get(1), pems.get(2)));
    }

    private final class CurrentCa implements PemSource {
        @Override
        public String name() {
            return current().pems().getFirst().name();
        }

        @Override
        public String read() {
            return current().pems().getFirst().read();
        }
    }
}
