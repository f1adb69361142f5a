package dev.quorate.core.picture;

import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.Quorum;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// What was seen at one moment of a run.
///
/// - `step`: the step that was verified; 0 before the first, negative if the step was undone
record TimelinePoint(int step, Instant at, Fingerprint seen, Quorum quorum) {
    private static final String MEMBER_PREFIX = "member/";

    /// Counts the voters and the healthy voters in a fingerprint.
    static Quorum countQuorum(Fingerprint seen) {
        var voters = 0;
        var healthy = 0;
        for (var fact : seen.facts().entrySet()) {
            if (fact.getKey().startsWith(MEMBER_PREFIX) && fact.getValue().endsWith(" voter")) {
                voters++;
                var id = fact.getKey().substring(MEMBER_PREFIX.length());
                healthy += "healthy".equals(seen.facts().get("health/" + id)) ? 1 : 0;
            }
        }
        return new Quorum(voters, healthy);
    }

    boolean hasMemberList() {
        return seen.facts().keySet().stream().anyMatch(key -> key.startsWith(MEMBER_PREFIX));
    }

    /// Returns the host and port of each member's first peer URL.
    List<String> peerAddresses() {
        return memberIds().map(this::peerAddressOf).toList();
    }

    /// A member that replaces another one has its place.
    MemberState stateAt(String place) {
        return memberIds()
                .filter(member -> peerAddressOf(member).equals(place))
                .findFirst()
                .map(this::stateOfMember)
                .orElse(hasMemberList() ? MemberState.ABSENT : MemberState.UNSEEN);
    }

    /// Extracts `10.0.1.2:2380` from `[http://10.0.1.2:2380, ...] voter`.
    static String parsePeerAddress(String urls) {
        return urls.replaceFirst("^.*?://", "").replaceFirst("(,.*|] \\w+)$", "");
    }

    private Stream<String> memberIds() {
        return seen.facts().keySet().stream()
                .filter(key -> key.startsWith(MEMBER_PREFIX))
                .map(key -> key.substring(MEMBER_PREFIX.length()));
    }

    private String peerAddressOf(String member) {
        return parsePeerAddress(seen.facts().getOrDefault(MEMBER_PREFIX + member, ""));
    }

    private MemberState stateOfMember(String member) {
        var healthy = "healthy".equals(seen.facts().get("health/" + member));
        if (seen.facts().getOrDefault(MEMBER_PREFIX + member, "").endsWith(" learner")) {
            return healthy ? MemberState.LEARNER : MemberState.LEARNER_DOWN;
        }
        return healthy ? MemberState.HEALTHY : MemberState.DOWN;
    }
}
