package dev.quorate.core.detect.facts;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.members.ClientAccess;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.certificates.Contact;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.logs.LogLine;
import dev.quorate.core.cluster.logs.LogPattern;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.metrics.Histogram;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.metrics.Metrics;
import dev.quorate.core.cluster.pods.PodFacts;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// One endpoint, with all that an observation knows of the member behind it.
public record ObservedMember(ClusterState seen, ClusterHealth health, EndpointView view) {
    /// A line of the log that is older tells nothing about now.
    public static final Duration RECENT_LOG_WINDOW = Duration.ofMinutes(5);

    /// Start times are in whole seconds, and etcd opens its ports a moment later.
    private static final Duration TIME_TO_LISTEN = Duration.ofSeconds(3);

    public static List<ObservedMember> all(ClusterState seen) {
        var health = ClusterHealth.of(seen);
        return seen.endpoints().stream()
                .map(view -> new ObservedMember(seen, health, view))
                .toList();
    }

    public static Optional<ObservedMember> at(Address host, ClusterState seen) {
        return all(seen).stream().filter(member -> member.host().equals(host)).findFirst();
    }

    /// Returns `a, b and c`.
    public static String listHosts(List<ObservedMember> members) {
        return Amounts.list(members.stream().map(ObservedMember::host).toList());
    }

    /// Its host, or the label of a member that shares one. No facts of a host are found under a label, because they
    /// are those of one unit.
    public Address host() {
        return seen.nameOf(view);
    }

    public List<ObservedMember> others() {
        return seen.endpoints().stream()
                .filter(other -> !other.equals(view))
                .map(other -> new ObservedMember(seen, health, other))
                .toList();
    }

    public Vitals vitals() {
        return seen.exam().of(view.endpoint()).orElse(Vitals.NONE);
    }

    public Optional<HostView.UnitFacts> unit() {
        return seen.unit(host());
    }

    public Optional<HostExam> inspection() {
        return seen.exam().of(host());
    }

    public Optional<HostExam.EtcdProcess> process() {
        return inspection().flatMap(HostExam::process);
    }

    /// The IP addresses of its host; none if they were not read.
    public List<String> addresses() {
        return inspection().map(HostExam::addresses).orElse(List.of());
    }

    public boolean restartsOnEdit() {
        return hasUnit(unit -> unit.supervisor().restartsOnEdit());
    }

    public boolean hasUnit(Predicate<HostView.UnitFacts> test) {
        return unit().filter(test).isPresent();
    }

    /// What a TLS handshake at its client port has shown.
    public Optional<Contact.Tls> handshake() {
        return vitals().clientPort() instanceof Contact.Tls tls ? Optional.of(tls) : Optional.empty();
    }

    public Optional<EndpointView.Silent> silence() {
        return view instanceof EndpointView.Silent silent ? Optional.of(silent) : Optional.empty();
    }

    /// Returns the durations that were measured between the two samples.
    public Optional<Histogram> recentLatencies(Metric metric) {
        return vitals().gained().map(gain -> gain.timesOf(metric));
    }

    /// Returns the durations that were measured since its start.
    public Optional<Histogram> latenciesSinceStart(Metric metric) {
        return vitals().latest().map(sample -> sample.timesOf(metric));
    }

    public Optional<EndpointView.Status> status() {
        return view instanceof EndpointView.Answered answered ? Optional.of(answered.status()) : Optional.empty();
    }

    public Optional<MemberId> id() {
        return status().map(EndpointView.Status::memberId)
                .or(() -> seen.findMemberBehind(view, memberList()).map(Member::id));
    }

    /// Without a quorum, the last list that is known.
    public List<Member> memberList() {
        return switch (health) {
            case ClusterHealth.Clear clear -> clear.members();
            case ClusterHealth.NoQuorum _ -> TrustedMemberList.of(seen).members();
            case ClusterHealth.Blind _ -> List.of();
        };
    }

    public boolean isAnswering() {
        return view instanceof EndpointView.Answered;
    }

    /// Whether it has just read through the quorum.
    public boolean isServing() {
        return view instanceof EndpointView.Answered answered && answered.reading() instanceof EndpointView.Current;
    }

