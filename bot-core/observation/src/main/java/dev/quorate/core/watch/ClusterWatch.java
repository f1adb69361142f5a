package dev.quorate.core.watch;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.notice.PodNames;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.question.StatusHeadline;
import dev.quorate.core.watch.alert.AlertRouter;
import dev.quorate.core.watch.alert.AlertText;
import dev.quorate.core.watch.alert.FiringAlert;
import dev.quorate.core.watch.alert.FiringAlertStore;
import dev.quorate.core.watch.alert.IncomingAlert;
import dev.quorate.core.watch.polling.BackgroundObserver;
import dev.quorate.core.watch.polling.ClusterHistory;
import dev.quorate.core.watch.polling.EndpointPoller;
import dev.quorate.core.watch.polling.FaultKeys;
import dev.quorate.core.watch.polling.PollResult;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Watches one cluster. One thread calls `runRound`; any may ask for the view or bring alerts.
final class ClusterWatch implements FaultEscalator.Explainer {

    /// The schedule tries again within five minutes, and the snapshot takes its time.
    private static final Duration SNAPSHOT_GRACE = Duration.ofMinutes(10);

    private final ClusterReader cluster;
    private final Watch.SharedParts sharedParts;
    private final BotNetworkWatch network;
    private final ClusterHistory history;
    private final EndpointPoller poller;
    private final BackgroundObserver background;
    private final FaultDiagnoser faultDiagnoser;
    private final FiringAlertStore alerts;
    private final IncidentNotifier incidentNotifier;
    private final FaultEscalator faultEscalator;
    private final HostWatch hosts;
    private final PlannedStopWatch stops;
    private final HostReadings readings = new HostReadings();
    private final AtomicBoolean hasNewAlert = new AtomicBoolean();
    private final AtomicBoolean isSuspect = new AtomicBoolean();

    private volatile Optional<PollResult> poll = Optional.empty();
    private volatile Optional<Instant> quietUntil = Optional.empty();
    private volatile Map<String, Instant> quietMembers = Map.of();
    /// Of the round under way: the alerts that it checks, and the topics in which it has found something.
    private List<FiringAlert> alertsToCheck = List.of();

    private Set<IncidentTopic> faultyTopics = Set.of();
    private Optional<Duration> lastOutage = Optional.empty();
    /// The hosts on which each topic had a finding when they were last seen.
    private final Map<IncidentTopic, Set<String>> faultyHosts = new HashMap<>();

    /// `phase`, from 0 to 1, is the cluster's place among all that are watched.
    ClusterWatch(
            ClusterReader cluster,
            Watch.SharedParts sharedParts,
            BotNetworkWatch network,
            Duration firstSample,
            double phase) {
        this.cluster = cluster;
        this.network = network;
        this.sharedParts = sharedParts;
        var around = sharedParts.around();
        var inventory = cluster.inventory();
        history = new ClusterHistory(cluster.names()::urlToDial);
        poller = new EndpointPoller(cluster, around, history, sharedParts.pacing(), firstSample);
        background = new BackgroundObserver(cluster, around, history, sharedParts.pacing(), sharedParts.threads());
        faultDiagnoser = new FaultDiagnoser(cluster, sharedParts, background, readings);
        alerts = new FiringAlertStore(name(), around);
        var onCall = sharedParts.settings().onCall().getOrDefault(name(), Set.of());
        incidentNotifier = new IncidentNotifier(
                name().value(), name().value(), inventory.rooms(), onCall, PodNames.of(inventory), sharedParts);
        hosts = new HostWatch(cluster, sharedParts, incidentNotifier, phase);
        stops = new PlannedStopWatch(name(), sharedParts.quiets(), around.store());
        faultEscalator = new FaultEscalator(incidentNotifier, this, sharedParts.pollInterval());
    }

    ClusterName name() {
        return cluster.inventory().name();
    }

