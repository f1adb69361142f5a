package dev.quorate.core.cluster.endpoints;

import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.settings.ExecStartArguments;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// What a member's command line tells of its installation. The line itself may hold secrets, and is not kept.
///
/// - `dataDirectory`: empty unless a flag names it, with a path that needs no quotes in a shell. With a
///   configuration file, etcd ignores that flag
public record Launch(Kind kind, Optional<String> dataDirectory) {

    public enum Kind {
        /// Anything but kubeadm. A command line does not show systemd, so a unit is only assumed.
        UNIT,
        KUBEADM
    }

    /// Returns empty for a program that only embeds etcd. A unit may use kubeadm's certificates too, but it names
    /// the program with its path.
    public static Optional<Launch> of(List<String> words) {
        if (words.isEmpty() || !words.getFirst().matches("(.*/)?etcd[^/]*")) {
            return Optional.empty();
        }
        var isKubeadm = words.getFirst().equals("etcd")
                && words.stream().anyMatch(word -> word.matches("--peer-key-file=/.*/etcd/peer\\.key"));
        var hasFile = ExecStartArguments.findFlagValue(words, "--config-file")
                .filter(path -> !path.isEmpty())
                .isPresent();
        var data = ExecStartArguments.findFlagValue(words, "--data-dir")
                .map(Container::normalizePath)
                .filter(path -> !hasFile && path.matches("/[\\w./-]{1,200}"));
        return Optional.of(new Launch(isKubeadm ? Kind.KUBEADM : Kind.UNIT, data));
    }

    /// Returns what all members that were read have in common. Empty if none was read, or if their kinds differ.
    public static Optional<Launch> sharedBy(Collection<Vitals> members) {
        var all = members.stream()
                .flatMap(vitals -> vitals.launch().stream())
                .distinct()
                .toList();
        if (all.stream().map(Launch::kind).distinct().count() != 1) {
            return Optional.empty();
        }
        return Optional.of(
                all.size() == 1 ? all.getFirst() : new Launch(all.getFirst().kind(), Optional.empty()));
    }
}