    /// Whether it answers the bot, and a client that connects for the first time fails.
    public boolean takesNoNewClient() {
        return new ClientAccess(seen).findObstacle(view).isPresent();
    }

    public boolean isSilent(EndpointView.Silence kind) {
        return view.isSilent(kind);
    }

    /// Whether its process lives, though it may be too slow to answer.
    public boolean isRunning() {
        return isAnswering() || vitals().latest().isPresent() || hasUnit(HostView.UnitFacts::running);
    }

    public boolean isLeader() {
        return health instanceof ClusterHealth.Clear clear && id().equals(Optional.of(clear.leader()));
    }

    public Optional<Long> latestValue(Metric metric) {
        return vitals().latest().flatMap(sample -> sample.of(metric));
    }

    /// Returns what a counter has gained between the two samples.
    public long increaseOf(Metric metric) {
        return vitals().gained().flatMap(gain -> gain.of(metric)).orElse(0L);
    }

    /// Whether this holds in every sample, and there are two. One alone may have caught a moment.
    public boolean holdsInAllSamples(Predicate<Metrics> test) {
        return vitals().samples().size() > 1 && vitals().samples().stream().allMatch(test);
    }

    /// The time between the two samples, as people read it.
    public String describeSampleSpan() {
        var samples = vitals().samples();
        return Amounts.duration(
                Duration.between(samples.getFirst().at(), samples.getLast().at()));
    }

    /// A figure from its last sample.
    public Clue sampleEvidence(String text) {
        return Clue.read(vitals().latest().map(Metrics::at).orElse(seen.at()), text);
    }

    /// Returns the recent lines of its log in which the pattern is found, the oldest first.
    public List<LogLine> searchLog(LogPattern pattern) {
        return searchLog(pattern, RECENT_LOG_WINDOW);
    }

    /// Returns those in which the pattern's first group is this value.
    public List<LogLine> searchLog(LogPattern pattern, String value) {
        return searchLog(pattern).stream()
                .filter(line -> pattern.captures(line, value))
                .toList();
    }

    public List<LogLine> searchLog(LogPattern pattern, Duration within) {
        var since = hostTime().minus(within);
        return seen.exam().log(host()).stream()
                .filter(line ->
                        line.at().isAfter(since) && line.source() == LogLine.Source.ETCD && pattern.matches(line))
                .toList();
    }

    /// Returns the newest recent line of its log with this pattern as evidence, if there is one.
    public List<Clue> logEvidence(LogPattern pattern) {
        return lastAsEvidence(searchLog(pattern));
    }

    /// Returns the newest of these lines as evidence, if there is one.
    public static List<Clue> lastAsEvidence(List<LogLine> lines) {
        return lines.isEmpty() ? List.of() : List.of(Clue.logged(lines.getLast()));
    }

    /// The time of the observation by the host's own clock, which dates its log and judges certificates.
    public Instant hostTime() {
        return seen.at().plus(skew());
    }

    /// How far the host's clock is ahead of the bot's; zero if it was not read.
    public Duration skew() {
        return seen.facts(host()).map(HostView.Facts::skew).orElse(Duration.ZERO);
    }

    public HostSettings settings() {
        return HostSettings.of(host(), seen);
    }

    public Optional<Instant> startedAt() {
        return vitals().latest().flatMap(Metrics::started);
    }

    /// Whether etcd has started only while the bot was looking, so that its silence says nothing about it now.
    public boolean hasStartedSinceSilence() {
        var inPod = seen.pod(host())
                .flatMap(PodFacts::status)
                .flatMap(status -> status.state() instanceof PodFacts.Running(var started)
                        ? Optional.of(started)
                        : Optional.empty());
        var started = inPod.or(() -> process().map(HostExam.EtcdProcess::started));
        return silence()
                .map(silent -> silent.evidence().at().plus(skew()).minus(TIME_TO_LISTEN))
                .flatMap(since -> started.filter(since::isBefore))
                .isPresent();
    }

    /// Whether its first sample was taken after this time of its host's clock.
    public boolean wasSampledAfter(Instant time) {
        return vitals().samples().stream()
                .allMatch(sample -> sample.at().plus(skew()).isAfter(time));
    }
}
