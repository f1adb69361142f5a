package dev.quorate.core.snapshot;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.cluster.past.Lineage;
import dev.quorate.core.cluster.snapshots.MemberAgreement;
import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdReader;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Finds the members whose data is the cluster's, before a snapshot is taken from one of them.
record SnapshotSourceChooser(SnapshotPorts ports, Clock clock, Cancellation cancel) {
    /// - `differing`: where the members with other data are
    record Candidate(
            EndpointView.Answered member,
            Optional<DataHash.Hashed> hash,
            MemberAgreement agreement,
            List<String> differing) {}

    /// Returns an observation of one cluster. If the endpoints answer for several, it is the expected one, or else
    /// the largest.
    ClusterState observe(Lineage lineage) throws IOException {
        var byId = ports.source().readEndpoints().stream()
                .collect(Collectors.groupingBy(
                        view -> view.status().clusterId(), LinkedHashMap::new, Collectors.toList()));
        return byId.values().stream()
                .filter(views -> views.stream().anyMatch(EndpointView.Answered::isServing))
                .max(Comparator.comparing((List<EndpointView.Answered> views) ->
                                lineage.accepts(views.getFirst().status().clusterId()))
                        .thenComparingInt(List::size))
                .map(views -> ClusterState.of(ports.cluster(), clock.now(), List.copyOf(views), List.of(), List.of()))
                .orElseThrow(() -> new IOException("I cannot reach any member that has a quorum"));
    }

    /// Returns the members with which most others agree, the leader last. Writes wait while the leader hashes, so that
    /// of a large database is asked only if the followers do not settle it, or if members `differedLastTime`.
    List<Candidate> findCandidates(ClusterState seen, boolean differedLastTime) throws IOException {
        var spared = seen.answered().stream()
                .filter(view -> view.status().isLeader())
                .filter(view -> view.status().dbInUseBytes() > EtcdReader.PREFETCH_ABOVE_BYTES)
                .map(EndpointView::endpoint)
                .toList();
        if (!spared.isEmpty() && !differedLastTime && seen.answered().size() > 2) {
            var followers = compareHashes(seen, spared);
            if (followers.getFirst().agreement().isMajority()) {
                return followers;
            }
        }
        return compareHashes(seen, List.of());
    }

    private List<Candidate> compareHashes(ClusterState first, List<Url> spared) throws IOException {
        try {
            var seen = ports.source().withHashes(first, url -> !spared.contains(url) && isNotCanceled(), clock);
            cancel.throwIfCanceled();
            var all = seen.answered().stream()
                    .filter(EndpointView.Answered::isServing)
                    .sorted(Comparator.comparing(view -> view.status().isLeader()))
                    .map(view -> toCandidate(view, seen))
                    .toList();
            var bySupport = Comparator.comparingInt(
                            (Candidate one) -> one.agreement().agreeing())
                    .thenComparingInt(one -> -one.differing().size());
            var best = Collections.max(all, bySupport);
            return all.stream().filter(one -> bySupport.compare(one, best) == 0).toList();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new SnapshotScheduler.ShuttingDown();
        }
    }

    private boolean isNotCanceled() {
        try {
            cancel.throwIfCanceled();
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private static Candidate toCandidate(EndpointView.Answered view, ClusterState seen) {
        var id = view.status().memberId();
        var voters = ((EndpointView.Current) view.reading())
                .members().stream().filter(Member::voter).toList();
        var hash = hashOf(id, seen);
        var agreeing = voters.stream()
                .filter(voter -> voter.id().equals(id) || (hash.isPresent() && hash.equals(hashOf(voter.id(), seen))))
                .toList();
        var differing = voters.stream()
                .filter(voter -> haveDifferentData(id, voter.id(), seen))
                .toList();
        var differingIds = differing.stream().map(Member::id).toList();
        var agreement = new MemberAgreement(agreeing.size(), voters.size(), differingIds);
        var hosts = differing.stream().map(Member::where).toList();
        return new Candidate(view, hash, agreement, hosts);
    }

    /// Compares only these two, so that a third member without a hash hides nothing.
    private static boolean haveDifferentData(MemberId one, MemberId other, ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return false;
        }
        var pair = health;
        for (var member : health.members()) {
            pair = (member.id().equals(one) || member.id().equals(other)) ? pair : pair.without(member.id());
        }
        return DataComparison.of(seen, pair) instanceof DataComparison.Different;
    }

    private static Optional<DataHash.Hashed> hashOf(MemberId member, ClusterState seen) {
        return seen.hashes().get(member) instanceof DataHash.Hashed hashed ? Optional.of(hashed) : Optional.empty();
    }
}
