package dev.quorate.core.changelog;

import dev.quorate.core.cluster.keys.KeyPattern;
import dev.quorate.core.keyvalue.ChangeKind;
import java.util.Map;
import java.util.Set;

/// The changes that are looked for.
///
/// - `plansByRevision`: the ids of the bot's own plans, by the revisions that their runs have written
public record ChangeQuery(KeyPattern keys, Set<ChangeKind> kinds, Map<Long, String> plansByRevision) {

    ChangeQuery withKeys(KeyPattern other) {
        return new ChangeQuery(other, kinds, plansByRevision);
    }
}
