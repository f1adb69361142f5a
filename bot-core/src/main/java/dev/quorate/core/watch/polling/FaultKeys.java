package dev.quorate.core.watch.polling;

import java.util.Set;

/// The keys under which the store remembers the faults that people were called for. The key of a member that is down
/// is its address.
public final class FaultKeys {
    public static final String QUORUM = "quorum";
    /// Nothing of the cluster answers.
    public static final String SILENCE = "silence";
    /// The members turn the bot away.
    public static final String ACCESS_DENIED = "shut-out";
    public static final String SPLIT = "split";
    /// Followed by what tells this loss from an earlier one.
    public static final String LOST_DATA = "lost-data/";
    /// A member that is down has what the cluster lacks. Only its host shows that.
    public static final String DATA_AHEAD = LOST_DATA + "ahead";
    /// An alert that etcd does not confirm.
    public static final String ONLY_ALERTS = "alerts";

    private FaultKeys() {}

    /// Whether the fault key says that the cluster is not seen to serve as one.
    public static boolean isOutage(String faultKey) {
        return Set.of(QUORUM, SILENCE, ACCESS_DENIED, SPLIT).contains(faultKey);
    }

    public static boolean isLostData(String faultKey) {
        return faultKey.startsWith(LOST_DATA);
    }

    public static boolean isOutageOrLoss(String faultKey) {
        return isOutage(faultKey) || isLostData(faultKey);
    }

    /// An outage that looks different from one observation to the next is still one.
    public static String kindOf(String faultKey) {
        return isOutage(faultKey) ? QUORUM : isLostData(faultKey) ? LOST_DATA : faultKey;
    }
}
