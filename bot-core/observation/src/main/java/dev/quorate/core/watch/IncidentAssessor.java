package dev.quorate.core.watch;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.detect.Availability;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Subject;
import dev.quorate.core.incident.IncidentEvent;
import dev.quorate.core.incident.IncidentFault;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.incident.Service;
import dev.quorate.core.watch.polling.PollResult;
import java.util.List;
import java.util.Optional;

/// Turns a diagnosis into the values from which a post-mortem is written.
final class IncidentAssessor {
    private IncidentAssessor() {}

    /// `reported` are the findings of the notice, and `polled` those of the poll.
    static IncidentEvent.Assessed assess(
            IncidentTopic topic, ClusterState seen, List<Finding> reported, List<Finding> polled) {
        var faults = reported.stream().filter(FaultFinder::countsAsFault).toList();
        // An incident of the backups counts no members, so that it takes no turn when one fails.
        return new IncidentEvent.Assessed(
                Service.of(Availability.of(seen, reported.isEmpty() ? polled : reported)),
                ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear && !topic.isAboutSnapshots()
                        ? clear.quorum()
                        : new Quorum(0, 0),
                faults.stream()
                        .filter(finding -> belongsTo(topic, finding, seen) || isLeadingCause(finding, faults))
                        .map(IncidentAssessor::toFault)
                        .toList(),
                Optional.empty());
    }

    /// For a fault of the bot's own network, which says nothing about any cluster.
    static IncidentEvent.Assessed assessUnseen(List<Finding> reported) {
        var faults = reported.stream().filter(FaultFinder::countsAsFault).map(IncidentAssessor::toFault);
        return new IncidentEvent.Assessed(Service.UNKNOWN, new Quorum(0, 0), faults.toList(), Optional.empty());
    }

    /// The notice about the members also lists what is wrong with those that are up, which did not cause it.
    private static boolean belongsTo(IncidentTopic topic, Finding finding, ClusterState seen) {
        return !topic.equals(IncidentTopic.MEMBERS)
                || Findings.isLostData(finding)
                || (finding.matters()
                        && finding.subject() instanceof Subject.Host(var host)
                        && (PollResult.downHosts(seen).contains(host.value())
                                || (seen.pod(host).isPresent() && !seen.isServingAt(host))));
    }

    /// The first finding is the one that the notice gives as the cause. An alarm has an incident of its own.
    private static boolean isLeadingCause(Finding finding, List<Finding> faults) {
        return finding.equals(faults.getFirst())
                && Findings.affectsHealth(finding)
                && !IncidentTopic.of(finding).isAboutData();
    }

    private static IncidentFault toFault(Finding finding) {
        var host = finding.subject() instanceof Subject.Host(var address) ? address.value() : "";
        return new IncidentFault(finding.code().id(), host, findRole(finding), finding.summary());
    }

    private static IncidentFault.Role findRole(Finding finding) {
        if (Findings.isLostData(finding) || IncidentTopic.of(finding).isAboutDamagedData()) {
            return IncidentFault.Role.DATA_LOSS;
        }
        return Findings.isOnlySymptom(finding) ? IncidentFault.Role.SYMPTOM : IncidentFault.Role.CAUSE;
    }
}
