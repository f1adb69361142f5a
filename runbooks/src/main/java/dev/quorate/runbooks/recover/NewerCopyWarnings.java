package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.survey.Candidate;
import dev.quorate.core.detect.survey.Location;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// What a card says of the copies outside the members that have writes which its plan loses.
///
/// - `kept`: the copy from which the plan goes on
record NewerCopyWarnings(ClusterState seen, Copy kept) {
    private static final int MAX_RESTORES = 2;

    /// Of the snapshots, it names only the `alternatives`. `sighting` is the last one that counts.
    Remarks list(Predicate<Snapshot> alternatives, Optional<Sighting> sighting) {
        var losses = Survey.of(seen).lossesOf(kept);
        var restores = losses.stream()
                .filter(one -> one.reach()
                        .filter(reach -> alternatives.test(reach.snapshot()))
                        .isPresent())
                .limit(MAX_RESTORES);
        var backup = losses.stream()
                .filter(one -> one.location() instanceof Location.Backup || one.location() instanceof Location.Folder)
                .limit(1);
        var remarks = new Remarks.Builder();
        Stream.concat(Stream.concat(restores, backup).map(this::describe), sighting.flatMap(this::describe).stream())
                .forEach(words -> remarks.add(Remark.Kind.DATA_RISK, describeKept() + ", but " + words));
        var hasLaterWrites = seen.lineage()
                .continuity()
                .openBreak()
                .filter(open -> !open.currentWrites().isEmpty())
                .isPresent();
        if (kept.timeline() == HistoryBreak.Timeline.LOST && hasLaterWrites) {
            remarks.add(
                    Remark.Kind.DATA_RISK,
                    "Clients have written to the cluster since it lost its data. Those writes will not be in the"
                            + " recovered cluster.");
        }
        return remarks.build();
    }

    private String describeKept() {
        return kept.extent().atMost() == Long.MAX_VALUE || seen.hasV2Keys()
                ? "This plan keeps only the writes of its source"
                : "This plan keeps no writes after revision " + kept.extent().atMost();
    }

    private String describe(Candidate newer) {
        var amount = describeRevision(newer.copy().orElseThrow());
        if (newer.location() instanceof Location.Backup(var aside)) {
            return aside.path() + " on " + aside.host() + " has " + amount + ". "
                    + (newer.history() == Candidate.History.UNVERIFIED
                            ? "I cannot tell whether that is a later state of the same data. To use it"
                            : "To use that copy")
                    + " instead, stop etcd on every host, and move each existing `member` directory aside. Then rename"
                    + " the copy to `member`, and ask " + new RebuildCommands(seen).recover(aside.host()) + ".";
        }
        if (newer.location() instanceof Location.Folder(var host, var path)) {
            return "the earlier folder " + path + " on " + host + " has " + amount + ".";
        }
        var reach = newer.reach().orElseThrow();
        return (reach.usesLog()
                        ? "my change log"
                        : "the snapshot of "
                                + Copies.formatTime(reach.snapshot().at(), seen)) + " has " + amount + ". "
                + new RebuildCommands(seen).restore(reach) + " may lose fewer writes.";
    }

    /// A copy that cannot be placed may well lack the lost writes, and this plan would end the report of that loss.
    private Optional<String> describe(Sighting then) {
        var had = Copy.of(then, seen.lineage());
        if (!had.isAheadOf(kept)
                && (had.timeline() != HistoryBreak.Timeline.LOST || kept.timeline() == HistoryBreak.Timeline.LOST)) {
            return Optional.empty();
        }
        var backups = new KeptCopies(seen).setAside();
        return Optional.of("I saw " + describeRevision(had) + " at " + Copies.formatTime(then.at(), seen)
                + ". Those newer writes will be missing."
                + (backups.isEmpty()
                        ? ""
                        : " First check whether one of these backups has newer data: " + String.join(", ", backups)
                                + "."));
    }

    /// A restore may have let revisions go back, so a later copy can have the lower one.
    private String describeRevision(Copy ahead) {
        var whose = ahead.timeline() == HistoryBreak.Timeline.LOST
                ? " of the data that was lost"
                : " of the restored cluster";
        return (ahead.hasOnlyV2Keys() ? "v2 keys" : "revision " + ahead.extent().revision())
                + (ahead.extent().revision() > kept.extent().atMost() ? "" : whose);
    }
}
