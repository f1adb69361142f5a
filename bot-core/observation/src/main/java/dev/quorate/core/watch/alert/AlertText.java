package dev.quorate.core.watch.alert;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.Vitals;
import dev.quorate.core.finding.Report;
import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.question.StatusHeadline;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.core.watch.polling.PollResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Knows what the common alerts on etcd claim, and compares that with what the watch observes.
public final class AlertText {

    public static final String SOURCE = "Prometheus";

    public static final IncidentTopic OTHER_TOPIC = new IncidentTopic("other-alerts");
    private static final Pattern MEMBER_ALERTS =
            Pattern.compile("down|insufficient|noleader|quorum|unreachable|absent");
    private static final Pattern SPACE_ALERTS = Pattern.compile("quota|space|growth|fragment|dbsize|databasesize");
    private static final Pattern LOAD_ALERTS =
            Pattern.compile("fsync|commit|slow|leaderchange|failed|latency|duration");
    /// These have words in common with the others, but etcd's own figures cannot clear them.
    private static final Pattern UNCHECKABLE_ALERTS =
            Pattern.compile("filesystem|volume|diskspace|outofdisk|backup|snapshot|exporter|operator|proxy");

    private static final Pattern ETCD_NAME = Pattern.compile("(kube|kubernetes|k8s)?etcd.*");
    private static final Pattern ETCD_JOB = Pattern.compile("(kube|kubernetes|k8s)?etcd(server|metrics)?");
    /// Rules for any scrape, and etcd's own from before they had a prefix.
    private static final Pattern GENERIC_ALERTS =
            Pattern.compile("(target|instance)down|insufficientmembers|noleader|(grpc|http)requestsslow"
                    + "|highnumberof(leaderchanges|failed.*)|high(fsync|commit)durations");

    private static final int MAX_QUOTED = 5;

    private AlertText() {}

    /// The job alone proves nothing: one that is named after etcd may scrape other programs on its hosts.
    public static boolean isAboutEtcd(String alertName, String job) {
        var name = normalize(alertName);
        return ETCD_NAME.matcher(name).matches()
                || (GENERIC_ALERTS.matcher(name).matches()
                        && ETCD_JOB.matcher(normalize(job)).matches());
    }

    private static String normalize(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    /// Of an alert that is about etcd.
    static IncidentTopic topicOf(String alertName) {
        var name = normalize(alertName);
        if (UNCHECKABLE_ALERTS.matcher(name).find()) {
            return OTHER_TOPIC;
        }
        if (SPACE_ALERTS.matcher(name).find()) {
            return IncidentTopic.SPACE;
        }
        if (name.contains("cert")) {
            return IncidentTopic.CERTIFICATES;
        }
        if (LOAD_ALERTS.matcher(name).find()) {
            return IncidentTopic.LOAD;
        }
        return MEMBER_ALERTS.matcher(name).find() ? IncidentTopic.MEMBERS : OTHER_TOPIC;
    }

    /// Adds the alerts to a report that confirms them, above its causes.
    public static Report addToReport(Report report, List<FiringAlert> alerts) {
        if (alerts.isEmpty()) {
            return report;
        }
        var rows = new ArrayList<>(report.rows());
        rows.add(1, Report.Row.text(SOURCE + " reports it too: " + joinNames(alerts) + "."));
        return Report.of(rows).about(report.findings()).offering(report.buttons());
    }

    /// For alerts of one topic in which the watch finds nothing.
    public static Report reportUnconfirmed(IncidentTopic topic, List<FiringAlert> alerts, PollResult poll) {
        var seen = poll.seen();
        var rows = new ArrayList<Report.Row>();
        rows.add(Report.Row.headline(
                topic.equals(OTHER_TOPIC)
                        ? SOURCE + " has an alert for " + seen.name() + " that I cannot check."
                        : StatusHeadline.of(seen, poll.findings())));
        rows.add(Report.Row.text(describeClaim(topic, alerts) + " " + describeObserved(topic, alerts, seen)));
        alerts.stream()
                .limit(MAX_QUOTED)
                .map(alert -> Stream.of(alert.name(), alert.host(), alert.summary())
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("  ")))
                .distinct()
                .forEach(line -> rows.add(Report.Row.quote(line)));
        if (topic.equals(OTHER_TOPIC)) {
            return Report.of(rows);
        }
        if (topic.equals(IncidentTopic.MEMBERS) && !mayMeanPeers(alerts)) {
            rows.add(Report.Row.text(
                    "Do not restart etcd. The page /targets of Prometheus shows the error of each scrape."));
            return Report.of(rows);
        }
        var next = topic.equals(IncidentTopic.SPACE) ? "space" : "diagnose";
        rows.add(Report.Row.text("For the details, ask me:"));
        rows.add(Report.Row.command(next));
        return Report.of(rows).offering(List.of(next));
    }

