package dev.quorate.core.cluster;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Launch;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.members.Evidence;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.cluster.snapshots.SnapshotScheduleState;
import dev.quorate.core.cluster.versions.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// A hand-built look at a cluster: healthy voters on 10.0.1.1 and up, each on a host with a unit and its data. The
/// first voter leads. A test changes only the facts that it is about.
public final class Scene {
    public static final Instant AT = Instant.parse("2026-11-22T02:11:40Z");
    public static final ClusterName NAME = new ClusterName("prod-eu");
    public static final ClusterId CLUSTER = new ClusterId(0x181c969f82c4656L);

    private final TreeMap<Integer, Member> members = new TreeMap<>();
    private final Map<Integer, UnaryOperator<EndpointView>> bent = new HashMap<>();
    private final TreeMap<Integer, SceneHost> hosts = new TreeMap<>();
    private final Set<Integer> unconfigured = new HashSet<>();
    private final List<Alarm> alarms = new ArrayList<>();
    private final Map<Integer, Version> versions = new HashMap<>();
    private List<Snapshot> snapshots = List.of();
    private Examination exam = Examination.NONE;
    private ChangeLogState changeLog = ChangeLogState.OFF;
    private Lineage lineage = Lineage.UNKNOWN;
    private boolean secure;
    private int leader = 1;
    private long term = 7;
    private long revision = 41;

    private Scene(int voters) {
        for (var number = 1; number <= voters; number++) {
            members.put(number, member(number, "node" + number, false));
            hosts.put(number, new SceneHost(number));
        }
    }

    public static Scene of(int voters) {
        return new Scene(voters);
    }

    /// Returns an id above 2^63, as half of all real ids are.
    public static MemberId id(int number) {
        return new MemberId(0xa1b2c3d4e5f60000L + number);
    }

    public static Address address(int number) {
        return new Address("10.0.1." + number);
    }

    public static Url peer(int number) {
        return new Url("http", "10.0.1." + number, 2380);
    }

    public static Url client(int number) {
        return new Url("http", "10.0.1." + number, 2379);
    }

    /// Lists a member under this name (empty if it never started). The member answers unless it is silenced.
    public Scene with(int number, String name, boolean learner) {
        members.put(number, member(number, name, learner));
        hosts.putIfAbsent(number, new SceneHost(number));
        return this;
    }

    public Scene learner(int number) {
        return with(number, "node" + number, true);
    }

    public Scene unstarted(int number) {
        return with(number, "", false).silent(number);
    }

    public Scene member(int number, Member member) {
        members.put(number, member);
        return this;
    }

    public Scene gone(int number) {
        members.remove(number);
        return silent(number);
    }

    public Scene silent(int number) {
        return silent(number, EndpointView.Silence.REFUSED, "connection refused");
    }

    public Scene silent(int number, EndpointView.Silence kind, String why) {
        return endpoint(number, view -> EndpointView.Silent.of(view.endpoint(), view.evidence(), kind, why));
    }

    public Scene endpoint(int number, UnaryOperator<EndpointView> bend) {
        bent.merge(number, bend, (one, other) -> view -> other.apply(one.apply(view)));
        return this;
    }

    public Scene status(int number, UnaryOperator<EndpointView.Status> bend) {
        return endpoint(
                number,
                view -> view instanceof EndpointView.Answered(var url, var evidence, var status, var reading)
                        ? new EndpointView.Answered(url, evidence, bend.apply(status), reading)
                        : view);
    }

    public Scene reading(int number, EndpointView.Reading reading) {
        return endpoint(
                number,
                view -> view instanceof EndpointView.Answered(var url, var evidence, var status, _)
                        ? new EndpointView.Answered(url, evidence, status, reading)
                        : view);
    }

    /// Sets the revision of this member alone.
    public Scene at(int number, long own) {
        return endpoint(
                number,
                view -> view instanceof EndpointView.Answered(var url, var evidence, var was, var reading)
                        ? new EndpointView.Answered(
                                url,
                                evidence,
                                was.withRevision(own),
                                reading instanceof EndpointView.Current(_, var listed, var raised)
                                        ? new EndpointView.Current(own, listed, raised)
                                        : reading)
                        : view);
    }

    public Scene host(int number, Consumer<SceneHost> bend) {
        bend.accept(hosts.computeIfAbsent(number, SceneHost::new));
        return this;
    }

    public Scene withoutHost(int number) {
        hosts.remove(number);
        return this;
    }

    /// Keeps the member in the list, but configures neither an endpoint nor a host for it.
    public Scene unconfigured(int number) {
        unconfigured.add(number);
        return withoutHost(number);
    }

    /// Makes all members use https. The hosts' settings must be changed separately.
    public Scene secure() {
        secure = true;
        return this;
    }

