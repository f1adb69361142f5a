package dev.quorate.runbooks.recover;

import dev.quorate.core.assessment.backups.RestoreChoice;
import dev.quorate.core.assessment.backups.RestoreReach;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.snapshots.ChangeLogState;
import dev.quorate.core.cluster.snapshots.ChangeLogState.Span;
import dev.quorate.core.cluster.snapshots.RestorePoint;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.text.Amounts;
import dev.quorate.core.text.Utc;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.StringJoiner;

/// The moment that a restore from the change log goes back to, and what that loses.
///
/// A listed person's request is replayed before it is planned, and `file` is the result. Advice and a stranger's
/// preview replay nothing, so the snapshot that a replay would start from stands in for it.
///
/// - `at`: when the cluster had that data, if that is known
/// - `span`: empty if the log no longer has the moment
record RestoredMoment(ClusterState seen, Snapshot file, RestorePoint point, Optional<Instant> at, Optional<Span> span) {

    /// Empty for an ordinary snapshot.
    static Optional<RestoredMoment> ofReplayed(Snapshot file, ClusterState seen) {
        if (!file.isReplayed()) {
            return Optional.empty();
        }
        var point = new RestorePoint.AtRevision(file.revision());
        var span = seen.schedule().changeLog().findSpanOf(file);
        return Optional.of(new RestoredMoment(seen, file, point, Optional.of(file.at()), span));
    }

    /// Empty if the word names no moment that the log has, or is `latest` and the log adds nothing to that snapshot.
    static Optional<RestoredMoment> ofWord(String word, ClusterState seen) {
        var log = seen.schedule().changeLog();
        if (word.equalsIgnoreCase("latest")) {
            return Survey.chooseRestore(seen)
                    .map(RestoreChoice::best)
                    .filter(RestoreReach::usesLog)
                    .flatMap(best -> log.findSpanOf(best.snapshot())
                            .map(span -> standIn(new RestorePoint.AtRevision(best.revision()), span, seen)));
        }
        return RestorePoint.parse(word, seen.at())
                .flatMap(point ->
                        log.findSpansMeantBy(point).stream().findFirst().map(span -> standIn(point, span, seen)));
    }

    private static RestoredMoment standIn(RestorePoint point, Span span, ClusterState seen) {
        Optional<Instant> at = switch (point) {
            case RestorePoint.AtTime(var time) -> Optional.of(time);
            case RestorePoint.AtRevision(var revision) ->
                revision == span.last().revision() ? Optional.of(span.last().at()) : Optional.empty();
        };
        return new RestoredMoment(seen, span.findBase(point), point, at, Optional.of(span));
    }

    /// Only a replay tells the revision of a time.
    Optional<Long> revision() {
        return point instanceof RestorePoint.AtRevision(var revision) ? Optional.of(revision) : Optional.empty();
    }

    /// What stands first on the card.
    Remarks remarks() {
        var remarks = new Remarks.Builder();
        remarks.add(Remark.Kind.MOMENT, describe());
        var later = describeLaterChanges();
        if (!later.isEmpty()) {
            remarks.add(Remark.Kind.REVISIONS, later);
        }
        if (!file.isReplayed()) {
            remarks.add(
                    Remark.Kind.WARNING,
                    "I have replayed nothing for this plan, so its steps name the earlier snapshot `" + file.fileName()
                            + "`. When a listed person asks, I first replay the change log up to " + point.describe()
                            + ".");
        }
        return remarks.build();
    }

    String describe() {
        var when = at.map(time ->
                Utc.day(time) + ", " + Amounts.roughly(Duration.between(time, seen.at())) + " before this plan");
        return "The data goes back to "
                + when.map(time -> time
                                + revision()
                                        .map(number -> " (revision " + number + ")")
                                        .orElse(""))
                        .orElseGet(point::describe)
                + ".";
    }

    private String describeLaterChanges() {
        var sentences = new StringJoiner(" ");
        var serving = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                ? Optional.of(health)
                : Optional.<ClusterHealth.Clear>empty();
        var ownHistory = serving.filter(this::continuesHistory);
        var end = span.map(Span::last);
        var last = ownHistory
                .map(health -> new ChangeLogState.Position(health.revision(), seen.at()))
                .filter(now -> end.stream().allMatch(logged -> logged.revision() < now.revision()))
                .or(() -> end);
        if (last.isPresent() && revision().isPresent()) {
            var lost = last.get().revision() - revision().orElseThrow();
            var time = Utc.day(last.get().at());
            if (lost > 0) {
                sentences.add("The cluster had revision " + last.get().revision() + " at " + time + ", so at least "
                        + Amounts.count(lost, "revision is", "revisions are") + " lost.");
            } else if (ownHistory.isPresent()) {
                sentences.add("No key had changed since then when I planned this.");
            } else {
                sentences.add(span.flatMap(seen.schedule().changeLog()::describeLostEnd)
                        .orElse("My change log ends at " + time + ", and has no later change."));
            }
        }
        if (serving.isPresent() && ownHistory.isEmpty()) {
            sentences.add("The cluster now has other data, at revision "
                    + serving.get().revision() + ", which this plan replaces.");
        }
        return sentences.toString();
    }

    /// Otherwise its revisions count other writes.
    private boolean continuesHistory(ClusterHealth.Clear health) {
        return file.provenance().cluster().stream().allMatch(health.id()::equals)
                && health.revision() >= revision().orElse(file.revision())
                && seen.lineage().continuity().openBreak().isEmpty()
                && seen.schedule().changeLog().interruptions().stream()
                        .noneMatch(one -> one.cause() == ChangeLogState.Cause.BREAK
                                && one.noticed().isAfter(file.at()));
    }
}