    /// Returns whether the next round should come at once.
    boolean receiveAlerts(List<IncomingAlert> sent) {
        var anyNew = alerts.receive(sent, alert -> AlertRouter.findHost(alert, cluster));
        if (anyNew) {
            hasNewAlert.set(true);
        }
        return anyNew;
    }

    /// A process that dies breaks its connection, long before the next observation is due.
    void onDisconnect(Runnable wake) {
        cluster.etcd().onDisconnect(() -> {
            isSuspect.set(true);
            poller.prioritize();
            wake.run();
        });
    }

    /// Whether the bot was too slow for a member at the last observation.
    boolean wasBotTooSlow() {
        return poll.stream()
                .anyMatch(now -> !now.silentHosts(EndpointView.Silence.BOT_LATE).isEmpty());
    }

    boolean hasObserved() {
        return poll.isPresent();
    }

    boolean seesCluster() {
        return poll.filter(PollResult::isConclusive).isPresent();
    }

    boolean isQuiet() {
        return quietUntil.isPresent();
    }

    /// Returns how soon after the beginning of this round the next one is due.
    Duration runRound() throws InterruptedException {
        sharedParts.histories().restoreOnce(name(), history);
        var clock = sharedParts.clock();
        var elapsed = clock.elapsed();
        var fresh = hasNewAlert.getAndSet(false);
        // Read before the observation, so that no alert is judged by an observation that is older than it.
        var firing = alerts.listFiring();
        var now = poller.poll(fresh, isSuspect.getAndSet(false));
        var took = clock.elapsed().minus(elapsed);
        background.beginRound();
        poll = Optional.of(now);
        stops.updateQuietPeriods(now);
        readings.notePoll(now.seen());
        faultDiagnoser.notePoll(now);
        quietUntil = sharedParts.quiets().quietUntil(name());

        quietMembers = sharedParts.quiets().quietMembers(name());
        var judge = new FaultFinder(now, callRules());
        var faults = judge.findAll();
        faultyTopics = Set.copyOf(faults.keySet());
        if (isCutOffWithOthers(faults)) {
            faults.replaceAll((_, fault) -> fault.asExcused());
        }
        excuseSnapshotAfterOutage(faults, elapsed);
        addAlerts(faults, firing, judge);
        faults.putAll(hosts.findFaults(now, quietMembers.keySet()));
        if (!sharedParts.settings().notifiesAbout(name())) {
            faults.replaceAll((_, fault) -> fault.withoutUrgency());
        }
        Predicate<IncidentTopic> muted = topic -> quietUntil.isPresent()
                || !(sharedParts.settings().notifiesAbout(name()) || isAlerted(topic, firing, judge));
        noteFaultyHosts(judge);
        Predicate<IncidentTopic> judged = topic -> (judge.canJudge(topic)
                        || (faultyHosts.containsKey(topic) && judge.seesAll(faultyHosts.getOrDefault(topic, Set.of()))))
                && !(topic.equals(IncidentTopic.LOAD) && faultyTopics.contains(topic) && poller.isSampleOverdue());
        var due = faultEscalator.evaluate(new FaultEscalator.Round(
                faults,
                topic -> topic.isAboutHosts() ? hosts.canJudge(topic) : judged.test(topic),
                muted,
                elapsed,
                now.seen().at()));
        sharedParts.recorder().addOpenPlans(name());
        sharedParts.recorder().flush();
        var members = faults.get(IncidentTopic.MEMBERS);
        return nextRoundDelay(due, took, members != null && !members.marks().isEmpty());
    }

    private CallRules callRules() {
        return new CallRules(
                sharedParts.pollInterval(),
                sharedParts.settings().memberDownDelay(name()),
                quietMembers.keySet(),
                sharedParts.watchesSeveral());
    }

