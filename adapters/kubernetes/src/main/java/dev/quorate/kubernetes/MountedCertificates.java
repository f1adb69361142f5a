package dev.quorate.kubernetes;

import dev.quorate.core.cluster.pods.PodTemplate;
import java.util.List;
import java.util.Optional;

/// The Secrets that etcd's container mounts, and what its settings use them for. No Secret is read for this.
///
/// - `ca`: the CA that etcd trusts for its clients
/// - `server`: what etcd shows to its clients
/// - `client`: what etcdctl in the container shows to etcd, unless that is the server's certificate
public record MountedCertificates(
        List<String> secrets, Optional<SecretKey> ca, Optional<Pair> server, Optional<Pair> client) {

    public MountedCertificates {
        secrets = List.copyOf(secrets);
    }

    /// The keys under which one Secret has a certificate and its private key.
    public record Pair(String secret, String certificate, String key) {}

    static MountedCertificates of(EtcdContainer container, PodTemplate template) {
        var mounts = new ContainerMounts(container);
        var server = findPair(mounts, template.setting("ETCD_CERT_FILE"), template.setting("ETCD_KEY_FILE"));
        var client = findPair(
                mounts,
                Optional.ofNullable(template.environment().get("ETCDCTL_CERT")),
                Optional.ofNullable(template.environment().get("ETCDCTL_KEY")));
        return new MountedCertificates(
                mounts.listSecrets(),
                template.setting("ETCD_TRUSTED_CA_FILE").flatMap(mounts::findSecretFile),
                server,
                client.equals(server) ? Optional.empty() : client);
    }

    private static Optional<Pair> findPair(ContainerMounts mounts, Optional<String> certificate, Optional<String> key) {
        return certificate
                .flatMap(mounts::findSecretFile)
                .flatMap(found -> key.flatMap(mounts::findSecretFile)
                        .filter(other -> other.secret().equals(found.secret()))
                        .map(other -> new Pair(found.secret(), found.key(), other.key())));
    }
}
