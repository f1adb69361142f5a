package dev.quorate.core.picture;

import dev.quorate.core.cluster.Fingerprint;
import dev.quorate.core.cluster.Quorum;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// What was seen at one moment of a run.
///
/// - `step`: the step that was verified; 0 before the first, negative if the step was undone
record Moment(int step, Instant at, Fingerprint seen, Quorum quorum) {
    private static final String MEMBER = "member/";

    /// Counts the voters and the healthy voters in a fingerprint.
    static Quorum counted(Fingerprint seen) {
        var voters = 0;
        var healthy = 0;
        for (var fact : seen.facts().entrySet()) {
            if (fact.getKey().startsWith(MEMBER) && fact.getValue().endsWith(" voter")) {
                voters++;
                var id = fact.getKey().substring(MEMBER.length());
                healthy += "healthy".equals(seen.facts().get("health/" + id)) ? 1 : 0;
            }
        }
        return new Quorum(voters, healthy);
    }

    boolean isClear() {
        return seen.facts().keySet().stream().anyMatch(key -> key.startsWith(MEMBER));
    }

    /// Returns the host and port of each member's first peer URL.
    List<String> places() {
        return members().map(this::where).toList();
    }

    /// A member that replaces another one has its place.
    Cell cell(String place) {
        return members()
                .filter(member -> where(member).equals(place))
                .findFirst()
                .map(this::state)
                .orElse(isClear() ? Cell.ABSENT : Cell.UNSEEN);
    }

    /// Extracts `10.0.1.2:2380` from `[http://10.0.1.2:2380, ...] voter`.
    static String place(String urls) {
        return urls.replaceFirst("^.*?://", "").replaceFirst("(,.*|] \\w+)$", "");
    }

    private Stream<String> members() {
        return seen.facts().keySet().stream()
                .filter(key -> key.startsWith(MEMBER))
                .map(key -> key.substring(MEMBER.length()));
    }

    private String where(String member) {
        return place(seen.facts().getOrDefault(MEMBER + member, ""));
    }

    private Cell state(String member) {
        var healthy = "healthy".equals(seen.facts().get("health/" + member));
        if (seen.facts().getOrDefault(MEMBER + member, "").endsWith(" learner")) {
            return healthy ? Cell.LEARNER : Cell.LEARNER_DOWN;
        }
        return healthy ? Cell.HEALTHY : Cell.DOWN;
    }
}
