package dev.quorate.runbooks.night;

import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.Findings;
import dev.quorate.core.finding.Report;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds an answer that says both to keep a member stopped and to start it. The values decide. The text is read only to
/// notice a sentence whose value is missing.
final class Contradictions {
    private static final Pattern KEEP_STOPPED =
            Pattern.compile("(?:Keep etcd stopped|Do not start etcd) on (10\\.0\\.1\\.\\d+)");

    private Contradictions() {}

    static Optional<String> findIn(Report report) {
        var offered = Stream.concat(
                report.buttons().stream().map(BotCommand::parse),
                report.findings().stream().flatMap(finding -> Remedy.of(finding.cures()).commands().stream()));
        return find(Findings.listKeptStopped(report.findings()), offered, report.text());
    }

    static Optional<String> findIn(Notice.Refused refused) {
        var remedy = refused.refusal().remedy();
        var held = new HashSet<>(Findings.listKeptStopped(refused.findings()));
        held.addAll(remedy.keepStopped());
        return find(held, remedy.commands().stream(), refused.text());
    }

    private static Optional<String> find(Set<Address> held, Stream<BotCommand> offered, String text) {
        var unmarked = KEEP_STOPPED
                .matcher(text)
                .results()
                .map(found -> new Address(found.group(1)))
                .filter(host -> !held.contains(host));
        return Stream.concat(
                        offered.filter(command -> command.startsAnyOf(held))
                                .map(command -> "an answer says to keep " + held + " stopped, and offers " + command),
                        unmarked.map(host -> "an answer says to keep " + host + " stopped, but its values do not"))
                .findFirst();
    }
}