    public static String joinNames(List<FiringAlert> alerts) {
        return alerts.stream()
                .map(alert -> "`" + TextEscaper.sanitizeName(alert.name()) + "`")
                .distinct()
                .sorted()
                .limit(MAX_QUOTED)
                .collect(Collectors.joining(", "));
    }

    private static String describeClaim(IncidentTopic topic, List<FiringAlert> alerts) {
        if (!topic.equals(IncidentTopic.MEMBERS)) {
            return SOURCE + " reports " + joinNames(alerts) + ".";
        }
        if (alerts.stream().allMatch(AlertText::isAboutTheLeader)) {
            return SOURCE + " says that there is no leader.";
        }
        var hosts = alerts.stream()
                .map(FiringAlert::host)
                .filter(host -> !host.isEmpty())
                .distinct()
                .toList();
        return SOURCE + " says "
                + switch (hosts.size()) {
                    case 0 -> "that members are down.";
                    case 1 -> hosts.getFirst() + " is down.";
                    default -> hosts.size() + " members are down.";
                };
    }

    private static boolean isAboutTheLeader(FiringAlert alert) {
        return alert.name().toLowerCase(Locale.ROOT).contains("leader");
    }

    /// `etcdMembersDown` also counts the members to which their peers fail to send.
    private static boolean mayMeanPeers(List<FiringAlert> alerts) {
        return alerts.stream().anyMatch(alert -> normalize(alert.name()).endsWith("membersdown"));
    }

    private static String describeObserved(IncidentTopic topic, List<FiringAlert> alerts, ClusterState seen) {
        if (topic.equals(IncidentTopic.MEMBERS) && ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear) {
            var count = clear.members().size();
            return (count == 1 ? "The only member answers me" : "All " + count + " members answer me and have a leader")
                    + (mayMeanPeers(alerts)
                            ? ". Either Prometheus cannot scrape them, or some members cannot reach each other."
                            : ", so either Prometheus cannot scrape etcd, or its targets are out of date.");
        }
        if (topic.equals(IncidentTopic.SPACE)) {
            return describeDatabase(seen);
        }
        if (topic.equals(IncidentTopic.LOAD)) {
            var slowest =
                    seen.answered().stream().map(view -> view.evidence().took()).max(Duration::compareTo);
            return "All members answer me, the slowest in " + Amounts.duration(slowest.orElse(Duration.ZERO))
                    + ". I see no cause now, but Prometheus looks at a longer period and has stricter thresholds.";
        }
        return topic.equals(IncidentTopic.CERTIFICATES)
                ? "I see no certificate on the client ports that expires soon. The alert may be about another"
                        + " certificate."
                : "I pass it on unchecked.";
    }

    private static String describeDatabase(ClusterState seen) {
        return seen.answered().stream()
                .max(Comparator.comparingLong(view -> view.status().dbBytes()))
                .map(view -> describeSize(view.status(), seen.exam().of(view.endpoint())))
                .orElse("");
    }

    private static String describeSize(EndpointView.Status status, Optional<Vitals> vitals) {
        var quota = vitals.flatMap(Vitals::quota).map(bytes -> " of its quota of " + Amounts.bytes(bytes));
        return "The largest database has " + Amounts.bytes(status.dbBytes()) + quota.orElse("") + ", and "
                + Amounts.bytes(status.dbInUseBytes()) + " are in use. No alarm is raised.";
    }
}
