package dev.quorate.core.watch.polling;

import java.util.Set;

/// The keys under which the store remembers the faults that people were called for. The key of a member that is down
/// is its address.
public final class FaultKeys {
    public static final String QUORUM = "quorum";
    /// Nothing of the cluster answers.
    public static final String SILENCE = "silence";
    /// The members turn the bot away.
    public static final String SHUT_OUT = "shut-out";
    public static final String SPLIT = "split";
    /// Followed by what tells this loss from an earlier one.
    public static final String LOST_DATA = "lost-data/";
    /// A member that is down has what the cluster lacks. Only its host shows that.
    public static final String DATA_AHEAD = LOST_DATA + "ahead";
    /// An alert that etcd does not confirm.
    public static final String ONLY_ALERTS = "alerts";

    private FaultKeys() {}

    /// Whether the fault key says that the cluster is not seen to serve as one.
    public static boolean isOutage(String mark) {
        return Set.of(QUORUM, SILENCE, SHUT_OUT, SPLIT).contains(mark);
    }

    public static boolean isLostData(String mark) {
        return mark.startsWith(LOST_DATA);
    }

    public static boolean isOutageOrLoss(String mark) {
        return isOutage(mark) || isLostData(mark);
    }

    /// An outage that looks different from one observation to the next is still one.
    public static String kindOf(String mark) {
        return isOutage(mark) ? QUORUM : isLostData(mark) ? LOST_DATA : mark;
    }
}
