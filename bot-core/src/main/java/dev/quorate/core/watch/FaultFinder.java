package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.Metrics;
import dev.quorate.core.cluster.Vitals;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.watch.alert.AlertText;
import dev.quorate.core.watch.polling.FaultKeys;
import dev.quorate.core.watch.polling.IncidentTopic;
import dev.quorate.core.watch.polling.PollResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Finds the faults in a poll, and how long each must last before people are called. What the current step of a plan
/// explains is no fault.
///
/// - `brief`: how long a member may be away, as for a restart
/// - `crowded`: whether other clusters are watched, whose silence would put the fault with the bot
record FaultFinder(PollResult poll, Duration brief, boolean crowded) {

    /// For what does not hurt clients yet, and for load, which comes and goes.
    static final Duration LONG_GRACE = Duration.ofMinutes(2);
    /// The days before the end of a certificate at which the room is told. People are only called at the last.
    private static final List<Integer> EXPIRY_NOTICE_DAYS = List.of(30, 7, 2);

    private static final Duration DEFRAG_GRACE = Duration.ofMinutes(10);
    /// The other clusters are observed a little later, and their deadlines must pass too.
    private static final Duration OTHER_CLUSTERS_GRACE = Duration.ofSeconds(5);

    /// Whether the poll tells anything about this topic. What a missing member hides is neither begun nor ended.
    boolean canJudge(IncidentTopic topic) {
        var own = poll.findings().stream()
                .filter(finding -> IncidentTopic.of(finding).equals(topic));
        return coversTopic(topic) || (hasClearHealth() && own.anyMatch(this::needsOwnNotice));
    }

    private boolean coversTopic(IncidentTopic topic) {
        return topic.equals(IncidentTopic.MEMBERS)
                || topic.equals(AlertText.OTHER_TOPIC)
                || PollResult.areAllHealthy(poll.seen())
                || ((topic.isAboutData() || topic.isAboutSnapshots()) && hasClearHealth());
    }

    /// The causes of a member's absence belong to the notice on that member.
    private boolean needsOwnNotice(Finding finding) {
        return finding.severity() == Severity.CRITICAL
                && finding.layer() != Layer.BOT
                && !(finding.subject() instanceof Subject.Host(var host)
                        && PollResult.downHosts(poll.seen()).contains(host.value()));
    }

    private boolean hasClearHealth() {
        return poll.seen().health() instanceof ClusterHealth.Clear;
    }

    Map<IncidentTopic, ActiveFault> findAll() {
        var all = new HashMap<IncidentTopic, ActiveFault>();
        poll.findings().stream()
                .filter(FaultFinder::countsAsFault)
                .collect(Collectors.groupingBy(IncidentTopic::of))
                .forEach((topic, findings) -> {
                    if (canJudge(topic) && !topic.equals(IncidentTopic.MEMBERS)) {
                        all.put(topic, toFault(topic, findings));
                    }
                });
        findMemberFault().ifPresent(fault -> all.put(IncidentTopic.MEMBERS, fault));
        // Steps copy databases and change the leader.
        if (poll.planned().isExecuting()) {
            all.computeIfPresent(IncidentTopic.LOAD, (_, load) -> load.asExcused());
        }
        return all;
    }

    /// A run's thread speaks for itself. Of the notes, only the end of a certificate turns into an outage by waiting.
    static boolean countsAsFault(Finding finding) {
        return (finding.matters() || CertificateExpiry.isExpiringFinding(finding)) && !Findings.isAboutOpenRun(finding);
    }

    private ActiveFault toFault(IncidentTopic topic, List<Finding> findings) {
        if (topic.isAboutSnapshots()) {
            // The schedule has waited already, and nobody needs to get up for it.
            return new ActiveFault(Map.of(topic.name(), Duration.ZERO), topic.name(), Urgency.NONE);
        }
        var marks = new TreeMap<String, Duration>();
        for (var finding : findings) {
            if (topic.equals(IncidentTopic.LOAD)) {
                marks.put(topic.name(), LONG_GRACE);
            } else if (topic.equals(IncidentTopic.DELETED_KEYS)) {
                marks.put(FaultKeys.LOST_DATA + topic.name(), Duration.ZERO);
                var revision = poll.deletion().map(fall -> fall.after().revision());
                revision.ifPresent(number -> marks.put(FaultKeys.LOST_DATA + number, Duration.ZERO));
            } else if (!finding.matters()) {
                var days = CertificateExpiry.daysLeft(finding.subject(), poll.seen());
                var prefix = finding.code().id() + "/" + finding.subject().word() + "/";
                EXPIRY_NOTICE_DAYS.stream()
                        .filter(left -> days < left)
                        .forEach(left -> marks.put(prefix + left, LONG_GRACE));
            } else {
                var kind = topic.equals(IncidentTopic.DIFFERENT_DATA)
                        ? topic.name()
                        : finding.code().id();
                var key = kind + "/" + finding.subject().word() + "/"
                        + finding.severity().word();
                marks.put(key, finding.severity() == Severity.CRITICAL ? brief : LONG_GRACE);
            }
        }
        var signs = findings.stream()
                .map(finding -> finding.code().id() + "/" + finding.subject().word())
                .sorted()
                .collect(Collectors.joining(" "));
        return new ActiveFault(marks, _ -> !coversTopic(topic), signs, urgencyOf(topic, findings), false);
    }

