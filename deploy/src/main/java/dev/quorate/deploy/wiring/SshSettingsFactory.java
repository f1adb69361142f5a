package dev.quorate.deploy.wiring;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.deploy.config.ClusterSettings;
import dev.quorate.deploy.config.ClusterSettings.Ssh;
import dev.quorate.deploy.yaml.SecretFile;
import dev.quorate.host.ssh.SshSettings;
import java.util.HashMap;
import java.util.Optional;

/// Turns a cluster's `ssh` and `hosts` into the settings of the adapter.
final class SshSettingsFactory {
    private SshSettingsFactory() {}

    static SshSettings of(ClusterSettings cluster, Ssh usual) {
        var clientPorts = new HashMap<Address, Integer>();
        var inventory = cluster.inventory();
        inventory
                .moreHosts()
                .forEach(host -> inventory.endpointAt(host).ifPresent(url -> clientPorts.put(host, url.port())));
        inventory.endpoints().forEach(url -> clientPorts.put(url.address(), url.port()));
        return new SshSettings(host -> toLogin(host, cluster.hosts().getOrDefault(host, usual)), clientPorts);
    }

    private static SshSettings.Login toLogin(Address host, Ssh ssh) {
        var before = Optional.<SshSettings.Login>empty();
        for (var jump : ssh.jumps()) {
            before = Optional.of(new SshSettings.Login(
                    jump.address(), jump.port(), jump.user(), toKeys(jump.keys()), jump.knownHosts(), before));
        }
        return new SshSettings.Login(
                ssh.address().orElse(host), ssh.port(), ssh.user(), toKeys(ssh.keys()), ssh.knownHosts(), before);
    }

    private static SshSettings.Keys toKeys(ClusterSettings.SshKeys keys) {
        return new SshSettings.Keys(
                keys.key().map(SecretFile::path), keys.passphrase().map(SecretFile::path), keys.agent());
    }
}
