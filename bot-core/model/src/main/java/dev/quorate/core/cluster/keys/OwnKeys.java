package dev.quorate.core.cluster.keys;

import dev.quorate.core.text.Amounts;
import java.util.List;

/// What one group of members has and another lacks, where the members hold different data.
///
/// - `missing`: how many of its keys another group does not have
/// - `newer`: how many further keys it has written more often than another group
/// - `examples`: a few of their names, made printable
/// - `isComplete`: false if there were too many keys, and only the first were compared
/// - `hasLostWrite`: whether it has an old key, or a write from before an open break, that another group lacks
public record OwnKeys(long missing, long newer, List<String> examples, boolean isComplete, boolean hasLostWrite) {
    public OwnKeys {
        examples = List.copyOf(examples);
    }

    /// Whether the others are proven to have every key of this group.
    public boolean isNone() {
        return isComplete && missing == 0 && newer == 0;
    }

    /// For people: `30 keys that the other side lacks (config/1, jobs/7, ...)`.
    public String words() {
        var limit = isComplete ? "" : " among those that I compared";
        if (missing + newer == 0) {
            return "no key that the other side lacks" + limit;
        }
        var lacked = Amounts.count(missing, "key") + " that the other side lacks";
        var written = "more writes to " + Amounts.count(newer, missing > 0 ? "other key" : "key");
        var counts =
                newer == 0 ? lacked : missing == 0 ? written + " than the other side" : lacked + ", and " + written;
        return counts + limit + " (" + String.join(", ", examples)
                + (missing + newer > examples.size() ? ", ...)" : ")");
    }
}
