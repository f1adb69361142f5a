package dev.quorate.core.watch;

import java.util.Set;

/// The keys under which the store remembers the faults that people were called for. The key of a member that is down
/// is its address.
final class Marks {
    static final String QUORUM = "quorum";
    /// Nothing of the cluster answers.
    static final String SILENCE = "silence";
    /// The members turn the bot away.
    static final String SHUT_OUT = "shut-out";
    static final String SPLIT = "split";
    /// Followed by what tells this loss from an earlier one.
    static final String LOST_DATA = "lost-data/";
    /// A member that is down has what the cluster lacks. Only its host shows that.
    static final String DATA_AHEAD = LOST_DATA + "ahead";
    /// An alert that etcd does not confirm.
    static final String ONLY_ALERTS = "alerts";

    private Marks() {}

    /// Whether the fault key says that the cluster is not seen to serve as one.
    static boolean isOutage(String mark) {
        return Set.of(QUORUM, SILENCE, SHUT_OUT, SPLIT).contains(mark);
    }

    static boolean isLostData(String mark) {
        return mark.startsWith(LOST_DATA);
    }

    static boolean isGrave(String mark) {
        return isOutage(mark) || isLostData(mark);
    }

    /// An outage that looks different from one observation to the next is still one.
    static String kind(String mark) {
        return isOutage(mark) ? QUORUM : isLostData(mark) ? LOST_DATA : mark;
    }
}
