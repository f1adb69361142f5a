package dev.quorate.deploy.config;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.port.Inventory;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.host.ssh.SshTunnel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// One cluster: what the core may know about it, and its adapters' credentials.
///
/// - `tls`: present if the endpoints are https, unless `kubernetes` names a Secret instead
/// - `auth`: present if etcd's own authentication is on
/// - `ssh`: for every host without its own entry in `hosts`; empty if only etcd's API is used
/// - `kubernetes`: present for a StatefulSet. Only then may the inventory lack endpoints, until the wiring adds them
public record ClusterSettings(
        Inventory inventory,
        Optional<Tls> tls,
        Optional<EtcdLogin> auth,
        Optional<Ssh> ssh,
        Map<Address, Ssh> hosts,
        Optional<SnapshotSettings> snapshots,
        Optional<KubernetesSettings> kubernetes) {

    public ClusterSettings {
        hosts = Map.copyOf(hosts);
    }

    public ClusterSettings withEndpoints(List<Url> endpoints) {
        var completed = new Inventory(
                inventory.name(),
                endpoints,
                inventory.moreHosts(),
                inventory.rooms(),
                inventory.id(),
                inventory.manager(),
                inventory.renewalCommand(),
                inventory.isStatefulSet());
        return new ClusterSettings(completed, tls, auth, ssh, hosts, snapshots, kubernetes);
    }

    /// `client` is our own certificate, if etcd requires one.
    public record Tls(Path ca, Optional<ClientCertificate> client) {}

    public record ClientCertificate(Path cert, SecretFile key) {}

    public record EtcdLogin(String username, SecretFile password) {}

    /// - `address`: where sshd listens, if not at the host's own address
    /// - `jumps`: the jump hosts, from the bot outward
    /// - `tunnel`: present if etcd's API goes through SSH too
    public record Ssh(
            String user,
            SshKeys keys,
            Path knownHosts,
            int port,
            Optional<Address> address,
            List<JumpHost> jumps,
            Optional<SshTunnel.ExitPoint> tunnel) {
        public Ssh {
            jumps = List.copyOf(jumps);
        }
    }

    public record JumpHost(Address address, int port, String user, SshKeys keys, Path knownHosts) {}

    /// Has a key, an agent's socket, or both.
    public record SshKeys(Optional<SecretFile> key, Optional<SecretFile> passphrase, Optional<Path> agent) {}

    /// The keys of all logins, on hosts and on jump hosts.
    public List<SshKeys> sshKeys() {
        return Stream.concat(ssh.stream(), hosts.values().stream())
                .flatMap(login -> Stream.concat(
                        Stream.of(login.keys()), login.jumps().stream().map(JumpHost::keys)))
                .distinct()
                .toList();
    }
}
