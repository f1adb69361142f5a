package dev.quorate.core.detect.host;

import dev.quorate.core.cluster.hosts.HostView.UnitFacts;
import dev.quorate.core.detect.facts.HostSettings;
import dev.quorate.core.detect.facts.ObservedHost;
import dev.quorate.core.detect.facts.StartLog;
import dev.quorate.core.settings.SettingNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The certificates and keys that a unit's settings name. etcd does not log which of them it could not load.
record TlsKeyPairs(List<Pair> all) {
    record Pair(String certificate, String key) {}

    static TlsKeyPairs of(ObservedHost host) {
        return new TlsKeyPairs(host.unit().stream()
                .flatMap(unit -> Stream.of(findPair(unit, "peer-"), findPair(unit, "")))
                .flatMap(Optional::stream)
                .distinct()
                .toList());
    }

    private static Optional<Pair> findPair(UnitFacts unit, String prefix) {
        return findFile(unit, prefix + "cert-file")
                .flatMap(certificate -> findFile(unit, prefix + "key-file").map(key -> new Pair(certificate, key)));
    }

    private static Optional<String> findFile(UnitFacts unit, String flag) {
        return unit.configFile()
                .map(file -> Optional.ofNullable(file.settings().get(SettingNames.toConfigKey(flag)))
                        .flatMap(path -> unit.container()
                                .map(inside -> inside.onHost(path))
                                .orElse(Optional.of(path))))
                .orElseGet(() -> unit.onHost(SettingNames.toVariable(flag)))
                .filter(path -> path.matches(StartLog.PATH_REGEX));
    }

    /// Returns a clause that says what etcd's error means, with the files that it can be about.
    String explainError(String error) {
        if (error.contains("does not match")) {
            return all.size() == 1
                    ? all.getFirst().certificate() + " and " + all.getFirst().key() + " do not belong together"
                    : "a certificate and its key do not belong together";
        }
        if (areKeyAndCertSwapped(error)) {
            var files = all.stream()
                    .filter(pair -> pair.key().equals(pair.certificate()))
                    .map(Pair::key)
                    .findFirst();
            return error.contains("switched")
                    ? "a setting for a certificate names a key"
                    : files.map(file -> "a setting for a key names the certificate " + file)
                            .orElse("a setting for a key names a certificate");
        }
        var isKey = !error.contains("certificate input");
        var files = all.stream()
                .map(pair -> isKey ? pair.key() : pair.certificate())
                .distinct()
                .toList();
        return (isKey ? "its key" : "its certificate") + (files.isEmpty() ? "" : " " + String.join(" or ", files))
                + " is empty or not valid";
    }

    /// Returns a clause that says what to do about that error.
    String adviseOnError(String error, HostSettings settings) {
        if (areKeyAndCertSwapped(error)) {
            return settings.edit("let key-file and peer-key-file name the private keys, and cert-file and"
                                    + " peer-cert-file the certificates,")
                            .toClause()
                    + (all.isEmpty() ? "" : ". These commands fail on a file of the wrong kind");
        }
        return all.isEmpty()
                ? settings.edit("put a matching certificate and key at the paths that are set")
                        .describe()
                : "put a matching certificate and key in place. A certificate and its key must print the same public"
                        + " key";
    }

    private static boolean areKeyAndCertSwapped(String error) {
        return error.contains("rather than a key") || error.contains("switched");
    }

    /// Returns commands that print the public key of each file, and no secret.
    String[] compareCommands() {
        return all.stream()
                .flatMap(pair -> Stream.of(
                        "openssl x509 -noout -pubkey -in " + pair.certificate(),
                        "openssl pkey -pubout -in " + pair.key()))
                .distinct()
                .toArray(String[]::new);
    }
}
