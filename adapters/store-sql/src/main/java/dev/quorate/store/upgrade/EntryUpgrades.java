package dev.quorate.store.upgrade;

import dev.quorate.core.incident.IncidentTopic;
import dev.quorate.core.port.store.MetadataRows;
import dev.quorate.core.watch.alert.AlertText;
import dev.quorate.core.watch.polling.FaultKeys;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Every difference between the entries of earlier releases and today's. An entry is a row of the table `memo`.
public final class EntryUpgrades {
    /// Changes the entries whose names begin with `prefix`. An empty result deletes the entry. The change must return
    /// today's form as it is, because it is applied at each opening.
    public record EntryUpgrade(String prefix, Function<String, Optional<String>> change) {}

    /// How many fields stand before the text of a report, the `aboutEtcd` of an alert, and the keys of a notice.
    private static final int REPORT_FIELDS = 5;

    private static final int ALERT_FIELDS = 7;
    private static final int NOTICE_FIELDS = 8;

    public static final List<EntryUpgrade> ALL = List.of(
            // The id of an alarm's message, without the text that an edit needs. Its incident gets a new thread.
            new EntryUpgrade("incident/", _ -> Optional.empty()),
            new EntryUpgrade("alarm/", stored -> Optional.of(stored).filter(EntryUpgrades::hasAllTexts)),
            // A file without an id cannot be found, so the plan is posted again before anybody approves.
            new EntryUpgrade("whole/", stored -> Optional.of(stored.equals("file") ? "missing" : stored)),
            // A count of lines stood after the two times.
            new EntryUpgrade(
                    "late/", stored -> Optional.of(stored.replaceFirst("^(\\S+ \\S+) \\d+( \\d+ \\S+)$", "$1$2"))),
            changeRows("alerts/", rows -> rows.map(EntryUpgrades::addAboutEtcd)),
            changeRows("told/", rows -> rows.filter(row -> !isAboutChore(row)).map(EntryUpgrades::addMemberKeys)));

    private EntryUpgrades() {}

    private static EntryUpgrade changeRows(String prefix, UnaryOperator<Stream<List<String>>> change) {
        return new EntryUpgrade(
                prefix,
                stored -> Optional.of(MetadataRows.encode(
                        change.apply(MetadataRows.decode(stored).stream()).toList())));
    }

    /// 0.8.0 has continued an alarm of 0.7.0 before it knew its text. An edit would empty that message.
    private static boolean hasAllTexts(String thread) {
        return MetadataRows.decode(thread).stream().skip(1).allMatch(report -> report.size() > REPORT_FIELDS);
    }

    private static List<String> addAboutEtcd(List<String> alert) {
        if (alert.size() != ALERT_FIELDS) {
            return alert;
        }
        var aboutEtcd = String.valueOf(AlertText.isAboutEtcd(alert.get(1), ""));
        return Stream.concat(alert.stream(), Stream.of(aboutEtcd)).toList();
    }

    /// 0.8.0 has posted notices about the housekeeping of the backups. They get no all-clear.
    private static boolean isAboutChore(List<String> notice) {
        var topic = new IncidentTopic(notice.getFirst());
        return topic.isHousekeeping() && topic.isAboutSnapshots();
    }

    /// Up to 0.4.0, the only key of a member that was down was its address. Its other keys would call again.
    private static List<String> addMemberKeys(List<String> notice) {
        if (!notice.getFirst().equals(IncidentTopic.MEMBERS.name())) {
            return notice;
        }
        var missing = notice.stream()
                .skip(NOTICE_FIELDS)
                .filter(EntryUpgrades::isAddress)
                .flatMap(host -> Stream.of(FaultKeys.AWAY + host, FaultKeys.OVERDUE + host))
                .filter(key -> !notice.contains(key));
        return Stream.concat(notice.stream(), missing).toList();
    }

    private static boolean isAddress(String key) {
        return !key.contains("/")
                && !FaultKeys.isOutage(key)
                && !List.of(FaultKeys.ONLY_ALERTS, "lost-quorum").contains(key);
    }
}
