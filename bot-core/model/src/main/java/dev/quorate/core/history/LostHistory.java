package dev.quorate.core.history;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.Sighting;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.DataTrail;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.snapshots.Snapshot;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A break as it is stored: the last mark of the history that the cluster has left. [HistoryBreak] explains the other
/// components.
@Copyable
public record LostHistory(
        HistoryMark mark,
        Sighting found,
        Instant latest,
        HistoryBreak.Sign sign,
        HistoryBreak.Fork fork,
        Set<MemberId> holders)
        implements LostHistoryBuilder.With {
    public LostHistory {
        holders = Set.copyOf(holders);
    }

    /// The cluster was seen to have all keys and values of this revision.
    public LostHistory sharedUpTo(long revision) {
        var shared = Math.max(revision, fork.lastShared());
        var later = new HistoryBreak.Fork(shared, Math.max(fork.firstLost(), shared + 1), fork.notBefore());
        return withFork(later);
    }

    /// Forgets the histories between the first loss and the last, once the present one was compared.
    public LostHistory foundAgainIn(Sighting present) {
        var again = new Sighting(present.cluster(), present.revision(), present.index(), latest);
        return withFound(again);
    }

    /// Whether the cluster has all of this history that the bot has seen, saved or logged. A member that is down may
    /// have more, and no revision counts v2 keys.
    public boolean isBackIn(ClusterState seen, DataTrail trail) {
        if (fork.lastShared() < mark.sighting().revision()
                || !latest.equals(found.at())
                || mark.v2().hasKeys()) {
            return false;
        }
        var id = mark.sighting().cluster();
        Predicate<Instant> isEarlier = time -> time.isBefore(found.at()) && !trail.isInGap(time);
        var saved = SnapshotCatalog.of(seen)
                .undamaged()
                .filter(one -> !one.isOfAnotherTool()
                        && one.provenance().cluster().stream().allMatch(id::equals)
                        && isEarlier.test(one.at()))
                .map(Snapshot::revision);
        var logged = seen.schedule().changeLog().spans().stream()
                .filter(span ->
                        id.equals(span.cluster()) && isEarlier.test(span.first().at()))
                .map(span -> span.last().revision());
        return ClusterHealth.of(seen) instanceof ClusterHealth.Clear health
                && health.id().equals(found.cluster())
                && health.downVoters().isEmpty()
                && seen.answered().size() == seen.endpoints().size()
                && Stream.concat(saved, logged).allMatch(revision -> revision <= fork.lastShared());
    }

    /// False if the mark's evidence ends before the lost writes. The cluster may then have had it all along.
    public boolean hasLostEvidence() {
        return fork.lastShared() < mark.evidence().revision();
    }

    /// The cluster has lost data once more. The first loss stays the one that people are told about.
    public LostHistory repeatedAt(Instant now) {
        var later = now.isAfter(latest) ? now : latest.plusMillis(1);
        return withLatest(later);
    }

    /// Returns the break as detectors and runbooks see it. `present` is the mark of what the cluster serves since.
    public HistoryBreak toBreak(Optional<HistoryMark> present) {
        return new HistoryBreak(
                mark.sighting(),
                found,
                latest,
                sign,
                fork,
                holders,
                present.map(HistoryMark::servedBy).orElse(Set.of()),
                mark.evidence().recent(),
                present.map(HistoryMark::evidence).orElse(KeyEvidence.NONE).recent(),
                mark.evidence().oldest().created());
    }
}
