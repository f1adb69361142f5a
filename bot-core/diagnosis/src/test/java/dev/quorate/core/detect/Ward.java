package dev.quorate.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Scene;
import dev.quorate.core.cluster.certificates.CertificateChain;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostExam.Role;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.Symptoms;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.finding.Finding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// Three members that run, with metrics, log lines and certificates that a test changes. The metrics and lines are
/// those of real members; their disks were held up three times, long ago.
public final class Ward {
    static final Duration WINDOW = Duration.ofSeconds(5);
    public static final String KUBEADM = "/etc/kubernetes/pki/etcd/";

    public final Scene scene = Scene.of(3);

    private final String version;
    private final Map<Integer, List<String>> first = new HashMap<>();
    private final Map<Integer, List<String>> second = new HashMap<>();
    private final Map<Integer, List<LogLine>> logs = new HashMap<>();
    private final Map<Integer, Map<Role, Symptoms.Certificate>> files = new HashMap<>();
    private final Map<Integer, HostExam.EtcdProcess> processes = new HashMap<>();
    private final Map<Integer, Contact> clientPorts = new HashMap<>();
    private final Map<Integer, Contact> peerPorts = new HashMap<>();
    private final Set<Integer> withoutMetrics = new HashSet<>();
    private final Map<Integer, UnaryOperator<HostExam>> bends = new HashMap<>();
    private Credentials credentials = Credentials.NONE;
    private Optional<Vitals.Denial> denial = Optional.empty();
    private boolean resampled = true;

    public Ward(String version) {
        this.version = version;
        for (var number = 1; number <= 3; number++) {
            scene.version(number, version).host(number, host -> host.installed = Version.parse(version));
            var text = resource("metrics/" + version + ".txt");
            first.put(number, new ArrayList<>(List.of(text)));
            second.put(number, new ArrayList<>(List.of(text)));
            has(number, Metric.STARTED, Scene.AT.minus(Duration.ofDays(1)).getEpochSecond());
            has(number, Metric.COMMITTED, 51).has(number, Metric.APPLIED, 51).has(number, Metric.LEADER_CHANGES, 1);
        }
    }

    public Ward() {
        this("3.5.16");
    }

    /// A cluster with TLS in which every certificate is right.
    public static Ward secured() {
        var ward = new Ward().bot("good", "ca");
        ward.scene.secure();
        for (var number = 1; number <= 3; number++) {
            ward.shows(number, "good", false)
                    .file(number, Role.SERVER, "good")
                    .file(number, Role.PEER, "good")
                    .file(number, Role.CLIENT_CA, "ca")
                    .file(number, Role.PEER_CA, "ca");
        }
        return ward;
    }

    public Ward has(int number, Metric metric, long value) {
        return goes(number, metric.word(), value, value);
    }

    /// Of two lines for one series, the later counts.
    public Ward goes(int number, String series, long from, long to) {
        first.get(number).add(series + " " + from);
        second.get(number).add(series + " " + to);
        return this;
    }

    /// Adds so many observations of this duration between the two samples.
    public Ward syncs(int number, int count, double seconds) {
        var before = sample(second.get(number), Scene.AT).timesOf(Metric.WAL_FSYNC);
        before.buckets()
                .forEach((bound, total) -> second.get(number)
                        .add(Metric.WAL_FSYNC.word() + "_bucket{le=\"" + (bound.isInfinite() ? "+Inf" : bound) + "\"} "
                                + (total + (seconds <= bound ? count : 0))));
        return this;
    }

    /// Sets whether a member is connected to a peer, in the first sample and in the second.
    public Ward peers(int from, int to, long before, long after) {
        return goes(from, Metric.ACTIVE_PEERS.word() + "{Remote=\"" + Scene.id(to) + "\"}", before, after);
    }

    public Ward roundTrips(int from, int to, int quick, int slow) {
        var series = Metric.ROUND_TRIP.word() + "_bucket{To=\"" + Scene.id(to) + "\",le=\"";
        return goes(from, series + "0.1024\"}", quick, quick)
                .goes(from, series + "0.8192\"}", quick + slow, quick + slow)
                .goes(from, series + "+Inf\"}", quick + slow, quick + slow);
    }

