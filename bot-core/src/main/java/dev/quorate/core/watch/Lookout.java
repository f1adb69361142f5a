package dev.quorate.core.watch;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Past;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.question.StatusHeadline;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Watches one cluster. One thread calls `runRound`; any may ask for the view or bring alerts.
final class Lookout implements Incidents.Explainer {

    /// The schedule tries again within five minutes, and the snapshot takes its time.
    private static final Duration CATCHING_UP = Duration.ofMinutes(10);

    private final ClusterReader cluster;
    private final Watch.Common common;
    private final OwnNetwork network;
    private final History history;
    private final Glances poller;
    private final CloserLooks background;
    private final Explanations explanations;
    private final FiringAlerts alerts;
    private final Messages messages;
    private final Incidents incidents;
    private final AtomicBoolean hasNewAlert = new AtomicBoolean();
    private final AtomicBoolean isSuspect = new AtomicBoolean();

    private volatile Optional<Sight> poll = Optional.empty();
    private volatile Optional<Instant> quietUntil = Optional.empty();
    /// Of the round under way: the alerts that it checks, and the topics in which it has found something.
    private List<Firing> checked = List.of();

    private Set<Topic> found = Set.of();
    private Optional<Duration> lastOutage = Optional.empty();

    Lookout(ClusterReader cluster, Watch.Common common, OwnNetwork network, Duration firstSample) {
        this.cluster = cluster;
        this.network = network;
        this.common = common;
        var around = common.around();
        var inventory = cluster.inventory();
        history = new History(cluster.names()::urlToDial);
        poller = new Glances(cluster, around, history, common.pacing(), firstSample);
        background = new CloserLooks(cluster, around, history, common.pacing(), common.threads());
        explanations = new Explanations(cluster, common, background);
        alerts = new FiringAlerts(name(), around);
        messages = new Messages(
                name().value(),
                name().value(),
                inventory.rooms(),
                common.settings().onCall().getOrDefault(name(), Set.of()),
                common);
        incidents = new Incidents(messages, this, common.every());
    }

    ClusterName name() {
        return cluster.inventory().name();
    }

    /// Returns whether the next round should come at once.
    boolean take(List<Alert> sent) {
        var anyNew = alerts.take(sent, alert -> AlertOwners.host(alert, cluster));
        if (anyNew) {
            hasNewAlert.set(true);
        }
        return anyNew;
    }

    /// A process that dies breaks its connection, long before the next observation is due.
    void onDisconnect(Runnable wake) {
        cluster.etcd().onDisconnect(() -> {
            isSuspect.set(true);
            poller.hurry();
            wake.run();
        });
    }

    /// Whether the bot was too slow for a member at the last observation.
    boolean hasMissedMember() {
        return poll.filter(now -> !now.silent(EndpointView.Silence.BOT_LATE).isEmpty())
                .isPresent();
    }

    boolean hasLooked() {
        return poll.isPresent();
    }

    boolean seesCluster() {
        return poll.filter(Sight::showsCluster).isPresent();
    }

    boolean isQuiet() {
        return quietUntil.isPresent();
    }

    /// Returns how soon after the beginning of this round the next one is due.
    Duration round() throws InterruptedException {
        common.histories().restoreOnce(name(), history);
        var clock = common.clock();
        var elapsed = clock.elapsed();
        var fresh = hasNewAlert.getAndSet(false);
        // Read before the observation, so that no alert is judged by an observation that is older than it.
        var firing = alerts.now();
        var now = poller.next(fresh, isSuspect.getAndSet(false));
        var took = clock.elapsed().minus(elapsed);
        background.beginRound();
        poll = Optional.of(now);
        quietUntil = common.quiets().until(name());

        var judge = new Troubles(now, common.every(), common.isCrowded());
        var faults = judge.all();
        found = Set.copyOf(faults.keySet());
        if (isCutOffWithOthers(faults)) {
            faults.replaceAll((_, fault) -> fault.excused());
        }
        excuseSnapshotAfterOutage(faults, elapsed);
        addAlerts(faults, firing, judge);
        if (!common.settings().speaksOf(name())) {
            faults.replaceAll((_, fault) -> fault.withoutCall());
        }
        Predicate<Topic> muted = topic ->
                quietUntil.isPresent() || !(common.settings().speaksOf(name()) || isAlerted(topic, firing, judge));
        Predicate<Topic> judged = topic ->
                judge.judges(topic) && !(topic.equals(Topic.LOAD) && found.contains(topic) && poller.isSampleOverdue());
        var due = incidents.see(
                new Incidents.Look(faults, judged, muted, elapsed, now.seen().at()));
        common.recorder().addOpenPlans(name());
        common.recorder().store();
        var isUnwell = Optional.ofNullable(faults.get(Topic.MEMBERS))
                .filter(fault -> !fault.marks().isEmpty())
                .isPresent();
        return nextRound(due, took, isUnwell);
    }

