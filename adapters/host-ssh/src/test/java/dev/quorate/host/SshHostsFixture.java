package dev.quorate.host;

import dev.quorate.core.port.Clock;
import dev.quorate.core.redaction.Redactor;
import dev.quorate.host.ssh.SshConnectionFactory;
import dev.quorate.host.ssh.SshSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Makes hosts with connections of their own, and with a [Redactor] that knows none of our secrets.
public final class SshHostsFixture {
    private SshHostsFixture() {}

    public static SshHosts create(SshSettings settings, Clock clock) {
        return new SshHosts(settings, clock, new Redactor(), new SshConnectionFactory(clock));
    }

    /// The same login for each host, with one key and no jump host.
    public static SshSettings settings(String user, Path key, Path knownHosts, int port) {
        return new SshSettings(
                host -> new SshSettings.Login(host, port, user, keyFile(key), knownHosts, Optional.empty()), Map.of());
    }

    public static SshSettings.Keys keyFile(Path file) {
        return new SshSettings.Keys(Optional.of(file), Optional.empty(), Optional.empty());
    }
}
