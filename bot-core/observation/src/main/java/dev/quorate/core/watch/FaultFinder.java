package dev.quorate.core.watch;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.detect.certificates.CertificateExpiry;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.watch.alert.AlertText;
import dev.quorate.core.watch.polling.FaultKeys;
import dev.quorate.core.watch.polling.PollResult;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the faults in a poll, and how long each must last before people are called. The findings on a member that is
/// down belong to the notice on that member, and hold back no others.
record FaultFinder(PollResult poll, CallRules rules) {

    /// For what does not hurt clients yet, and for load, which comes and goes.
    static final Duration LONG_GRACE = Duration.ofMinutes(2);

    /// Whether the poll tells anything about this topic. What a missing member hides is neither begun nor ended.
    boolean canJudge(IncidentTopic topic) {
        return coversTopic(topic) || (hasClearHealth() && findOwnFindings().containsKey(topic));
    }

    /// Whether the poll would show a fault on these hosts.
    boolean seesAll(Set<String> hosts) {
        return hasClearHealth() && Collections.disjoint(hosts, findHiddenHosts());
    }

    private boolean coversTopic(IncidentTopic topic) {
        return topic.equals(IncidentTopic.MEMBERS)
                || topic.equals(AlertText.OTHER_TOPIC)
                || (hasClearHealth()
                        && (topic.isAboutData()
                                || topic.isAboutSnapshots()
                                || findHiddenHosts().isEmpty()));
    }

    private Set<String> findHiddenHosts() {
        var hidden = poll.unavailableHosts();
        hidden.addAll(rules.quietHosts());
        return hidden;
    }

    /// Returns the findings that need a notice of their own, by their topic.
    Map<IncidentTopic, List<Finding>> findOwnFindings() {
        return poll.findings().stream()
                .filter(finding -> countsAsFault(finding) && needsOwnNotice(finding))
                .collect(Collectors.groupingBy(IncidentTopic::of));
    }

    /// What keeps the bot from a member is told with that member. No `quiet member` excuses a fault of the data.
    boolean needsOwnNotice(Finding finding) {
        var topic = IncidentTopic.of(finding);
        if (topic.isAboutData() || topic.isAboutSnapshots()) {
            return true;
        }
        var unavailable = poll.unavailableHosts();
        if (finding.layer() == Layer.BOT) {
            return unavailable.isEmpty();
        }
        return !(finding.subject() instanceof Subject.Host(var host)
                && (unavailable.contains(host.value())
                        || (rules.quietHosts().contains(host.value()) && finding.layer() != Layer.DATA)));
    }

    private boolean hasClearHealth() {
        return ClusterHealth.of(poll.seen()) instanceof ClusterHealth.Clear;
    }

    Map<IncidentTopic, ActiveFault> findAll() {
        var all = new HashMap<IncidentTopic, ActiveFault>();
        findOwnFindings().forEach((topic, findings) -> {
            if (hasClearHealth() && !topic.equals(IncidentTopic.MEMBERS)) {
                all.put(topic, toFault(topic, findings));
            }
        });
        new MemberFaultFinder(poll, rules).find().ifPresent(fault -> all.put(IncidentTopic.MEMBERS, fault));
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
            return ActiveFault.of(Map.of(topic.name(), Duration.ZERO), topic.name(), Urgency.NONE);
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
                var reached = CertificateExpiry.worstStage(finding.subject(), poll.seen());
                var prefix = finding.code().id() + "/" + finding.subject().word() + "/";
                Stream.of(CertificateExpiry.Stage.values())
                        .filter(stage -> stage != CertificateExpiry.Stage.FRESH && stage.compareTo(reached) <= 0)
                        .forEach(stage -> marks.put(prefix + stage.maxTimeLeft().toDays(), LONG_GRACE));
            } else {
                var kind = topic.equals(IncidentTopic.DIFFERENT_DATA)
                        ? topic.name()
                        : finding.code().id();
                var key = kind + "/" + finding.subject().word() + "/"
                        + finding.severity().word();
                marks.put(key, finding.severity() == Severity.CRITICAL ? rules.brief() : LONG_GRACE);
            }
        }
        var signs = findings.stream()
                .map(finding -> finding.code().id() + "/" + finding.subject().word())
                .sorted()
                .collect(Collectors.joining(" "));
        var isPartial = !coversTopic(topic);
        return new ActiveFault(marks, _ -> isPartial, signs, urgencyOf(topic, findings), false);
    }

    /// A critical finding about the data is an alarm that stops all writes, or a loss.
    private Urgency urgencyOf(IncidentTopic topic, List<Finding> findings) {
        if (findings.stream().anyMatch(finding -> finding.severity() == Severity.CRITICAL)) {
            return topic.isAboutData() ? Urgency.OUTAGE : Urgency.CRITICAL;
        }
        var isUrgent = findings.stream()
                .anyMatch(finding -> finding.matters()
                        || CertificateExpiry.worstStage(finding.subject(), poll.seen())
                                == CertificateExpiry.Stage.URGENT);
        return isUrgent ? Urgency.WARNING : Urgency.NONE;
    }
}
