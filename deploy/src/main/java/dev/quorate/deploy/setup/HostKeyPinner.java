package dev.quorate.deploy.setup;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// Shows the person the key of each host and jump host, and keeps those that are confirmed.
final class HostKeyPinner {
    private final OpenSsh ssh;
    private final SetupDialog dialog;
    private final Optional<String> trustedFingerprints;
    private final Map<String, Optional<String>> knownHostsLines = new LinkedHashMap<>();

    /// `trustedFingerprints`: fingerprints that replace the question.
    HostKeyPinner(OpenSsh ssh, SetupDialog dialog, Optional<String> trustedFingerprints) {
        this.ssh = ssh;
        this.dialog = dialog;
        this.trustedFingerprints = trustedFingerprints;
    }

    /// Pins the keys on the whole way. If the name that the person's `ssh` uses shows no key, the member's own address
    /// is tried, and the route that is returned has it.
    SshRoute pin(SshRoute route) throws IOException, InterruptedException {
        for (var jump : route.jumps()) {
            if (!knownHostsLines.containsKey(jump.knownHostsName())) {
                confirm("jump host ", jump, fetchKey(jump));
            }
        }
        var key = fetchKey(route);
        var other = route.withAddress(route.login().host());
        var otherKey = key.isEmpty() && !other.equals(route) ? fetchKey(other) : Optional.<OpenSsh.HostKey>empty();
        var chosen = otherKey.isPresent() ? other : route;
        confirm("", chosen, key.or(() -> otherKey));
        return chosen;
    }

    boolean isPinned(SshRoute route) {
        return knownHostsLines
                        .getOrDefault(route.knownHostsName(), Optional.empty())
                        .isPresent()
                && route.jump().map(this::isPinned).orElse(true);
    }

    String knownHosts() {
        return knownHostsLines.values().stream()
                .flatMap(Optional::stream)
                .map(line -> line + "\n")
                .collect(Collectors.joining());
    }

    private Optional<OpenSsh.HostKey> fetchKey(SshRoute route) throws IOException, InterruptedException {
        try (var _ = dialog.showProgress("asking " + route.address() + " for its key")) {
            return ssh.fetchHostKey(route);
        }
    }

    private void confirm(String role, SshRoute route, Optional<OpenSsh.HostKey> key) {
        var through = route.jump().map(jump -> ", through " + jump.address()).orElse("");
        var whyNoKey = route.jump()
                .map(jump -> "no host key was received. Check that `ssh "
                        + jump.login().name() + "` works without a prompt.")
                .orElse("ssh-keyscan received no host key. Check that sshd listens on that port.");
        dialog.say("  " + role + route.login().user() + "@" + route.address() + ", port "
                + route.login().port() + through + ": "
                + key.map(OpenSsh.HostKey::fingerprint).orElse(whyNoKey));
        knownHostsLines.put(
                route.knownHostsName(), key.filter(this::isConfirmed).map(OpenSsh.HostKey::line));
    }

    private boolean isConfirmed(OpenSsh.HostKey key) {
        return trustedFingerprints
                .map(list -> List.of(list.split("[,\\s]+", -1)).contains(key.fingerprint()))
                .orElseGet(() -> dialog.confirm("  Does this fingerprint match the one on the host?"));
    }
}