    /// All round trips took between half this bound and the bound.
    public Ward usualRoundTrip(int from, int to, double bound) {
        var series = Metric.ROUND_TRIP.word() + "_bucket{To=\"" + Scene.id(to) + "\",le=\"";
        for (var step = 0; step < 16; step++) {
            var upTo = new BigDecimal("0.0001")
                    .multiply(BigDecimal.valueOf(1L << step))
                    .stripTrailingZeros();
            var count = upTo.doubleValue() < bound ? 0 : 9;
            goes(from, series + upTo.toPlainString() + "\"}", count, count);
        }
        return goes(from, series + "+Inf\"}", 9, 9);
    }

    /// Returns the real line of this version in which the pattern is found.
    public String line(String pattern) {
        return resource("logs/" + version + ".txt")
                .lines()
                .filter(Pattern.compile(pattern).asPredicate())
                .findFirst()
                .orElseThrow();
    }

    public Ward logs(int number, int times, String line) {
        return logs(number, times, line, Duration.ofSeconds(20));
    }

    public Ward logs(int number, int times, String line, Duration ago) {
        logs.computeIfAbsent(number, _ -> new ArrayList<>())
                .addAll(Collections.nCopies(times, LogLine.ofEtcd(Scene.AT.minus(ago), line)));
        return this;
    }

    public Ward process(int number, long openFiles, Optional<HostExam.Throttling> throttling) {
        processes.put(
                number,
                new HostExam.EtcdProcess(
                        1001,
                        HostExam.EtcdProcess.State.RUNNING,
                        Scene.AT.minus(Duration.ofDays(9)),
                        1 << 26,
                        openFiles,
                        1024,
                        throttling,
                        0));
        return this;
    }

    public Ward examined(int number, UnaryOperator<HostExam> bend) {
        bends.put(number, bend);
        return this;
    }

    public Ward database(long bytes, long inUse) {
        for (var number = 1; number <= 3; number++) {
            scene.status(
                    number,
                    was -> was.withDbBytes(bytes)
                            .withDbInUseBytes(inUse)
                            .withLearner(false)
                            .withV2(V2Store.OFF));
        }
        return this;
    }

    public Ward everywhere(Metric metric, long value) {
        return has(1, metric, value).has(2, metric, value).has(3, metric, value);
    }

    public Ward withoutMetrics(int number) {
        withoutMetrics.add(number);
        return this;
    }

    public Ward atFirstSight() {
        resampled = false;
        return this;
    }

    public Ward withoutSsh() {
        files.clear();
        IntStream.rangeClosed(1, 3)
                .forEach(number ->
                        scene.host(number, host -> host.isUnreached(HostView.Obstacle.NOT_CONFIGURED, "", "")));
        return this;
    }

    public Ward silent(int number, EndpointView.Silence kind) {
        // No detector may depend on the words.
        scene.silent(number, kind, "some words");
        return withoutMetrics(number);
    }

    Ward allSilent(EndpointView.Silence kind) {
        return silent(1, kind).silent(2, kind).silent(3, kind);
    }

    public Ward port(int number, Contact contact) {
        clientPorts.put(number, contact);
        return this;
    }

    Ward allPorts(Contact contact) {
        return port(1, contact).port(2, contact).port(3, contact);
    }

    public Ward shows(int number, String certificate, boolean refusesUs) {
        return port(number, handshake(number, certificate, refusesUs));
    }

    public Ward allShow(String certificate, boolean refusesUs) {
        return shows(1, certificate, refusesUs).shows(2, certificate, refusesUs).shows(3, certificate, refusesUs);
    }

    public Ward showsPeers(int number, String certificate) {
        peerPorts.put(number, handshake(number, certificate, false));
        return this;
    }

    private static Contact handshake(int number, String certificate, boolean refusesUs) {
        return new Contact.Tls(Scene.address(number).value(), chain(certificate), List.of("CN=etcd-ca"), refusesUs);
    }

