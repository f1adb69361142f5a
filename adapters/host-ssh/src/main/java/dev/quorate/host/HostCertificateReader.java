package dev.quorate.host;

import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.hosts.HostCertificates;
import dev.quorate.core.cluster.hosts.HostCertificates.CertificateFile;
import dev.quorate.core.cluster.hosts.HostCertificates.Connections;
import dev.quorate.core.cluster.hosts.HostCertificates.KeyPair;
import dev.quorate.core.cluster.hosts.StartTrial;
import dev.quorate.core.cluster.hosts.TlsFiles;
import dev.quorate.core.cluster.hosts.TlsFiles.Use;
import dev.quorate.core.cluster.hosts.UnitUrls;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.plan.StartNeeds;
import dev.quorate.host.reading.ScriptOutput;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptArguments;
import dev.quorate.host.script.ScriptCommand;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Reads what a renewal needs on one host: first the files, then whether their keys fit, and then new connections.
///
/// - `script`: runs read-certificates.sh, and returns what it has printed
/// - `probe`: runs try.sh
record HostCertificateReader(
        Address host,
        TlsFiles tls,
        Function<ScriptCommand, Optional<String>> script,
        Function<List<Probe>, Map<Probe, Probe.Result>> probe) {
    private static final String MAX_CHAIN_BYTES = "16384";
    /// The system's bundle of authorities fits.
    private static final String MAX_BUNDLE_BYTES = "300000";

    private static final String HEALTH_PATH = "/health?exclude=NOSPACE";
    private static final List<String> KUBEADM_CERTS =
            List.of("apiserver", "apiserver-kubelet-client", "front-proxy-client");
    private static final List<String> KUBECONFIGS =
            List.of("admin.conf", "super-admin.conf", "controller-manager.conf", "scheduler.conf");

    /// One group of the script's arguments.
    private record Query(String kind, String subject, String second, String third) {
        static Query of(String kind, String subject) {
            return new Query(kind, subject, "", "");
        }

        static Query file(String path, String maxBytes) {
            return new Query("file", path, maxBytes, "");
        }

        static Query call(Url port, String path, CertificateFile clientCert) {
            return new Query("call", hostAndPort(port) + path, clientCert.path(), clientCert.keyPath());
        }

        ScriptOutput findSection(ScriptOutput report) {
            return report.sectionOrEmpty("part", kind + " " + subject);
        }

        Optional<CertificateChain> findChain(ScriptOutput report) {
            return CertificateChain.parse(findSection(report).text("certificates"));
        }

        boolean isConfirmedIn(ScriptOutput report) {
            return findSection(report).has("yes");
        }
    }

    Optional<HostCertificates> readCertificates(List<Url> peers, boolean testsOwnPorts) {
        if (tls.listKeyPairs().isEmpty()
                || !tls.pathsByVariable().values().stream().allMatch(ScriptArguments::isPath)) {
            return Optional.empty();
        }
        var files =
                runQueries(fileQueries()).filter(report -> report.text("clock").matches("\\d{1,11}"));
        if (files.isEmpty()) {
            return Optional.empty();
        }
        var found = parseCertificates(probePrivateKeys(parseKeyPairs(files.get())), files.get());
        var ownPorts = testsOwnPorts ? testOwnTlsPorts(found) : Optional.of(Connections.NONE);
        return ownPorts.flatMap(own -> findRefusingPeers(found, peers)
                        .map(refusing -> new Connections(own.shown(), own.dialed(), refusing, own.healthy())))
                .map(found::withConnections);
    }

    private List<KeyPair> parseKeyPairs(ScriptOutput files) {
        return tls.listKeyPairs().stream()
                .filter(pair -> pair.use() != Use.CLIENT
                        || Query.file(pair.certificate(), MAX_CHAIN_BYTES)
                                .findSection(files)
                                .has("certificates"))
                .map(pair -> parseKeyPair(pair, files))
                .toList();
    }

    /// The lock is tried before and after the files are read, so that no renewal can have written in between.
    private Stream<Query> fileQueries() {
        return Stream.of(
                        keyFolders().map(folder -> Query.of("busy", folder)),
                        tls.listKeyPairs().stream()
                                .flatMap(pair -> Stream.of(
                                        Query.file(pair.certificate(), MAX_CHAIN_BYTES),
                                        Query.file(pair.certificate() + TlsFiles.STAGED_SUFFIX, MAX_CHAIN_BYTES),
                                        new Query("kept", pair.certificate(), MAX_CHAIN_BYTES, ""),
                                        Query.of("staged", pair.certificate()),
                                        Query.of("staged", pair.key()))),
                        authorityPaths().values().stream().map(path -> Query.file(path, MAX_BUNDLE_BYTES)),
                        authorityKeyPaths().map(path -> Query.of("exists", path)),
                        linkQueries(),
                        kubeadmQueries().values().stream(),
                        Stream.of(Query.of("program", "kubeadm")),
                        keyFolders().map(folder -> Query.of("busy", folder + "/.")))
                .flatMap(queries -> queries);
    }

    private Stream<Query> linkQueries() {
        return Stream.concat(
                        tls.listKeyPairs().stream().flatMap(pair -> Stream.of(pair.key(), pair.certificate())),
                        tls.pathsByVariable().values().stream())
                .map(path -> Query.of("links", path));
    }

    private Map<String, String> parseForeignLinks(ScriptOutput files) {
        var links = new TreeMap<String, String>();
        linkQueries().forEach(query -> {
            var link = query.findSection(files).text("foreign");
            if (!link.isEmpty()) {
                // The link's owner may have chosen its name, and people will paste it into a shell.
                links.put(query.subject(), ScriptArguments.isPath(link) ? link : query.subject());
            }
        });
        return links;
    }

    private Stream<String> keyFolders() {
        return tls.listKeyPairs().stream()
                .map(pair -> pair.key().substring(0, pair.key().lastIndexOf('/')));
    }

    private Map<Use, String> authorityPaths() {
        var paths = new EnumMap<Use, String>(Use.class);
        for (var use : List.of(Use.CLIENT, Use.PEER)) {
            tls.findCaFile(use)
                    .filter(_ -> tls.listKeyPairs().stream()
                            .anyMatch(pair -> pair.use().isBetweenMembers() == use.isBetweenMembers()))
                    .ifPresent(path -> paths.put(use, path));
        }
        return paths;
    }

    /// The paths of the authority's key, as kubeadm and openssl name it and as cfssl does.
    private Stream<String> authorityKeyPaths() {
        return tls.findCaFile(Use.CLIENT).stream()
                .map(path -> path.replaceFirst("\\.\\w+$", ""))
                .flatMap(name -> Stream.of(name + ".key", name + "-key.pem"));
    }

    private Map<String, Query> kubeadmQueries() {
        var others = new TreeMap<String, Query>();
        tls.kubeadmFolder().ifPresent(folder -> {
            KUBEADM_CERTS.forEach(name -> others.put(name, Query.file(folder + "/" + name + ".crt", MAX_CHAIN_BYTES)));
            KUBECONFIGS.forEach(name -> others.put(name, Query.of("kubeconfig", "/etc/kubernetes/" + name)));
        });
        return others;
    }

    private static KeyPair parseKeyPair(TlsFiles.KeyPairPaths pair, ScriptOutput files) {
        UnaryOperator<String> next =
                path -> Query.of("staged", path).isConfirmedIn(files) ? path + TlsFiles.STAGED_SUFFIX : path;
        var current = parseCertificateFile(pair.certificate(), pair.key(), files);
        var staged = parseCertificateFile(next.apply(pair.certificate()), next.apply(pair.key()), files);
        return new KeyPair(pair, current, staged.equals(current) ? Optional.empty() : Optional.of(staged));
    }

    private static CertificateFile parseCertificateFile(String path, String keyPath, ScriptOutput files) {
        return new CertificateFile(
                path, keyPath, Query.file(path, MAX_CHAIN_BYTES).findChain(files), Optional.empty());
    }

    private HostCertificates parseCertificates(List<KeyPair> pairs, ScriptOutput files) {
        var authorities = new EnumMap<Use, Credentials.Pem>(Use.class);
        authorityPaths().forEach((use, path) -> {
            var chain = Query.file(path, MAX_BUNDLE_BYTES).findChain(files);
            authorities.put(use, new Credentials.Pem(path, chain));
        });
        var others = new TreeMap<String, CertificateChain>();
        kubeadmQueries().forEach((name, query) -> query.findChain(files).ifPresent(chain -> others.put(name, chain)));
        var clock = Instant.ofEpochSecond(Long.parseLong(files.text("clock")));
        var authorityKey = authorityKeyPaths()
                .filter(path -> Query.of("exists", path).isConfirmedIn(files))
                .findFirst();
        var hasKubeadm = Query.of("program", "kubeadm").isConfirmedIn(files);
        var isBusy = keyFolders()
                .flatMap(folder -> Stream.of(folder, folder + "/."))
                .anyMatch(folder -> Query.of("busy", folder).isConfirmedIn(files));
        return new HostCertificates(
                clock,
                pairs,
                authorities,
                authorityKey,
                hasKubeadm,
                others,
                isBusy,
                Connections.NONE,
                parseForeignLinks(files),
                parseKeptCopies(files));
    }

    private Map<String, Optional<CertificateChain>> parseKeptCopies(ScriptOutput files) {
        var copies = new TreeMap<String, Optional<CertificateChain>>();
        for (var pair : tls.listKeyPairs()) {
            var part = Query.of("kept", pair.certificate()).findSection(files);
            for (var path : part.values("kept")) {
                copies.put(
                        path,
                        CertificateChain.parse(part.sectionOrEmpty("kept", path).text("certificates")));
            }
        }
        return copies;
    }

    private List<KeyPair> probePrivateKeys(List<KeyPair> pairs) {
        var results = probe.apply(pairs.stream()
                .flatMap(pair -> Stream.of(pair.current(), pair.stagedOrCurrent()))
                .flatMap(this::keyProbes)
                .distinct()
                .toList());
        UnaryOperator<CertificateFile> judged = file -> {
            var preflight = StartNeeds.judge(keyProbes(file).toList(), results);
            var fault = preflight.lacks().stream()
                    .map(StartTrial.Lack::why)
                    .findFirst()
                    .or(() -> preflight.untried().stream().findFirst().map(_ -> "I could not check " + file.keyPath()));
            return new CertificateFile(file.path(), file.keyPath(), file.chain(), fault);
        };
        return pairs.stream()
                .map(pair -> new KeyPair(
                        pair.files(),
                        judged.apply(pair.current()),
                        pair.staged().map(judged)))
                .toList();
    }

    /// The probe of a pair skips a missing key, so the key has a probe of its own.
    private Stream<Probe> keyProbes(CertificateFile file) {
        return Stream.of(
                new Probe.Certificate(host, tls.unit().name(), file.keyPath(), "root"),
                new Probe.KeyPair(host, file.path(), file.keyPath()));
    }

    private Optional<Connections> testOwnTlsPorts(HostCertificates found) {
        var client = Stream.of(Use.CLIENT, Use.SERVER, Use.PEER)
                .flatMap(use -> found.findPair(use).stream())
                .map(KeyPair::current)
                .min(Comparator.comparing(file ->
                        file.chain().filter(CertificateChain::servesClient).isEmpty()));
        var calls = new EnumMap<Use, Query>(Use.class);
        client.flatMap(clientCert -> tls.findTlsUrl(Use.SERVER).map(port -> Query.call(port, HEALTH_PATH, clientCert)))
                .ifPresent(call -> calls.put(Use.SERVER, call));
        findPeerClientPair(found)
                .flatMap(clientCert -> tls.findTlsUrl(Use.PEER).map(port -> Query.call(port, "", clientCert.current())))
                .ifPresent(call -> calls.put(Use.PEER, call));
        var health = new ArrayList<Query>();
        Optional.ofNullable(calls.get(Use.SERVER)).ifPresent(health::add);
        plainHealthQuery().or(() -> client.flatMap(this::etcdctlQuery)).ifPresent(health::add);
        var queries = Stream.concat(calls.values().stream(), health.stream());
        return runQueries(queries).map(report -> {
            var shown = new EnumMap<Use, CertificateChain>(Use.class);
            calls.forEach((use, call) -> call.findChain(report).ifPresent(chain -> shown.put(use, chain)));
            var healthy = health.stream()
                    .map(query -> query.findSection(report))
                    .filter(answer -> !answer.pairs().isEmpty())
                    .map(HostCertificateReader::isHealthy)
                    .reduce(Boolean::logicalOr);
            return new Connections(shown, Optional.empty(), List.of(), healthy);
        });
    }

    /// Returns the peers that turn the new peer certificate away.
    private Optional<List<Url>> findRefusingPeers(HostCertificates found, List<Url> peers) {
        var staged = findPeerClientPair(found).flatMap(KeyPair::staged);
        if (staged.isEmpty()) {
            return Optional.of(List.of());
        }
        Function<Url, Query> offer = port -> Query.call(port, "", staged.get());
        return runQueries(peers.stream().map(offer))
                .map(report -> peers.stream()
                        .filter(port -> isRefused(offer.apply(port), report))
                        .toList());
    }

    private static Optional<KeyPair> findPeerClientPair(HostCertificates found) {
        return found.findPair(Use.PEER_CLIENT).or(() -> found.findPair(Use.PEER));
    }

    /// kubeadm's etcd has such a port, for kubelet's probes. In another container, the address is not the host's.
    private Optional<Query> plainHealthQuery() {
        return Stream.of("ETCD_LISTEN_METRICS_URLS", "ETCD_LISTEN_CLIENT_URLS")
                .flatMap(variable -> UnitUrls.of(tls.unit(), variable).stream())
                .filter(url -> url.scheme().equals("http"))
                .filter(_ -> tls.unit().supervisor().unitContainer().isEmpty())
                .findFirst()
                .map(url -> Query.of("plain", hostAndPort(url) + HEALTH_PATH));
    }

    private Optional<Query> etcdctlQuery(CertificateFile clientCert) {
        return tls.findTlsUrl(Use.SERVER)
                .flatMap(port -> tls.findCaFile(Use.CLIENT)
                        .map(ca -> new Query("etcdctl", port + " " + ca, clientCert.path(), clientCert.keyPath())));
    }

    private static boolean isHealthy(ScriptOutput answer) {
        return answer.has("answer")
                ? answer.text("answer").matches("(?s).*\"health\": ?\"?true.*")
                : answer.text("status").equals("0");
    }

    /// A member that has shown its certificate, and has then hung up without an answer.
    private static boolean isRefused(Query offer, ScriptOutput report) {
        var answer = offer.findSection(report);
        return offer.findChain(report).isPresent()
                && answer.text("answer").isEmpty()
                && !List.of("124", "137").contains(answer.text("status"));
    }

    private static String hostAndPort(Url url) {
        return url.toString().substring((url.scheme() + "://").length());
    }

    /// Returns empty if the output was cut short.
    private Optional<ScriptOutput> runQueries(Stream<Query> queries) {
        var words = queries.distinct()
                .flatMap(query -> Stream.of(query.kind(), query.subject(), query.second(), query.third()))
                .toArray(String[]::new);
        return script.apply(ScriptCommand.of(HostScript.READ_CERTIFICATES, words))
                .map(ScriptOutput::parse)
                .filter(report -> report.values("part").contains("end"));
    }
}
