package dev.quorate.core.detect.data;

import dev.quorate.core.cluster.Amounts;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.KeyLoss;
import dev.quorate.core.cluster.RestoreReach;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/// Most keys were deleted. etcd is healthy, and only a person knows whether that was meant.
public final class DeletedKeysDetector implements Detector {
    static final Code DELETED = new Code(
            "keys-deleted",
            Layer.CLUSTER,
            Severity.WARNING,
            "etcd is healthy, but all or most keys are gone.",
            "A client deleted them.",
            "Read them from etcd's history before it is compacted. Otherwise restore a snapshot or a revision from"
                    + " before.");

    @Override
    public List<Code> codes() {
        return List.of(DELETED);
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        return KeyLoss.in(seen).map(DeletedKeysDetector::toFinding).stream().toList();
    }

    private static Finding toFinding(KeyLoss loss) {
        var now = loss.history().now();
        var before = loss.before();
        var counts = before.keys() + " keys at revision " + before.revision() + ", " + now.keys() + " at revision "
                + now.revision();
        return DELETED.inCluster(describeDeletion(loss) + ", " + describeHistory(loss) + ".")
                .as(loss.isNews() ? Severity.WARNING : Severity.NOTE)
                .shownBy(Clue.read(loss.seen().at(), counts))
                .meaning(describeImpact(loss))
                .curedBy(Stream.of(adviseExport(loss), adviseRestore(loss))
                        .flatMap(Optional::stream)
                        .toList());
    }

    private static String describeDeletion(KeyLoss loss) {
        var had = loss.before().keys();
        var left = loss.history().now().keys();
        return (left == 0 ? "All " + had : had - left + " of " + had) + " keys were deleted after revision "
                + loss.before().revision();
    }

    private static String describeHistory(KeyLoss loss) {
        return loss.isInHistory()
                ? "and etcd's history still has them"
                : "and etcd's history no longer has them: it is compacted up to revision "
                        + loss.history().compacted();
    }

    private static String describeImpact(KeyLoss loss) {
        var sentences = new StringJoiner(" ");
        if (loss.isInHistory()) {
            sentences.add("The next compaction removes them permanently. " + BotCommand.FREE_SPACE
                    + " compacts the history, and so does Kubernetes every five minutes.");
        }
        if (!loss.isAbrupt()) {
            sentences.add("This may be normal, for example if leases expired or a queue was emptied.");
        } else if (RestoreReach.before(loss).isEmpty()) {
            sentences.add("I have no snapshot from before the deletion that has them.");
        }
        if (loss.isNews()) {
            sentences.add("If the deletion was intended, " + BotCommand.SAVE_SNAPSHOT + " ends this warning.");
        }
        return sentences.toString();
    }

    private static Optional<Cure> adviseExport(KeyLoss loss) {
        var file = "keys-" + loss.before().revision() + ".json";
        var export = new Cure.ByHand(
                "Save the keys to a file now, with the certificates or user that your etcdctl needs. The"
                        + " file has keys and values in base64; the second command lists the keys. Put back what"
                        + " you need with `etcdctl put`, which needs no outage.",
                "(umask 077; " + loss.reading() + " --command-timeout=5m -w json > " + file + ")",
                loss.reading() + " --keys-only");
        return loss.isInHistory() ? Optional.of(export) : Optional.empty();
    }

    private static Optional<Cure> adviseRestore(KeyLoss loss) {
        return RestoreReach.before(loss).filter(_ -> loss.isAbrupt()).map(reach -> {
            var start = loss.isInHistory() ? "Or restore" : "Restore";
            var doubt = loss.likelyHasLostKeys(reach) ? "" : " I do not know how many of the deleted keys it has.";
            if (reach.usesLog()) {
                return new Cure.Command(
                        start + " from my change log, up to " + reach.describe()
                                + ". That stops the cluster, and loses all later writes." + doubt,
                        reach.command(),
                        Cure.Turn.INSTEAD);
            }
            var snapshot = reach.snapshot();
            var missed = reach.endsAtDeletion() ? 0 : loss.before().revision() - snapshot.revision();
            var ending = missed == 0
                    ? "."
                    : ", including " + Amounts.count(missed, "revision") + " from before the deletion.";
            var words = start
                    + " the last snapshot from before the deletion ("
                    + snapshot.describeAge(loss.seen().at()) + ", revision " + snapshot.revision()
                    + "). That stops the cluster, and loses all writes since the snapshot"
                    + ending
                    + doubt;
            return new Cure.Command(words, reach.command(), Cure.Turn.INSTEAD);
        });
    }
}
