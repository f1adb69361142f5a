package dev.quorate.core.detect.loss;

import dev.quorate.core.assessment.backups.SnapshotCatalog;
import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.snapshots.MemberAgreement;
import dev.quorate.core.cluster.snapshots.Snapshot;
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
import java.util.stream.Collectors;

/// The members' hashes differed when a snapshot was taken. The watch asks for no hashes, so only this tells it. If the
/// observation has compared the data itself, [InconsistencyDetector] reports that, with the cure.
public final class SnapshotHashDetector implements Detector {
    public static final Code CODE = new Code("snapshot-members-differ", Layer.CLUSTER, Severity.CRITICAL);

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)
                || clear.voters().size() == 1) {
            return List.of();
        }
        return SnapshotCatalog.of(seen).all().stream()
                .filter(one -> one.provenance().cluster().equals(Optional.of(clear.id())))
                .filter(one -> one.provenance().agreement().stream().anyMatch(SnapshotHashDetector::isConclusive))
                .findFirst()
                .flatMap(one -> toFinding(one, seen, clear))
                .stream()
                .toList();
    }

    /// A comparison that left a voter out does not clear that voter.
    private static boolean isConclusive(MemberAgreement agreement) {
        return !agreement.differing().isEmpty() || agreement.agreeing() == agreement.voters();
    }

    private static Optional<Finding> toFinding(Snapshot snapshot, ClusterState seen, ClusterHealth.Clear clear) {
        var agreement = snapshot.provenance().agreement().orElseThrow();
        var odd = agreement.differing().stream()
                .flatMap(id -> clear.member(id).stream())
                .toList();
        if (odd.isEmpty() || hasNewerComparison(odd, seen, clear)) {
            return Optional.empty();
        }
        var found = agreement.isMajority()
                ? CODE.on(
                        new Address(odd.getFirst().where()),
                        "The data of " + odd.stream().map(Member::where).collect(Collectors.joining(" and "))
                                + " differed from the majority's when I took a snapshot.")
                : CODE.inCluster("The members' data differed when I took a snapshot, and no majority agreed.");
        var evidence = snapshot.fileName() + ": " + agreement.agreeing() + " of " + agreement.voters()
                + " members had the same hash";
        var trust = agreement.isMajority()
                ? "The snapshot has the majority's data."
                : "The snapshot may hold the wrong data.";
        return Optional.of(found.shownBy(Clue.read(snapshot.at(), evidence))
                .meaning("Clients may get different answers from different members. " + trust)
                .curedBy(new Cure.Command("Compare the data again, to find out what to do:", BotCommand.DIAGNOSE)));
    }

    private static boolean hasNewerComparison(List<Member> odd, ClusterState seen, ClusterHealth.Clear clear) {
        return switch (DataComparison.of(seen, clear)) {
            case DataComparison.Different _ -> true;
            case DataComparison.Equal equal ->
                equal.unhashed().isEmpty() && odd.stream().allMatch(clear::healthy);
            case DataComparison.Open _ -> false;
        };
    }
}
