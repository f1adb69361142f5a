package dev.quorate.core.detect.bot;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Cause;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Interruption;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;

/// The cluster serves, and its change log might not bring back every moment.
public final class ChangeLogDetector implements Detector {
    static final Code BEHIND = new Code("change-log-behind", Layer.CLUSTER, Severity.WARNING);
    static final Code NOT_COPIED = new Code("change-log-not-copied", Layer.CLUSTER, Severity.WARNING);
    static final Code NOT_TESTED = new Code("change-log-not-tested", Layer.CLUSTER, Severity.NOTE);
    static final Code NO_SNAPSHOT = new Code("change-log-no-snapshot", Layer.CLUSTER, Severity.NOTE);
    static final Code GAP = new Code("change-log-gap", Layer.CLUSTER, Severity.WARNING);
    static final Code BREAK = new Code("change-log-break", Layer.CLUSTER, Severity.NOTE);
    static final Code MISMATCH = new Code("change-log-mismatch", Layer.CLUSTER, Severity.WARNING);

    public static final List<Code> CODES = List.of(BEHIND, NOT_COPIED, NOT_TESTED, NO_SNAPSHOT, GAP, BREAK, MISMATCH);

    private static final Duration MAX_NEWS_AGE = Duration.ofDays(1);

    @Override
    public List<Finding> in(ClusterState seen) {
        var log = seen.schedule().changeLog();
        if (!log.isOn() || !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear)) {
            return List.of();
        }
        var found = new ArrayList<Finding>();
        new TreeMap<>(log.faults()).forEach((fault, why) -> found.add(toFinding(fault, why, seen)));
        var newestByCode = new LinkedHashMap<Code, Finding>();
        log.interruptions().stream()
                .filter(one -> one.isCertain(seen.at()))
                .filter(one -> !one.isOver() || one.noticed().plus(MAX_NEWS_AGE).isAfter(seen.at()))
                .map(one -> toFinding(one, seen))
                .forEach(finding -> newestByCode.put(finding.code(), finding));
        found.addAll(newestByCode.values());
        if (log.spans().isEmpty() && found.isEmpty()) {
            found.add(NO_SNAPSHOT
                    .inCluster("The change log of " + seen.name() + " has no snapshot to start from yet.")
                    .meaning("Until I have taken one, I can restore only older snapshots."));
        }
        return found;
    }

    public static Code codeOf(ChangeLogState.Fault fault) {
        return switch (fault) {
            case BEHIND -> BEHIND;
            case COPY -> NOT_COPIED;
            case REPLAY_TEST -> NOT_TESTED;
        };
    }

    private static Finding toFinding(ChangeLogState.Fault fault, String why, ClusterState seen) {
        var log = seen.schedule().changeLog();
        var check = new Cure.ByHand("On my machine, run:", "quorate check");
        return switch (fault) {
            case BEHIND ->
                BEHIND.inCluster("The change log of " + seen.name() + " is behind: " + why + ".")
                        .meaning(
                                log.spans().isEmpty()
                                        ? "Nothing can be restored from it."
                                        : "A restore would lose the writes after "
                                                + Utc.day(log.spans()
                                                        .getLast()
                                                        .last()
                                                        .at()) + ".")
                        .curedBy(new Cure.ByHand(
                                "Fix that cause. I catch up, unless etcd compacts those changes first."));
            case COPY ->
                NOT_COPIED
                        .inCluster("I cannot copy the change log of " + seen.name() + " to " + why + ".")
                        .meaning("The newest changes exist only on my own disk. I keep trying.")
                        .curedBy(check);
            case REPLAY_TEST ->
                NOT_TESTED
                        .inCluster("The change log of " + seen.name() + " gets no replay test with a real etcd: " + why
                                + ".")
                        .meaning("This does not stop the change log. " + log.describeProof(seen.at()))
                        .curedBy(new Cure.ByHand(
                                "If etcd's programs are missing, `drill-with` adds them. To see what the test needs,"
                                        + " run on my machine:",
                                "quorate check"));
        };
    }

    /// While another finding matters, such as lost data, `Findings` takes the command out of the cure.
    private static Finding toFinding(Interruption one, ClusterState seen) {
        var name = "The change log of " + seen.name();
        var end = "revision " + one.before().revision() + " ("
                + Utc.day(one.before().at()) + ")";
        var finding = switch (one.cause()) {
            case GAP ->
                GAP.inCluster(name + " has a gap after " + end
                        + ": etcd had compacted the next changes, or sending them would have slowed it down.");
            case DAMAGE ->
                GAP.inCluster(name + " has a gap after " + end + ": one of its files is damaged or missing.");
            case BREAK -> BREAK.inCluster(name + " ends at " + end + ": the cluster no longer has that history.");
            case MISMATCH ->
                MISMATCH.inCluster(
                        name + " failed its test: a replay from " + end + " gave other data than the cluster had.");
        };
        if (one.cause() == Cause.MISMATCH) {
            return finding.meaning("I do not restore moments between that revision and the next snapshot. The snapshots"
                            + " are not affected.")
                    .curedBy(new Cure.ByHand(
                            "Ask " + BotCommand.DIAGNOSE + " whether the members hold different data. If they do"
                                    + " not, report this as a bug in Quorate."));
        }
        if (one.isOver()) {
            return finding.as(Severity.NOTE)
                    .meaning("Moments between then and the next snapshot cannot be restored. Later ones can.");
        }
        var open = finding.meaning("Later moments cannot be restored until there is a new snapshot.");
        return one.cause() == Cause.BREAK
                ? open
                : open.curedBy(new Cure.Command(
                        "If my next snapshot does not come soon, take one:", BotCommand.SAVE_SNAPSHOT));
    }
}
