package dev.quorate.core.detect.data;

import dev.quorate.core.assessment.backups.KeyLoss;
import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.keys.DeletedKeys;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/// Most keys were deleted. etcd is healthy, and only a person knows whether that was meant.
public final class DeletedKeysDetector implements Detector {
    public static final Code DELETED = new Code("keys-deleted", Layer.CLUSTER, Severity.WARNING);

    @Override
    public List<Finding> in(ClusterState seen) {
        return KeyLoss.in(seen).map(DeletedKeysDetector::toFinding).stream().toList();
    }

    private static Finding toFinding(KeyLoss loss) {
        var now = loss.history().now();
        var before = loss.before();
        var counts = before.keys() + " keys at revision " + before.revision() + ", " + now.keys() + " at revision "
                + now.revision();
        return DELETED.inCluster(loss.describe() + ", " + describeHistory(loss) + ".")
                .as(loss.isNews() ? Severity.WARNING : Severity.NOTE)
                .shownBy(Clue.read(loss.seen().at(), counts))
                .meaning(describeImpact(loss))
                .curedBy(loss.isAbrupt() && !loss.wasRestoredInPart() ? adviseRestores(loss) : List.of());
    }

    /// Only for an abrupt loss, because the same command would fill a drained queue with its finished jobs.
    private static List<Cure> adviseRestores(KeyLoss loss) {
        return Stream.of(adviseRestoreOfKeys(loss), adviseRestoreOfCluster(loss))
                .flatMap(Optional::stream)
                .toList();
    }

    private static String describeHistory(KeyLoss loss) {
        return loss.isInHistory()
                ? "and etcd's history still has them"
                : "and etcd's history no longer has them: it is compacted up to revision "
                        + loss.history().compacted();
    }

    private static String describeImpact(KeyLoss loss) {
        if (loss.wasRestoredInPart()) {
            return "`restore keys` has brought back all that it could. As far as I can tell, some keys are still"
                    + " missing. Check them with `changes`. Then write them again, or give them up with "
                    + BotCommand.ACCEPT_DATA_LOSS + ".";
        }
        var sentences = new StringJoiner(" ");
        if (loss.isInHistory() && loss.isAbrupt()) {
            sentences.add("The next compaction removes them from there. " + BotCommand.FREE_SPACE
                    + " compacts the history, and so does Kubernetes every five minutes.");
        }
        var command = loss.restoreKeys();
        if (!loss.isAbrupt()) {
            sentences.add("This may be normal, for example if a queue was emptied. If it is not, "
                    + (command.isPresent() ? "`snapshots` shows how to bring all keys back, and " : "")
                    + "`changes` prints a command for each deletion."
                    + (loss.isInHistory() ? " Ask before the next compaction." : ""));
        } else if (RestoreReach.before(loss).isEmpty() && (loss.isInHistory() || command.isEmpty())) {
            sentences.add("I have no snapshot from before the deletion that has them.");
        }
        if (loss.isAbrupt()) {
            sentences.add("If the deletion was intended, " + BotCommand.ACCEPT_DATA_LOSS + " ends this report.");
        }
        return sentences.toString();
    }

    /// A finding is public, so it names no prefix.
    private static Optional<Cure> adviseRestoreOfKeys(KeyLoss loss) {
        var limit = exceedsLimit(loss)
                ? " One plan takes at most " + DeletedKeys.MAX_KEYS + " keys, so ask for one prefix at a time."
                : "";
        return loss.restoreKeys()
                .map(command -> new Cure.Command(
                        "Bring the keys back from " + describeSource(command, loss)
                                + " No member stops, and no key is overwritten. `*` means all keys,"
                                + " also any that were deleted on purpose since. To undo less, ask `changes`, which"
                                + " prints a `revert keys` command for each deletion." + limit,
                        command));
    }

    private static String describeSource(BotCommand command, KeyLoss loss) {
        var reach =
                RestoreReach.before(loss).filter(found -> found.restoreKeys().equals(command));
        if (reach.isPresent() && (reach.get().endsAtDeletion() || !loss.isInHistory())) {
            return describeSource(reach.get(), loss);
        }
        return loss.isInHistory() ? "etcd's history." : "the history in my first snapshot after the deletion.";
    }

    private static String describeSource(RestoreReach reach, KeyLoss loss) {
        var source = reach.usesLog()
                ? "my change log, at " + reach.describe() + "."
                : "the last snapshot before the deletion ("
                        + reach.snapshot().describeAge(loss.seen().at()) + ", revision " + reach.revision() + ").";
        return source + (loss.likelyHasLostKeys(reach) ? "" : " I do not know how many of the deleted keys it has.");
    }

    private static boolean exceedsLimit(KeyLoss loss) {
        return loss.before().keys()
                        - Math.min(
                                loss.fall().after().keys(), loss.history().now().keys())
                > DeletedKeys.MAX_KEYS;
    }

    private static Optional<Cure> adviseRestoreOfCluster(KeyLoss loss) {
        return RestoreReach.before(loss)
                .filter(_ -> exceedsLimit(loss))
                .map(reach -> new Cure.Command(
                        "Or restore the whole cluster from " + describeSource(reach, loss)
                                + " That stops the cluster, and loses all later writes.",
                        reach.command(),
                        Cure.Turn.INSTEAD));
    }
}