    /// A member that is down keeps only those notices open that were about it too.
    private void noteFaultyHosts(FaultFinder judge) {
        faultyHosts.values().forEach(hosts -> hosts.removeIf(host -> judge.seesAll(Set.of(host))));
        judge.findOwnFindings().forEach((topic, findings) -> {
            var hosts = faultyHosts.computeIfAbsent(topic, _ -> new HashSet<>());
            findings.stream()
                    .map(Finding::subject)
                    .filter(Subject.Host.class::isInstance)
                    .map(Subject::word)
                    .forEach(hosts::add);
        });
    }

    /// Who was told of an outage needs no second notice on the snapshots that it has cost.
    private void excuseSnapshotAfterOutage(Map<IncidentTopic, ActiveFault> faults, Duration elapsed) {
        var members = faults.get(IncidentTopic.MEMBERS);
        if (members != null
                && members.marks().keySet().stream().anyMatch(FaultKeys::isOutage)
                && incidentNotifier.findOpenNotice(IncidentTopic.MEMBERS).isPresent()) {
            lastOutage = Optional.of(elapsed);
        }
        if (lastOutage.isPresent() && elapsed.minus(lastOutage.get()).compareTo(SNAPSHOT_GRACE) < 0) {
            faults.computeIfPresent(IncidentTopic.LATE_SNAPSHOT, (_, late) -> late.asExcused());
            faults.computeIfPresent(IncidentTopic.LATE_CHANGE_LOG, (_, late) -> late.asExcused());
        }
    }

    /// While a call is about to be due, extra polls tell one fault that lasts from two short ones. None may delay
    /// the one that is `due`.
    private Duration nextRoundDelay(Optional<Duration> due, Duration took, boolean isUnwell) {
        var every = sharedParts.pollInterval();
        var soon = every.dividedBy(5);
        if (background.isUnderWay() || (isUnwell && due.isPresent())) {
            isSuspect.set(true);
            return due.filter(time -> time.compareTo(soon.plus(took.multipliedBy(2))) < 0)
                    .orElse(soon);
        }
        return due.orElse(every);
    }

    /// An alert that cannot be checked while a member is down is answered with that member.
    private boolean isAlerted(IncidentTopic topic, List<FiringAlert> firing, FaultFinder judge) {
        return !alertsOn(topic).isEmpty()
                || (topic.equals(IncidentTopic.MEMBERS)
                        && firing.stream().anyMatch(alert -> !judge.canJudge(alert.topic())));
    }

    /// A cluster whose silence people know of already says nothing about the bot's network.
    private boolean isCutOffWithOthers(Map<IncidentTopic, ActiveFault> faults) {
        var members = faults.get(IncidentTopic.MEMBERS);
        var isSilent = members != null && members.marks().containsKey(FaultKeys.SILENCE);
        var isKnown = incidentNotifier.findOpenNotice(IncidentTopic.MEMBERS).stream()
                .anyMatch(posted -> posted.coversFault(FaultKeys.SILENCE));
        var counts = isSilent
                && !isKnown
                && quietUntil.isEmpty()
                && sharedParts.settings().notifiesAbout(name());
        return network.noteSilence(name(), counts);
    }

    private void addAlerts(Map<IncidentTopic, ActiveFault> faults, List<FiringAlert> firing, FaultFinder judge) {
        Predicate<FiringAlert> borneOut = alert -> belongsToLastIncident(alert, alert.topic())
                // A member that is down sets off the alerts on failed requests and leader changes too.
                || (alert.topic().equals(IncidentTopic.LOAD) && belongsToLastIncident(alert, IncidentTopic.MEMBERS))
                || (poll.orElseThrow().planned().isExecuting() && alert.topic().equals(IncidentTopic.MEMBERS));
        alerts.confirm(borneOut);
        alertsToCheck = firing.stream()
                .filter(alert -> judge.canJudge(alert.topic()))
                .filter(alert -> faultyTopics.contains(alert.topic()) || !(alert.confirmed() || borneOut.test(alert)))
                .toList();
        alertsToCheck.stream()
                .collect(Collectors.groupingBy(FiringAlert::topic))
                .forEach((topic, same) -> {
                    var names = AlertText.joinNames(same) + same.size();
                    var isNew = incidentNotifier.findOpenNotice(topic).isEmpty();
                    faults.merge(
                            topic,
                            ActiveFault.of(Map.of(FaultKeys.ONLY_ALERTS, Duration.ZERO), names, Urgency.NONE),
                            (seen, _) -> seen.withAlerts(
                                    names, isNew && same.stream().anyMatch(alert -> !alert.confirmed())));
                });
    }