    public Ward file(int number, Role role, String certificate) {
        var chain = chain(certificate);
        var path = KUBEADM + role.name().toLowerCase(Locale.ROOT) + ".crt";
        files.computeIfAbsent(number, _ -> new EnumMap<>(Role.class))
                .put(
                        role,
                        new Symptoms.Certificate(
                                path, chain.from(), chain.until(), new TreeSet<>(chain.names()), Optional.of(chain)));
        return this;
    }

    /// Makes one file serve both ports.
    Ward oneFile(int number, String certificate) {
        var own = file(number, Role.PEER, certificate).files.get(number);
        own.put(Role.SERVER, own.get(Role.PEER));
        return shows(number, certificate, false);
    }

    public Ward bot(String certificate, String authority) {
        credentials = new Credentials(
                Optional.of(new Credentials.Pem("/etc/quorate/ca.pem", Optional.of(chain(authority)))),
                Optional.of(new Credentials.Identity(
                        new Credentials.Pem("/etc/quorate/bot.pem", Optional.of(chain(certificate))),
                        "/etc/quorate/bot.key",
                        Credentials.Key.FITS)),
                Optional.of("quorate"));
        return this;
    }

    Ward withoutLogin() {
        credentials = new Credentials(credentials.authority(), credentials.identity(), Optional.empty());
        return this;
    }

    Ward denies(Vitals.Denial why) {
        denial = Optional.of(why);
        return allSilent(EndpointView.Silence.DENIED);
    }

    public ClusterState seen() {
        var state = scene.state();
        var hosts = new HashMap<Address, HostExam>();
        var endpoints = new HashMap<Url, Vitals>();
        for (var number = 1; number <= 3; number++) {
            var exam = HostExam.ofLog(logs.getOrDefault(number, List.of()))
                    .withCertificates(files.getOrDefault(number, Map.of()));
            hosts.put(
                    Scene.address(number),
                    bends.getOrDefault(number, same -> same)
                            .apply(
                                    processes.containsKey(number)
                                            ? exam.withProcess(Optional.of(processes.get(number)))
                                            : exam));
            var samples =
                    List.of(sample(first.get(number), Scene.AT), sample(second.get(number), Scene.AT.plus(WINDOW)));
            endpoints.put(
                    state.endpoints().get(number - 1).endpoint(),
                    new Vitals(
                            credentials,
                            clientPorts.getOrDefault(number, new Contact.Untried()),
                            denial,
                            samples.subList(0, withoutMetrics.contains(number) ? 0 : resampled ? 2 : 1),
                            peerPorts.getOrDefault(number, new Contact.Untried()),
                            resampled,
                            Contents.UNKNOWN,
                            Optional.empty(),
                            Optional.empty()));
        }
        return state.withExam(Examination.NONE.withHosts(hosts).withEndpoints(endpoints));
    }

    /// Returns what all detectors find, as `code subject`.
    public List<String> found() {
        return findings().stream()
                .map(finding -> finding.code().id() + " " + finding.subject().word())
                .toList();
    }

    /// Returns the only finding, which has to be this one.
    public Finding only(String codeAndSubject) {
        assertThat(found()).containsExactly(codeAndSubject);
        return findings().getFirst();
    }

    public List<Finding> findings() {
        return Detectors.runAll(seen()).stream()
                .filter(finding -> !finding.code().id().equals("host-not-checked"))
                .toList();
    }

    public static List<String> lines(Finding finding) {
        return finding.cures().stream().flatMap(cure -> cure.lines().stream()).toList();
    }

    public static CertificateChain chain(String name) {
        return CertificateChain.parse(resource("certificates/" + name + ".pem")).orElseThrow();
    }

    private static Metrics sample(List<String> lines, Instant at) {
        return Metrics.parse(at, String.join("\n", lines)).orElseThrow();
    }

    public static String resource(String name) {
        try (var in = Objects.requireNonNull(Ward.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
