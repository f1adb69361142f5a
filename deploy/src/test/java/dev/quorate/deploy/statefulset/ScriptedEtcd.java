package dev.quorate.deploy.statefulset;

import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.certificates.Credentials;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.data.StoredChange;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.keys.Contents;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.history.KeySpace;
import dev.quorate.core.plan.Probe;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.ChangeWatch;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdCall;
import dev.quorate.core.port.KeyValueReader;
import dev.quorate.core.port.SnapshotReader;
import dev.quorate.kubernetes.PodHosts;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The etcd side of a recording: three members that serve as long as most voters answer. It takes no orders.
final class ScriptedEtcd implements SnapshotReader {
    static final List<String> PODS = List.of("etcd-0", "etcd-1", "etcd-2");
    static final ClusterId CLUSTER = new ClusterId(0xfcb1ca8b895c900eL);
    static final long REVISION = 500;

    private static final Map<String, Long> IDS =
            Map.of("etcd-0", 0x8b7e8b017e729c78L, "etcd-1", 0xe6ee9f5035e2e508L, "etcd-2", 0xee8c6e2be3197b13L);

    private final Clock clock;
    private final Map<String, Member> members = new ConcurrentHashMap<>();
    private final Map<String, EndpointView.Silence> silences = new ConcurrentHashMap<>();
    private List<Alarm> alarms = List.of();
    private List<Snapshot> snapshots = List.of();
    private Vitals vitals = Vitals.NONE;
    private String divergent = "";
    private Version version = new Version(3, 6, 17);
    private long usedBytes = 1L << 20;

    ScriptedEtcd(Clock clock) {
        this.clock = clock;
        PODS.forEach(pod -> list(pod, false));
    }

    static Url endpointOf(String pod) {
        return new Url("https", RecordedKubernetes.addressOf(pod).value(), 2379);
    }

    static MemberId idOf(String pod) {
        return new MemberId(Objects.requireNonNull(IDS.get(pod)));
    }

    void silence(EndpointView.Silence kind, String... pods) {
        Stream.of(pods).forEach(pod -> silences.put(pod, kind));
    }

    void loseNames() {
        PODS.forEach(pod -> silences.put(pod, EndpointView.Silence.OTHER));
        vitals = Vitals.NONE.withClientPort(new Contact.Unresolved("etcd-0.etcd"));
    }

    void logInAs(String user) {
        var own = new Credentials(Optional.empty(), Optional.empty(), Optional.of(user));
        vitals = Vitals.NONE.withCredentials(own).withClientPort(Vitals.NONE.clientPort());
    }

    void start(String pod) {
        silences.remove(pod);
    }

    void remove(String pod) {
        members.remove(pod);
    }

    void list(String pod, boolean isLearner) {
        var peer = new Url("https", endpointOf(pod).host(), 2380);
        members.put(pod, Member.of(idOf(pod), pod, List.of(peer), List.of(endpointOf(pod)), isLearner));
    }

    void listAt(String pod, String peerHost) {
        members.put(
                pod,
                Member.of(idOf(pod), pod, List.of(new Url("https", peerHost, 2380)), List.of(endpointOf(pod)), false));
    }

    void run(Version release) {
        version = release;
    }

    /// This member holds other data than the rest.
    void diverge(String pod) {
        divergent = pod;
    }

    void raise(Alarm.Kind kind) {
        alarms = List.of(new Alarm(MemberId.NOBODY, kind));
    }

    void keep(Snapshot... newestFirst) {
        snapshots = List.of(newestFirst);
    }

    /// Each database file is twice as large as its data.
    void fill(long bytes) {
        usedBytes = bytes;
    }

    @Override
    public EndpointView observe(Url endpoint, Duration deadline) {
        var pod = PodHosts.podOf(endpoint);
        var evidence = new Evidence(clock.now(), endpoint.brief(), Duration.ZERO);
        var silence = silences.get(pod);
        if (silence != null) {
            return EndpointView.Silent.of(endpoint, evidence, silence, "the connection fails");
        }
        var listed = List.copyOf(members.values());
        var voters =
                listed.stream().filter(Member::voter).map(Member::name).sorted().toList();
        var voting = voters.stream().filter(this::isRunning).toList();
        var leader = 2 * voting.size() > voters.size() ? idOf(voting.getFirst()) : MemberId.NOBODY;
        var isLearner = !voters.contains(pod);
        var status = new EndpointView.Status(
                CLUSTER,
                idOf(pod),
                version,
                leader,
                2,
                600,
                600,
                2 * usedBytes,
                usedBytes,
                isLearner,
                REVISION,
                V2Store.OFF);
        return new EndpointView.Answered(
                endpoint,
                evidence,
                status,
                leader.isNobody() || isLearner
                        ? new EndpointView.NotCurrent("it cannot read through a quorum", listed)
                        : new EndpointView.Current(REVISION, listed, alarms));
    }

    /// A closed port-forward hides a member only from the bot.
    private boolean isRunning(String pod) {
        return silences.getOrDefault(pod, EndpointView.Silence.TUNNEL) == EndpointView.Silence.TUNNEL;
    }

    @Override
    public EndpointView poll(Url endpoint, Duration deadline) {
        return observe(endpoint, deadline);
    }

    @Override
    public DataHash readV2Hash(Url endpoint, long upToIndex, Duration deadline) {
        return new DataHash.Unable("it has no v2 API");
    }

    @Override
    public DataHash readHash(Url endpoint, long revision, Duration deadline) {
        return new DataHash.Hashed(revision, 0, PodHosts.podOf(endpoint).equals(divergent) ? 2 : 1);
    }

    @Override
    public <T> Optional<T> readKeys(Url endpoint, Duration deadline, Function<KeySpace, T> reading) {
        return Optional.empty();
    }

    @Override
    public StoredMembers readStoredMembers(Url endpoint, Duration deadline) {
        return new StoredMembers.Unread("the test has no database");
    }

    @Override
    public Probe.Result probeAdminRights(Url endpoint, Duration deadline) {
        return new Probe.Result.Met();
    }

    @Override
    public Vitals readVitals(Url endpoint, Set<Vitals.Part> parts, Duration deadline) {
        if (!parts.contains(Vitals.Part.FOLLOWERS)) {
            return vitals;
        }
        var known = members.keySet().stream().map(ScriptedEtcd::idOf).collect(Collectors.toSet());
        var running = members.keySet().stream().filter(this::isRunning).map(ScriptedEtcd::idOf);
        return vitals.withContents(
                Contents.UNKNOWN.withFollowers(new Contents.Followers(known, running.collect(Collectors.toSet()))));
    }

    @Override
    public List<Snapshot> listSnapshots() {
        return snapshots;
    }

    @Override
    public boolean isIntact(Snapshot snapshot) {
        return snapshots.contains(snapshot);
    }

    @Override
    public Optional<StoredChange> readLastChange(Snapshot snapshot) {
        return Optional.empty();
    }

    @Override
    public CallOutcome save(EtcdCall.Save call, Url via, Duration still, TransferListener transfer) {
        return new CallOutcome.Refused("the test has no database");
    }

    @Override
    public ChangeWatch openChangeWatch(Url endpoint) throws IOException {
        throw new IOException("the test has no database");
    }

    @Override
    public KeyValueReader openKeyReader(Url endpoint, Duration deadline) throws IOException {
        throw new IOException("the script has no keys");
    }
}