    /// Prometheus looks back, and Alertmanager waits, so an alert can arrive when its cause is over.
    private boolean belongsToLastIncident(FiringAlert alert, IncidentTopic topic) {
        return incidentNotifier
                .findNotice(topic)
                .filter(posted -> !posted.isOnlyAlerts())
                .filter(posted -> posted.ended()
                        .map(ended -> alert.startsAt().isBefore(ended.plus(sharedParts.pollInterval())))
                        .orElse(true))
                .isPresent();
    }

    private List<FiringAlert> alertsOn(IncidentTopic topic) {
        return alertsToCheck.stream()
                .filter(alert -> alert.topic().equals(topic))
                .toList();
    }

    @Override
    public Optional<FaultExplanation> explain(FaultEscalator.FaultToExplain subject) throws InterruptedException {
        var now = poll.orElseThrow();
        var topic = subject.topic();
        var explanation = topic.isAboutHosts()
                ? Optional.of(hosts.explain(topic, subject.fault()))
                : faultyTopics.contains(topic)
                        ? faultDiagnoser
                                .diagnose(subject, now, callRules())
                                .map(causes ->
                                        causes.mapReport(report -> AlertText.addToReport(report, alertsOn(topic))))
                        : Optional.of(FaultExplanation.of(
                                subject.fault(), AlertText.reportUnconfirmed(topic, alertsOn(topic), now)));
        // In a room with several clusters, a command must say which one it means.
        return explanation.map(words ->
                sharedParts.sharesRoom(name()) ? words.mapCommands(command -> command + " on " + name()) : words);
    }

    @Override
    public String describeState(IncidentTopic topic) {
        if (topic.isAboutHosts()) {
            return hosts.describeEnd(topic);
        }
        return topic.equals(AlertText.OTHER_TOPIC) ? AlertText.SOURCE + " no longer reports it." : describeState();
    }

    @Override
    public boolean needsAttention() {
        return poll.filter(now -> !Findings.areHealthy(
                        now.seen(), faultDiagnoser.currentAdvice(now).findings()))
                .isPresent();
    }

    private String describeState() {
        return poll.map(now -> StatusHeadline.of(
                        now.seen(), faultDiagnoser.currentAdvice(now).findings()))
                .orElse("I have not observed " + name() + " yet.");
    }

    /// The headline tells of the members. Any other topic adds its finding, or two incidents would read the same.
    String describeNow(IncidentTopic topic) {
        var own = poll.stream()
                .flatMap(now -> FaultDiagnoser.findingsOn(topic, now.findings()).stream())
                .filter(_ -> !topic.equals(IncidentTopic.MEMBERS))
                .findFirst();
        return describeState() + own.map(finding -> " " + finding.summary()).orElse("");
    }

    List<String> describeOpenNotices() {
        return incidentNotifier.describeOpen();
    }

    Optional<ChangeLogState.Position> findRevisionAt(Instant time) {
        return history.findRevisionAt(time);
    }

    Past past() {
        return history.past().withDisks(hosts.diskReadings());
    }

    ClusterState addHostReadings(ClusterState seen) {
        return readings.exchange(seen);
    }

    ClusterStatus status() {
        var now = poll;
        return new ClusterStatus(
                cluster.inventory(),
                sharedParts.settings().notifiesAbout(name()),
                now.map(PollResult::seen),
                describeState(),
                now.map(faultDiagnoser::currentAdvice)
                        .orElse(new Advice(List.of(), Optional.empty(), Optional.empty())),
                history.past(),
                quietUntil,
                quietMembers);
    }
}
