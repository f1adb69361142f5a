package dev.quorate.core.detect.loss;

import dev.quorate.core.assessment.backups.KeptCopies;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.facts.ClientRestarts;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.survey.Candidate;
import dev.quorate.core.detect.survey.Location;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Words the loss of a cluster's data: what shows it, where the best copy is, and what to do.
///
/// - `then`: the last sighting of the data that is lost
record LostDataFinding(Survey survey, Copies copies, Sighting then) {
    private static final int MAX_RESTORES = 2;

    Finding build() {
        var finding = DataLossDetector.REVISION_WENT_BACK.inCluster(summarize()).shownBy(describeEvidence());
        // What is older than the restore would only distract from the member that has the restored data.
        var isOnMember = hasOtherId() && !copies.unique().isEmpty();
        // The finding on the members asks which side to keep, and one of them may have all the data.
        if (isOnMember || DataComparison.of(seen(), copies.cluster()) instanceof DataComparison.Different) {
            return finding.meaning(describeIds().strip());
        }
        var ending = openBreak().isEmpty() ? "" : " I report this loss until the data is back, or people give it up.";
        var restarts = " " + new ClientRestarts(seen().lineage().clients()).explain();
        return finding.meaning(describeIds() + describeCopies() + restarts + ending)
                .curedBy(RebuildAdvice.adviseBesideQuorum(survey));
    }

    private String summarize() {
        var now = copies.cluster();
        var had = then.revision() + " at " + copies.time(then.at());
        if (hasLostOnlyV2Keys()) {
            return (hasOtherId() ? "The cluster has a new id, so it may lack" : "The cluster has lost data: it lacks")
                    + " v2 keys that it had at " + copies.time(then.at()) + ".";
        }
        if (hasOtherId() && !hasEarlierId()) {
            return "The cluster has a new id, so it was restored or created anew. It may have lost data: its revision"
                    + " was "
                    + had + " and is " + now.revision() + " now.";
        }
        if (hasEarlierId() || now.revision() < then.revision()) {
            return "The cluster has lost data: its revision was " + had + " and is " + now.revision() + " now."
                    + (hasEarlierId() ? " It also has the cluster id from before a restore again." : "");
        }
        return "The cluster has lost data: it has left the history that had revision " + had + ". Its revision is "
                + now.revision() + " now, but that counts other writes.";
    }

    private List<Clue> describeEvidence() {
        return openBreak().stream()
                .flatMap(open -> Stream.concat(
                        describeSign(open).map(words -> Clue.read(open.found().at(), words)).stream(),
                        open.isRepeated()
                                ? Stream.of(Clue.read(open.latest(), "The cluster lost data again."))
                                : Stream.empty()))
                .toList();
    }

    private Optional<String> describeSign(HistoryBreak open) {
        return switch (open.sign()) {
            case OTHER_CLUSTER_ID -> Optional.empty();
            case LOWER_REVISION ->
                Optional.of("The revision had fallen to " + open.found().revision() + ".")
                        .filter(_ -> open.found().revision() != copies.cluster().revision());
            case OTHER_KEYS ->
                Optional.of("The keys do not match those that I saw "
                        + (hasLostOnlyV2Keys() ? "then" : "at revision " + then.revision()) + ".");
            case LOWER_TERM -> Optional.of("The Raft term went back, which it never does in a running cluster.");
            case UNSTARTED_MEMBER -> Optional.of("A member that had served is listed as never started.");
            case SHORTER_LOG -> Optional.of("The Raft log is too short to hold the earlier writes and the new ones.");
        };
    }

    private String describeIds() {
        return hasOtherId()
                ? "The cluster id was " + then.cluster() + " then, and is "
                        + copies.cluster().id() + " now. "
                : "";
    }

    private String describeCopies() {
        var snapshots = survey.listRestoresOfLostData().stream()
                .limit(MAX_RESTORES)
                .map(reach -> reach.usesLog() ? "my change log" : "the snapshot " + describe(reach.snapshot()))
                .distinct();
        var volumes = ObservedPod.all(seen())
                .filter(ObservedPod::mayHaveUnreadData)
                .map(pod -> "the volume of " + pod.name());
        var folders = survey.listDirectoriesWithLostData().stream()
                .filter(one ->
                        one.location() instanceof Location.Folder && one.copy().isPresent())
                .map(Candidate::describeDirectory);
        var kept = Stream.of(folders, volumes, snapshots, new KeptCopies(seen()).setAside().stream())
                .flatMap(places -> places)
                .toList();
        if (!kept.isEmpty()) {
            return "To find the missing data, look at " + String.join(", ", kept) + ".";
        }
        return "I know of no snapshot with newer data."
                + SnapshotCatalog.of(seen())
                        .undamaged()
                        .filter(snapshot -> !snapshot.at().isAfter(then.at()))
                        .findFirst()
                        .map(snapshot -> " The last one from before the loss is " + describe(snapshot)
                                + ", and it may have less than the cluster.")
                        .orElse("");
    }

    private static String describe(Snapshot snapshot) {
        return snapshot.path() + " (revision " + snapshot.revision() + ")";
    }

    private Optional<HistoryBreak> openBreak() {
        return seen().lineage().continuity().openBreak();
    }

    private boolean hasLostOnlyV2Keys() {
        var hasAllV3Keys = openBreak()
                .filter(open -> open.fork().lastShared() >= then.revision())
                .isPresent();
        return Copy.of(then, seen().lineage()).hasOnlyV2Keys()
                || (hasAllV3Keys && seen().lineage().v2().hasKeys());
    }

    private boolean hasOtherId() {
        return !then.cluster().equals(copies.cluster().id());
    }

    private boolean hasEarlierId() {
        return hasOtherId()
                && seen().lineage().supersedes(then.cluster(), copies.cluster().id());
    }

    private ClusterState seen() {
        return copies.seen();
    }
}
