package dev.quorate.core.notice;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.text.Utc;
import dev.quorate.core.upgrade.ReleaseReport;
import dev.quorate.core.upgrade.TargetRelease;
import dev.quorate.core.upgrade.UpgradeVerdict;
import java.util.ArrayList;
import java.util.List;

/// The text of the answer to `check upgrade`: either ready, or an ordered list of things to do.
public final class UpgradeCheckText {
    private UpgradeCheckText() {}

    public static String of(ClusterState seen, TargetRelease to, UpgradeVerdict answer) {
        var lines = new ArrayList<String>();
        switch (answer) {
            case UpgradeVerdict.Refused(var refusal) -> lines.add(refusal.text());
            case UpgradeVerdict.AlreadyUpgraded(var versions) ->
                lines.add(seen.name() + " runs " + versions + " already" + observedSuffix(seen));
            case UpgradeVerdict.Ready(var found, var next, var unseen) -> {
                lines.add(seen.name() + " is ready for etcd " + to + ": " + found + observedSuffix(seen));
                next.forEach(sentence -> lines.add("  " + sentence));
                lines.addAll(formatNotes(unseen));
            }
            case UpgradeVerdict.NotYet(var steps, var unseen) -> {
                lines.add(seen.name() + " is not ready for etcd " + to + observedSuffix(seen)
                        + ". To do, in this order:");
                for (var number = 1; number <= steps.size(); number++) {
                    lines.add(" " + number + " " + steps.get(number - 1));
                }
                lines.addAll(formatNotes(unseen));
            }
        }
        var reports = ReleaseReport.ofUpgrade(seen, to, answer);
        reports.forEach(
                report -> lines.add(report.isWarning() ? "! " + report.text() + " " + report.advice() : report.text()));
        if (!reports.isEmpty()) {
            lines.add(ReleaseReport.KNOWLEDGE);
        }
        return String.join("\n", lines);
    }

    private static List<String> formatNotes(List<String> unseen) {
        return unseen.stream().map(sentence -> "! " + sentence).toList();
    }

    private static String observedSuffix(ClusterState seen) {
        return ", observed " + Utc.clock(seen.at());
    }
}
