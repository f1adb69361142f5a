package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.settings.SettingNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The certificate files that the settings of a unit name, by their paths on the host. A masked unit shows none.
public record TlsFiles(HostView.UnitFacts unit) {
    /// A new file has this ending until it is checked and put in place.
    public static final String STAGED_SUFFIX = ".new";

    private static final String KUBEADM_SERVER_CERT = "/etcd/server.crt";
    private static final String PEER_PREFIX = "peer-";

    public enum Use {
        /// It is shown to clients.
        SERVER,
        /// It is shown to the other members.
        PEER,
        /// It is shown to the other members when calling them, in the place of PEER.
        PEER_CLIENT,
        /// It is that of a client of etcd.
        CLIENT;

        public boolean isBetweenMembers() {
            return this == PEER || this == PEER_CLIENT;
        }
    }

    /// One file may have several uses, and may hold both the certificate and the key.
    public record KeyPairPaths(Use use, String certificate, String key) {}

    /// Returns the file that a flag such as `peer-cert-file` names.
    public Optional<String> findPath(String flag) {

        return unit.configFile()
                .map(file -> Optional.ofNullable(file.settings().get(SettingNames.toConfigKey(flag))))
                .orElseGet(() -> unit.onHost(SettingNames.toVariable(flag)))
                .filter(path -> path.startsWith("/"));
    }

    /// kubeadm keeps all certificates under one folder, which can be configured.
    public Optional<String> kubeadmFolder() {
        return StaticPod.of(unit)
                .flatMap(_ -> findPath("cert-file"))
                .filter(path -> path.endsWith(KUBEADM_SERVER_CERT))
                .map(path -> path.substring(0, path.length() - KUBEADM_SERVER_CERT.length()));
    }

    /// Whether the unit has URLs in this setting, and none of them uses TLS. etcd then opens no file for them.
    public boolean isPlainHttp(String variable) {
        var urls = UnitUrls.of(unit, variable);
        return !urls.isEmpty() && urls.stream().allMatch(url -> url.scheme().equals("http"));
    }

    /// Returns what etcd shows, and what kubeadm makes for its clients. A node need not have the latter.
    public List<KeyPairPaths> listKeyPairs() {
        var pairs = new ArrayList<KeyPairPaths>();
        if (!isPlainHttp("ETCD_LISTEN_CLIENT_URLS")) {
            findKeyPair(Use.SERVER, "").ifPresent(pairs::add);
            kubeadmFolder().stream()
                    .flatMap(
                            folder -> Stream.of(folder + "/etcd/healthcheck-client", folder + "/apiserver-etcd-client"))
                    .forEach(name -> pairs.add(new KeyPairPaths(Use.CLIENT, name + ".crt", name + ".key")));
            findKeyPair(Use.CLIENT, "client-").ifPresent(pairs::add);
        }
        if (!isPlainHttp("ETCD_LISTEN_PEER_URLS")) {
            findKeyPair(Use.PEER, PEER_PREFIX).ifPresent(pairs::add);
            findKeyPair(Use.PEER_CLIENT, "peer-client-").ifPresent(pairs::add);
        }
        return pairs;
    }

    /// Returns the file of the authorities with which this member judges a certificate of that use.
    public Optional<String> findCaFile(Use use) {
        return findPath((use.isBetweenMembers() ? PEER_PREFIX : "") + "trusted-ca-file");
    }

    /// Returns the files by the names of etcd's variables for them.
    public SortedMap<String, String> pathsByVariable() {
        var variables = new TreeMap<String, String>();
        for (var side : List.of("", PEER_PREFIX)) {
            for (var name :
                    List.of("cert-file", "key-file", "client-cert-file", "client-key-file", "trusted-ca-file")) {
                findPath(side + name).ifPresent(path -> variables.put(SettingNames.toVariable(side + name), path));
            }
        }
        return variables;
    }

    /// Returns where the member shows its certificate of this use, as it can be dialed from its own host.
    public Optional<Url> findTlsUrl(Use use) {
        return (use.isBetweenMembers()
                        ? Stream.of("ETCD_INITIAL_ADVERTISE_PEER_URLS", "ETCD_LISTEN_PEER_URLS")
                        : Stream.of("ETCD_ADVERTISE_CLIENT_URLS", "ETCD_LISTEN_CLIENT_URLS"))
                .flatMap(variable -> UnitUrls.of(unit, variable).stream())
                .filter(url -> url.scheme().equals("https"))
                .findFirst();
    }

    private Optional<KeyPairPaths> findKeyPair(Use use, String prefix) {
        return findPath(prefix + "cert-file")
                .flatMap(certificate ->
                        findPath(prefix + "key-file").map(key -> new KeyPairPaths(use, certificate, key)));
    }
}