    /// A critical finding about the data is an alarm that stops all writes, or a loss.
    private Urgency urgencyOf(IncidentTopic topic, List<Finding> findings) {
        if (findings.stream().anyMatch(finding -> finding.severity() == Severity.CRITICAL)) {
            return topic.isAboutData() ? Urgency.OUTAGE : Urgency.CRITICAL;
        }
        var isUrgent = findings.stream()
                .anyMatch(finding -> finding.matters()
                        || CertificateExpiry.daysLeft(finding.subject(), poll.seen()) < EXPIRY_NOTICE_DAYS.getLast());
        return isUrgent ? Urgency.WARNING : Urgency.NONE;
    }

    /// During a repair the cluster can look whole with a member less, so nothing is over before the run is.
    Optional<ActiveFault> findMemberFault() {
        if (PollResult.areAllHealthy(poll.seen())
                && poll.seen().exam().underWay().isEmpty()
                && poll.losses().isEmpty()) {
            return Optional.empty();
        }
        var marks = new TreeMap<String, Duration>();
        poll.losses().forEach(loss -> marks.put(loss, Duration.ZERO));
        if (hasClearHealth() || !poll.planned().outage()) {
            findOutage().ifPresent(outage -> marks.put(outage, outageGracePeriod(outage)));
            findFailedHosts().forEach(host -> marks.put(host, gracePeriod(host)));
        }
        var isLeftDown = hasClearHealth()
                && !poll.planned().isExecuting()
                && !poll.planned().down().isEmpty();
        return Optional.of(new ActiveFault(
                marks, this::mayFaultPersist, changeSignature(), urgencyOf(marks.keySet()), isLeftDown));
    }

    private Urgency urgencyOf(Set<String> marksOfMembers) {
        if (marksOfMembers.stream().anyMatch(FaultKeys::isOutageOrLoss)) {
            return Urgency.OUTAGE;
        }
        return marksOfMembers.stream().allMatch(this::isJoining) ? Urgency.WARNING : Urgency.CRITICAL;
    }

    private Optional<String> findOutage() {
        if (hasClearHealth() || poll.isHiddenBySlowBot()) {
            return Optional.empty();
        }
        if (poll.isSilent() && !isMajorityDefragging()) {
            return Optional.of(FaultKeys.SILENCE);
        }
        var refusing = poll.silentHosts(EndpointView.Silence.REFUSED).size();
        if (!poll.hostsDenyingBot().isEmpty()
                && 2 * refusing < poll.seen().endpoints().size()) {
            return Optional.of(FaultKeys.ACCESS_DENIED);
        }
        return Optional.of(poll.hasQuorumRead() ? FaultKeys.SPLIT : FaultKeys.QUORUM);
    }

    /// A member that the bot merely cannot see has no fault key, so that its death is still news.
    private Set<String> findFailedHosts() {
        var failed = PollResult.downHosts(poll.seen());
        failed.removeAll(poll.planned().down());
        poll.silentHosts(EndpointView.Silence.BOT_LATE).forEach(failed::remove);
        poll.hostsDenyingBot().forEach(failed::remove);
        return poll.isSilent() ? Set.of() : failed;
    }

    private boolean mayFaultPersist(String faultKey) {
        if (!hasClearHealth()) {
            return !(poll.hasQuorumRead() && FaultKeys.isOutage(faultKey));
        }
        var down = PollResult.downHosts(poll.seen());
        return down.contains(faultKey)
                || (faultKey.equals(FaultKeys.DATA_AHEAD)
                        && !down.isEmpty()
                        && !poll.planned().lostWrites());
    }

    /// A new term or process may mean other data, which is then compared with that of the members that are down.
    private String changeSignature() {
        var seen = poll.seen();
        var run = seen.exam().underWay();
        var plan = run.map(open -> open.plan() + "/" + open.state()).orElse("");
        var silences = seen.endpoints().stream()
                .map(view -> view instanceof EndpointView.Silent silent
                        ? silent.kind().name()
                        : "")
                .toList();
        var started = seen.answered().stream()
                .map(view ->
                        seen.exam().of(view.endpoint()).flatMap(Vitals::latest).flatMap(Metrics::started))
                .toList();
        return plan + PollResult.downHosts(seen) + silences + started
                + poll.losses().size() + "/" + (seen.health() instanceof ClusterHealth.Clear clear ? clear.term() : 0);
    }

    /// Long enough for an election with a split vote, or for the restart of a lone member.
    private Duration outageGracePeriod(String faultKey) {
        if (isMajorityDefragging()) {
            return DEFRAG_GRACE;
        }
        var election = brief.multipliedBy(3).dividedBy(5);
        return (crowded && faultKey.equals(FaultKeys.SILENCE)) ? election.plus(OTHER_CLUSTERS_GRACE) : election;
    }

    private boolean isMajorityDefragging() {
        return 2 * poll.defragmenting().size() > poll.seen().endpoints().size();
    }

    /// A learner has no vote, and whoever adds a member by hand needs a moment to start it.
    private Duration gracePeriod(String host) {
        if (poll.defragmenting().contains(host)) {
            return DEFRAG_GRACE;
        }
        return isJoining(host) ? LONG_GRACE : brief;
    }

    private boolean isJoining(String host) {
        return poll.seen().health() instanceof ClusterHealth.Clear clear
                && clear.members().stream()
                        .filter(member -> member.where().equals(host))
                        .allMatch(member -> member.learner() || !member.started());
    }
}