    public Scene alarm(MemberId member, Alarm.Kind kind) {
        alarms.add(new Alarm(member, kind));
        return this;
    }

    public Scene leads(int number) {
        leader = number;
        return this;
    }

    public Scene term(long now) {
        term = now;
        return this;
    }

    public Scene revision(long now) {
        revision = now;
        return this;
    }

    public Scene version(int number, String version) {
        versions.put(number, Version.parse(version).orElseThrow());
        return this;
    }

    public Scene snapshot(Snapshot... newestFirst) {
        snapshots = List.of(newestFirst);
        return this;
    }

    /// The first member has shown this command line.
    public Scene launched(Launch.Kind kind) {
        var vitals = Vitals.NONE.withLaunch(Optional.of(new Launch(kind, Optional.empty())));
        exam = exam.withEndpoints(Map.of(client(1), vitals));
        return this;
    }

    public ClusterState state() {
        var numbers = new TreeSet<>(members.keySet());
        numbers.addAll(bent.keySet());
        numbers.removeAll(unconfigured);
        return ClusterState.of(
                        NAME,
                        AT,
                        numbers.stream().map(this::view).toList(),
                        hosts.values().stream().map(SceneHost::view).toList(),
                        snapshots)
                .withExam(exam)
                .withLineage(lineage)
                .withSchedule(SnapshotScheduleState.UNKNOWN.withChangeLog(changeLog));
    }

    public Scene lineage(Lineage known) {
        lineage = known;
        return this;
    }

    /// A minute ago the bot found that the cluster had fallen from this revision to 25.
    public Scene lostDataAt(long had) {
        var lost = new Sighting(CLUSTER, had, had + 10, AT.minusSeconds(120));
        var found = new Sighting(CLUSTER, 25, 30, AT.minusSeconds(60));
        var fork = new HistoryBreak.Fork(0, 26, lost.at());
        lineage = lineage.withContinuity(new Continuity.Broken(new HistoryBreak(
                lost,
                found,
                found.at(),
                HistoryBreak.Sign.LOWER_REVISION,
                fork,
                Set.of(),
                Set.of(),
                Map.of(),
                Map.of(),
                Map.of())));
        return this;
    }

    /// The member names the leader, but stays in an older term, with a log that ends at index 30.
    public Scene ignoresLeader(int number, long applied, long ownRevision) {
        return status(
                        number,
                        was -> was.withTerm(6)
                                .withRaftIndex(30)
                                .withAppliedIndex(applied)
                                .withLearner(false)
                                .withRevision(ownRevision)
                                .withV2(V2Store.OFF))
                .reading(number, EndpointView.NotCurrent.of("its read timed out"));
    }

    public Scene changeLog(ChangeLogState known) {
        changeLog = known;
        return this;
    }

    public Scene exam(Examination done) {
        exam = done;
        return this;
    }

    /// Returns the health, for tests that know that it is clear.
    public ClusterHealth.Clear clear() {
        return (ClusterHealth.Clear) ClusterHealth.of(state());
    }

    private EndpointView view(int number) {
        var evidence = new Evidence(AT, spoken(client(number)).toString(), Duration.ofMillis(12));
        var learner = members.containsKey(number) && members.get(number).learner();
        var status = new EndpointView.Status(
                CLUSTER,
                id(number),
                versions.getOrDefault(number, new Version(3, 4, 23)),
                id(leader),
                term,
                revision + 10,
                revision + 10,
                20_480,
                16_384,
                learner,
                revision,
                V2Store.OFF);
        EndpointView view = new EndpointView.Answered(
                spoken(client(number)),
                evidence,
                status,
                learner
                        ? EndpointView.NotCurrent.of("it is a learner")
                        : new EndpointView.Current(
                                revision,
                                members.values().stream().map(this::spoken).toList(),
                                alarms));
        return bent.getOrDefault(number, same -> same).apply(view);
    }

    private Url spoken(Url url) {
        return secure ? new Url("https", url.host(), url.port()) : url;
    }

    private Member spoken(Member member) {
        return member.withPeerUrls(member.peerUrls().stream().map(this::spoken).toList())
                .withClientUrls(member.clientUrls().stream().map(this::spoken).toList());
    }

    private static Member member(int number, String name, boolean learner) {
        return Member.of(
                id(number), name, List.of(peer(number)), name.isEmpty() ? List.of() : List.of(client(number)), learner);
    }

    public Scene takes(int number, Duration time) {
        return endpoint(
                number,
                view -> view instanceof EndpointView.Answered(var url, var evidence, var status, var reading)
                        ? new EndpointView.Answered(
                                url, new Evidence(evidence.at(), url.toString(), time), status, reading)
                        : view);
    }
}
