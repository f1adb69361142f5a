package dev.quorate.core.watch;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.MountAtBoot;
import dev.quorate.core.detect.BlockingFindings;
import dev.quorate.core.detect.bot.HostLoginDetector;
import dev.quorate.core.detect.bot.SshRouteDetector;
import dev.quorate.core.detect.facts.ObservedMember;
import dev.quorate.core.detect.host.DiskFillingDetector;
import dev.quorate.core.detect.host.LowDiskDetector;
import dev.quorate.core.detect.host.NextBootDetector;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.incident.IncidentTopic;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What one check of a cluster's hosts has found.
///
/// - `findings`: each is a warning here, because somebody should act on it
/// - `unchecked`: for each topic, the hosts about which the check cannot tell
record HostCheckResult(
        Instant at, Map<IncidentTopic, List<Finding>> findings, Map<IncidentTopic, Set<String>> unchecked) {

    /// Empty without a quorum. `polled` are the findings that the watch has without the hosts, and tells by itself.
    static Optional<HostCheckResult> of(ClusterState seen, List<Finding> polled) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)) {
            return Optional.empty();
        }
        var members = ObservedMember.all(seen);
        var disks = detect(seen, new LowDiskDetector(), new DiskFillingDetector())
                .filter(finding -> finding.matters() || finding.code().equals(DiskFillingDetector.DISK_FILLING))
                .toList();
        var blockers = members.stream()
                .filter(ObservedMember::isServing)
                .flatMap(member -> BlockingFindings.listRestartBlockers(member.host(), seen))
                .filter(finding -> finding.matters() && !disks.contains(finding))
                .filter(finding -> polled.stream().noneMatch(finding::isLike));
        var findings = Map.of(
                IncidentTopic.HOST_DISK,
                asWarnings(disks.stream()),
                IncidentTopic.HOST_RESTART,
                asWarnings(Stream.concat(blockers, detect(seen, new NextBootDetector()))),
                IncidentTopic.HOST_UNCHECKED,
                asWarnings(detect(seen, new HostLoginDetector(), new SshRouteDetector())));
        var unchecked = Map.of(
                IncidentTopic.HOST_DISK,
                listUnchecked(members, exam -> !exam.disks().isEmpty()),
                IncidentTopic.HOST_RESTART,
                listUnchecked(members, HostCheckResult::showsNextStart),
                IncidentTopic.HOST_UNCHECKED,
                hostsOf(members.stream().filter(member -> !member.isServing())));
        return Optional.of(new HostCheckResult(seen.at(), findings, unchecked));
    }

    private static boolean showsNextStart(HostExam exam) {
        return exam.nextStart().isPresent()
                && exam.boot().mounts().stream()
                        .noneMatch(mount -> mount.atBoot().outcome() == MountAtBoot.Outcome.NOT_READ);
    }

    private static Stream<Finding> detect(ClusterState seen, Detector... detectors) {
        return Stream.of(detectors).flatMap(detector -> detector.in(seen).stream());
    }

    private static List<Finding> asWarnings(Stream<Finding> findings) {
        return findings.map(finding -> finding.as(Severity.WARNING)).distinct().toList();
    }

    private static Set<String> listUnchecked(List<ObservedMember> members, Predicate<HostExam> isComplete) {
        return hostsOf(members.stream()
                .filter(member -> !member.isServing()
                        || member.inspection().filter(isComplete).isEmpty()));
    }

    private static Set<String> hostsOf(Stream<ObservedMember> members) {
        return members.map(member -> member.host().value()).collect(Collectors.toUnmodifiableSet());
    }
}
