package dev.quorate.deploy.setup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Shows the person the key of each host and jump host, and keeps those that are confirmed.
final class HostKeyPinner {
    static final String WHERE_TO_LOOK =
            "To see the fingerprint on a host, run there: ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub";

    private final OpenSsh ssh;
    private final SetupDialog dialog;
    private final Optional<String> trustedFingerprints;
    private final Map<String, Optional<String>> knownHostsLines = new LinkedHashMap<>();
    private final List<Path> files;
    private final Set<String> alreadyPinned = new HashSet<>();

    /// - `trustedFingerprints`: fingerprints that replace the question
    /// - `files`: the bot's known-hosts files. Their hosts need no confirmation, and get no second key
    HostKeyPinner(OpenSsh ssh, SetupDialog dialog, Optional<String> trustedFingerprints, List<Path> files) {
        this.files = files;
        this.ssh = ssh;
        this.dialog = dialog;
        this.trustedFingerprints = trustedFingerprints;
    }

    /// Pins the keys on the whole way. If the name that the person's `ssh` uses shows no key, the member's own address
    /// is tried, and the route that is returned has it.
    SshRoute pin(SshRoute route) throws IOException, SetupException, InterruptedException {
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
        var name = route.knownHostsName();
        return (alreadyPinned.contains(name)
                        || knownHostsLines.getOrDefault(name, Optional.empty()).isPresent())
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

    private void confirm(String role, SshRoute route, Optional<OpenSsh.HostKey> key)
            throws SetupException, InterruptedException {
        var through = route.jump().map(jump -> ", through " + jump.address()).orElse("");
        var whyNoKey = route.jump()
                .map(jump -> "no host key was received. Check that `ssh "
                        + jump.login().name() + "` works without a prompt.")
                .orElse("ssh-keyscan received no host key. Check that sshd listens on that port.");
        dialog.say("  " + role + route.login().user() + "@" + route.address() + ", port "
                + route.login().port() + through + ": "
                + key.map(OpenSsh.HostKey::fingerprint).orElse(whyNoKey));
        if (isInFiles(route, key)) {
            dialog.say("  The bot has a key for this host already.");
            alreadyPinned.add(route.knownHostsName());
        } else {
            knownHostsLines.put(
                    route.knownHostsName(), key.filter(this::isConfirmed).map(OpenSsh.HostKey::line));
        }
    }

    /// Refuses a key that is revoked or differs from the pinned one, because it may be an impostor's.
    private boolean isInFiles(SshRoute route, Optional<OpenSsh.HostKey> key)
            throws SetupException, InterruptedException {
        var lines = ssh.findKnownLines(route, files);
        var pins = lines.stream()
                .filter(words -> !words.getFirst().startsWith("@"))
                .toList();
        if (key.isPresent()) {
            var shown = List.of(key.get().line().split(" ", -1)).subList(1, 3);
            var lead =
                    "I changed nothing, because another machine may answer at " + route.address() + ". Its host key ";
            if (lines.stream().anyMatch(words -> words.contains("@revoked") && words.containsAll(shown))) {
                throw new SetupException(lead + "is revoked. If it is your host, give it a new key.", false);
            }
            if (pins.stream().anyMatch(words -> words.contains(shown.getFirst()))
                    && pins.stream().noneMatch(words -> words.containsAll(shown))) {
                throw new SetupException(
                        lead + "differs from the one in " + files.getFirst() + ". If you know that the host has a"
                                + " new key, delete the old line there, and run this again.",
                        false);
            }
        }
        return !pins.isEmpty();
    }

    private boolean isConfirmed(OpenSsh.HostKey key) {
        return trustedFingerprints
                .map(list -> List.of(list.split("[,\\s]+", -1)).contains(key.fingerprint()))
                .orElseGet(() -> dialog.confirm("  Does this fingerprint match the one on the host?"));
    }
}
