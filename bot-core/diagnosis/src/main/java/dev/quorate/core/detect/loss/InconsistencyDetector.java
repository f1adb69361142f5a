package dev.quorate.core.detect.loss;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.health.SplitBrain;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.List;
import java.util.stream.Collectors;

/// Healthy voters disagree about the data, or etcd says so with its CORRUPT alarm. Only the hashes tell which
/// member differs: up to 3.5 the alarm names no member, and in 3.6 it also names healthy ones.
public final class InconsistencyDetector implements Detector {
    public static final Code DATA_DIFFERS = new Code("data-differs", Layer.DATA, Severity.CRITICAL);
    static final Code CORRUPT_ALARM = new Code("corrupt-alarm", Layer.CLUSTER, Severity.CRITICAL);

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)) {
            return List.of();
        }
        var comparison = DataComparison.of(seen, clear);
        if (comparison instanceof DataComparison.Different different) {
            return List.of(differenceFinding(seen, clear, different));
        }
        return clear.isCorrupt() ? List.of(corruptAlarmFinding(seen, clear, comparison)) : List.of();
    }

    /// The majority is not right merely by its number: a single member may be the only one with the data.
    private static Finding differenceFinding(
            ClusterState seen, ClusterHealth.Clear clear, DataComparison.Different different) {
        var odd = different.odd();
        var finding = odd.isEmpty()
                ? DATA_DIFFERS.inCluster("The members hold different data, and no majority agrees.")
                : DATA_DIFFERS.on(
                        new Address(odd.getFirst().where()),
                        odd.stream().map(Member::where).collect(Collectors.joining(" and "))
                                + Amounts.plural(odd.size(), " holds", " hold") + " different data from the majority.");
        var split = SplitBrain.detect(seen);
        var impact = clear.isCorrupt()
                ? "etcd has raised the alarm CORRUPT and refuses all requests."
                : "Clients get different answers from different members.";
        var whose = split.isEmpty()
                ? " The majority has every key of "
                        + Amounts.list(odd.stream().map(Member::where).toList()) + "."
                : odd.isEmpty() ? "" : " Neither a majority nor a higher revision proves the better data.";
        return finding.shownBy(split.map(sides -> SplitClusterDetector.describeSides(sides, seen))
                        .orElseGet(() -> different.groups().stream()
                                .map(group -> Clue.read(seen.at(), group.words()))
                                .toList()))
                .meaning(impact + whose)
                .curedBy(split.map(sides -> List.of(SplitClusterDetector.askWhichToKeep(sides, seen)))
                        .orElseGet(() -> different.remedy().cures()));
    }

    private static Finding corruptAlarmFinding(
            ClusterState seen, ClusterHealth.Clear clear, DataComparison comparison) {
        var finding = CORRUPT_ALARM
                .inCluster("etcd has raised the alarm CORRUPT.")
                .shownBy(clear.alarms().stream()
                        .filter(alarm -> alarm.kind() == Alarm.Kind.CORRUPT)
                        .map(Alarm::member)
                        .map(id -> clear.member(id).map(Member::where).orElse("member " + id))
                        .map(name -> Clue.read(seen.at(), "alarm CORRUPT for " + name))
                        .toList());
        return comparison instanceof DataComparison.Equal equal
                        && equal.unhashed().isEmpty()
                ? finding.meaning("etcd refuses writes, although " + equal.words() + ".")
                        .curedBy(new Cure.ByHand("Clear the alarm, on the host of any member:", "etcdctl alarm disarm"))
                : finding.meaning("etcd refuses writes. I could not compare the members' data, so leave the alarm"
                                + " raised.")
                        .curedBy(new Cure.Command("Compare the data again:", BotCommand.HEALTH));
    }
}
