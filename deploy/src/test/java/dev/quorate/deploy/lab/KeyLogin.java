package dev.quorate.deploy.lab;

import dev.quorate.host.ssh.SshSettings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/// Logs in to each host with one key file, and no jump host.
public final class KeyLogin {
    private KeyLogin() {}

    public static SshSettings settings(String user, Path key, Path knownHosts, int port) {
        return new SshSettings(
                host -> new SshSettings.Login(host, port, user, keyFile(key), knownHosts, Optional.empty()), Map.of());
    }

    static SshSettings.Keys keyFile(Path file) {
        return new SshSettings.Keys(Optional.of(file), Optional.empty(), Optional.empty());
    }
}
