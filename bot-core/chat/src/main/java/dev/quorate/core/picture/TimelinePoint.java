package dev.quorate.core.picture;

import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Quorum;
import dev.quorate.core.fingerprint.Fingerprint;
import dev.quorate.core.fingerprint.FingerprintReader;
import dev.quorate.core.fingerprint.MemberFact;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// What was seen at one moment of a run.
///
/// - `step`: the step that was verified; 0 before the first, negative if the step was undone
record TimelinePoint(int step, Instant at, Fingerprint seen, Quorum quorum) {
    /// Counts the voters and the healthy voters in a fingerprint.
    static Quorum countQuorum(Fingerprint seen) {
        var facts = new FingerprintReader(seen);
        var voters = facts.members().entrySet().stream()
                .filter(member -> !member.getValue().learner())
                .map(Map.Entry::getKey)
                .toList();
        return new Quorum(
                voters.size(), (int) voters.stream().filter(facts::isHealthy).count());
    }

    boolean hasMemberList() {
        return !members().isEmpty();
    }

    /// Returns the host and port of each member's first peer URL.
    List<String> peerAddresses() {
        return members().values().stream().map(TimelinePoint::peerAddressOf).toList();
    }

    /// A member that replaces another one has its place.
    MemberState stateAt(String place) {
        return members().entrySet().stream()
                .filter(member -> peerAddressOf(member.getValue()).equals(place))
                .findFirst()
                .map(member -> stateOf(member.getKey(), member.getValue()))
                .orElse(hasMemberList() ? MemberState.ABSENT : MemberState.UNSEEN);
    }

    /// Extracts `10.0.1.2:2380` from `http://10.0.1.2:2380`.
    static String parsePeerAddress(String url) {
        return url.replaceFirst("^.*?://", "");
    }

    private Map<MemberId, MemberFact> members() {
        return new FingerprintReader(seen).members();
    }

    private static String peerAddressOf(MemberFact member) {
        return parsePeerAddress(member.peerUrls().getFirst());
    }

    private MemberState stateOf(MemberId id, MemberFact member) {
        var healthy = new FingerprintReader(seen).isHealthy(id);
        if (member.learner()) {
            return healthy ? MemberState.LEARNER : MemberState.LEARNER_DOWN;
        }
        return healthy ? MemberState.HEALTHY : MemberState.DOWN;
    }
}