    /// Who was told of an outage needs no second notice on the snapshots that it has cost.
    private void excuseSnapshotAfterOutage(Map<Topic, Trouble> faults, Duration elapsed) {
        var members = faults.get(Topic.MEMBERS);
        if (members != null
                && members.marks().keySet().stream().anyMatch(Marks::isOutage)
                && messages.of(Topic.MEMBERS).filter(IncidentMessage::isOpen).isPresent()) {
            lastOutage = Optional.of(elapsed);
        }
        if (lastOutage
                .filter(then -> elapsed.minus(then).compareTo(CATCHING_UP) < 0)
                .isPresent()) {
            faults.computeIfPresent(Topic.LATE_SNAPSHOT, (_, late) -> late.excused());
        }
    }

    /// While a call is about to be due, extra polls tell one fault that lasts from two short ones. None may delay
    /// the one that is `due`.
    private Duration nextRound(Optional<Duration> due, Duration took, boolean isUnwell) {
        var every = common.every();
        var soon = every.dividedBy(5);
        if (background.isUnderWay() || (isUnwell && due.isPresent())) {
            isSuspect.set(true);
            return due.filter(time -> time.compareTo(soon.plus(took.multipliedBy(2))) < 0)
                    .orElse(soon);
        }
        return due.orElse(every);
    }

    /// An alert that cannot be checked while a member is down is answered with that member.
    private boolean isAlerted(Topic topic, List<Firing> firing, Troubles judge) {
        return !alertsOn(topic).isEmpty()
                || (topic.equals(Topic.MEMBERS) && firing.stream().anyMatch(alert -> !judge.judges(alert.topic())));
    }

    /// A cluster whose silence people know of already says nothing about the bot's network.
    private boolean isCutOffWithOthers(Map<Topic, Trouble> faults) {
        var isSilent = Optional.ofNullable(faults.get(Topic.MEMBERS))
                .filter(fault -> fault.marks().containsKey(Marks.SILENCE))
                .isPresent();
        var isKnown = messages.of(Topic.MEMBERS)
                .filter(told -> told.isOpen() && told.knows(Marks.SILENCE))
                .isPresent();
        var counts = isSilent
                && !isKnown
                && quietUntil.isEmpty()
                && common.settings().speaksOf(name());
        return network.note(name(), counts);
    }

    private void addAlerts(Map<Topic, Trouble> faults, List<Firing> firing, Troubles judge) {
        Predicate<Firing> borneOut = alert -> isAboutTheLastIncident(alert, alert.topic())
                // A member that is down sets off the alerts on failed requests and leader changes too.
                || (alert.topic().equals(Topic.LOAD) && isAboutTheLastIncident(alert, Topic.MEMBERS))
                || (poll.orElseThrow().planned().isExecuting() && alert.topic().equals(Topic.MEMBERS));
        alerts.confirm(borneOut);
        checked = firing.stream()
                .filter(alert -> judge.judges(alert.topic()))
                .filter(alert -> found.contains(alert.topic()) || !(alert.confirmed() || borneOut.test(alert)))
                .toList();
        checked.stream().collect(Collectors.groupingBy(Firing::topic)).forEach((topic, same) -> {
            var names = AlertText.names(same) + same.size();
            var isNew = messages.of(topic).filter(IncidentMessage::isOpen).isEmpty();
            faults.merge(
                    topic,
                    new Trouble(Map.of(Marks.ONLY_ALERTS, Duration.ZERO), names, Urgency.NONE),
                    (seen, _) -> seen.withAlerts(names, isNew && same.stream().anyMatch(alert -> !alert.confirmed())));
        });
    }

    /// Prometheus looks back, and Alertmanager waits, so an alert can arrive when its cause is over.
    private boolean isAboutTheLastIncident(Firing alert, Topic topic) {
        return messages.of(topic)
                .filter(told -> !told.isOnlyAlerts())
                .filter(told -> told.ended()
                        .map(ended -> alert.startsAt().isBefore(ended.plus(common.every())))
                        .orElse(true))
                .isPresent();
    }

    private List<Firing> alertsOn(Topic topic) {
        return checked.stream().filter(alert -> alert.topic().equals(topic)).toList();
    }

    @Override
    public Optional<Explanation> explain(Incidents.Question question) throws InterruptedException {
        var now = poll.orElseThrow();
        var topic = question.topic();
        var explanation = found.contains(topic)
                ? explanations
                        .of(question, now)
                        .map(causes -> causes.reworded(report -> AlertText.beside(report, alertsOn(topic))))
                : Optional.of(Explanation.of(question.fault(), AlertText.alone(topic, alertsOn(topic), now)));
        // In a room with several clusters, a command must say which one it means.
        return explanation.map(
                words -> common.sharesRoom(name()) ? words.withCommands(command -> command + " on " + name()) : words);
    }

    @Override
    public String state(Topic topic) {
        return topic.equals(AlertText.OTHER) ? AlertText.SOURCE + " no longer reports it." : state();
    }

    private String state() {
        return poll.map(now ->
                        StatusHeadline.of(now.seen(), explanations.advice(now).findings()))
                .orElse("I have not looked at " + name() + " yet.");
    }

    List<String> openMessages() {
        return messages.open();
    }

    Past past() {
        return history.past();
    }

    ClusterView view() {
        var now = poll;
        return new ClusterView(
                cluster.inventory(),
                common.settings().speaksOf(name()),
                now.map(Sight::seen),
                state(),
                now.map(explanations::advice).orElse(new Advice(List.of(), Optional.empty())),
                history.past(),
                quietUntil);
    }
}
