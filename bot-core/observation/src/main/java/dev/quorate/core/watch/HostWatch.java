package dev.quorate.core.watch;

import dev.quorate.core.cluster.members.ClusterName;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.FindingText;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.incident.Urgency;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import dev.quorate.core.watch.polling.DiskHistory;
import dev.quorate.core.watch.polling.HostChecker;
import dev.quorate.core.watch.polling.PollResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Turns the periodic checks of one cluster's hosts into faults that call nobody. A result holds until the next
/// check. A host that was not checked, or is muted, neither begins nor ends a fault.
final class HostWatch {
    private final ClusterName cluster;
    private final IncidentNotifier notifier;
    private final DiskHistory disks;
    private final boolean hasStore;
    private final Optional<HostChecker> checker;
    private Optional<HostCheckResult> result = Optional.empty();
    private Set<String> quietHosts = Set.of();

    HostWatch(ClusterReader reader, Watch.SharedParts sharedParts, IncidentNotifier notifier, double phase) {
        this.notifier = notifier;
        hasStore = sharedParts.settings().hasStore();
        cluster = reader.inventory().name();
        disks = new DiskHistory(cluster, sharedParts.around().store());
        checker = sharedParts
                .settings()
                .hostCheckInterval(cluster)
                .map(interval -> new HostChecker(
                        reader,
                        sharedParts.around(),
                        sharedParts.pacing(),
                        disks,
                        sharedParts.threads(),
                        interval,
                        phase));
    }

    /// Any thread may ask.
    List<Past.DiskReading> diskReadings() {
        return disks.readings();
    }

    /// Call it in each round, before the other methods.
    Map<IncidentTopic, ActiveFault> findFaults(PollResult poll, Set<String> quiet) {
        quietHosts = quiet;
        result = checker.flatMap(one -> one.advance(poll))
                .flatMap(seen -> HostCheckResult.of(seen, poll.findings()))
                .or(() -> result);
        return result.stream()
                .flatMap(found -> found.findings().keySet().stream())
                .filter(topic -> !listFindings(topic).isEmpty())
                .collect(Collectors.toMap(topic -> topic, this::toFault));
    }

    private ActiveFault toFault(IncidentTopic topic) {
        // One login that fails is no news.
        var grace = topic.equals(IncidentTopic.HOST_UNCHECKED)
                ? interval().multipliedBy(3).dividedBy(2)
                : Duration.ZERO;
        var marks = new TreeMap<String, Duration>();
        listFindings(topic)
                .forEach(finding ->
                        marks.put(finding.code().id() + "/" + finding.subject().word(), grace));
        return new ActiveFault(marks, key -> mayLast(topic, key), marks.keySet().toString(), Urgency.NONE, false);
    }

    /// A notice from before the check was switched off can only end.
    boolean canJudge(IncidentTopic topic) {
        if (result.isEmpty()) {
            return checker.isEmpty() && hasStore;
        }
        return !listFindings(topic).isEmpty()
                || notifier.findOpenNotice(topic).stream()
                        .flatMap(posted -> posted.ongoingFaults().stream())
                        .noneMatch(key -> mayLast(topic, key));
    }

    private boolean mayLast(IncidentTopic topic, String faultKey) {
        var host = faultKey.substring(faultKey.lastIndexOf('/') + 1);
        return quietHosts.contains(host)
                || result.orElseThrow()
                        .unchecked()
                        .getOrDefault(topic, Set.of())
                        .contains(host);
    }

    /// Each cause is explained once, for its first host.
    FaultExplanation explain(IncidentTopic topic, ActiveFault fault) {
        var findings = listFindings(topic);
        var codes = new HashSet<Code>();
        var explained =
                findings.stream().filter(finding -> codes.add(finding.code())).toList();
        var rows = new ArrayList<>(List.of(
                Report.Row.headline(cluster + " works, but " + describeTrouble(topic) + "."),
                Report.Row.text("I have called nobody. I check its hosts every "
                        + Amounts.inWords(interval()).replaceFirst("^1 (\\w+)$", "$1")
                        + ". To check them now, ask `diagnose`."),
                Report.Row.GAP));
        findings.stream()
                .filter(finding -> !explained.contains(finding))
                .forEach(finding -> rows.add(Report.Row.text(finding.summary())));
        rows.addAll(FindingText.report(explained).rows());
        var report = Report.of(rows)
                .about(findings)
                .offering(List.of(topic.equals(IncidentTopic.HOST_DISK) ? "space" : "diagnose"));
        return FaultExplanation.of(fault, report);
    }

    /// One sentence for a notice that has ended.
    String describeEnd(IncidentTopic topic) {
        return result.map(found -> "My check of " + cluster + " at " + Utc.clock(found.at()) + " no longer showed that "
                        + describeTrouble(topic) + ".")
                .orElse("I no longer check the hosts of " + cluster + ", so the problem may still be there.");
    }

    private static String describeTrouble(IncidentTopic topic) {
        if (topic.equals(IncidentTopic.HOST_DISK)) {
            return "a disk is filling up";
        }
        return topic.equals(IncidentTopic.HOST_RESTART)
                ? "a member may not come back after a restart"
                : "I cannot check all hosts";
    }

    private List<Finding> listFindings(IncidentTopic topic) {
        return result.stream()
                .flatMap(found -> found.findings().getOrDefault(topic, List.of()).stream())
                .filter(finding -> !quietHosts.contains(finding.subject().word()))
                .toList();
    }

    private Duration interval() {
        return checker.orElseThrow().interval();
    }
}
