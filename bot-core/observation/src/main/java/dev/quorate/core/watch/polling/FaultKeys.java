package dev.quorate.core.watch.polling;

import java.util.Set;

/// The keys under which the store remembers the faults that people were called for. The key of a member that is down
/// in a cluster without a margin is its address.
public final class FaultKeys {
    public static final String QUORUM = "quorum";
    /// Nothing of the cluster answers.
    public static final String SILENCE = "silence";
    /// The members turn the bot away.
    public static final String ACCESS_DENIED = "shut-out";
    public static final String SPLIT = "split";
    /// The cluster has a quorum, and no new client gets into a majority.
    public static final String NO_NEW_CLIENTS = "no-new-clients";
    /// Followed by the address of a member that is down. The room is told, and nobody is called.
    public static final String AWAY = "away/";
    /// Followed by the address of a member that has been down for too long, even for a cluster with a margin.
    public static final String OVERDUE = "overdue/";
    /// Followed by the address of a member that a halted or stopped plan keeps down.
    public static final String HALTED = "halted/";
    /// Followed by what tells this loss from an earlier one.
    public static final String LOST_DATA = "lost-data/";
    /// A member that is down has what the cluster lacks. Only its host shows that.
    public static final String DATA_AHEAD = LOST_DATA + "ahead";
    /// An alert that etcd does not confirm.
    public static final String ONLY_ALERTS = "alerts";

    private FaultKeys() {}

    /// Whether the fault key says that the cluster is not seen to serve as one.
    public static boolean isOutage(String faultKey) {
        return Set.of(QUORUM, SILENCE, ACCESS_DENIED, SPLIT, NO_NEW_CLIENTS).contains(faultKey);
    }

    public static boolean isLostData(String faultKey) {
        return faultKey.startsWith(LOST_DATA);
    }

    public static boolean isOutageOrLoss(String faultKey) {
        return isOutage(faultKey) || isLostData(faultKey);
    }

    /// An outage that looks different from one observation to the next is still one. Closed ports are apart, or an
    /// election behind them would count as a quorum that has long been lost.
    public static String kindOf(String faultKey) {
        if (faultKey.equals(NO_NEW_CLIENTS)) {
            return faultKey;
        }
        return isOutage(faultKey) ? QUORUM : isLostData(faultKey) ? LOST_DATA : faultKey;
    }

    /// Whether the fault is posted without a call.
    public static boolean callsNobody(String faultKey) {
        return faultKey.startsWith(AWAY) || faultKey.equals(ONLY_ALERTS);
    }

    /// Whether the fault waits on purpose, however well it is known.
    public static boolean isDelayedCall(String faultKey) {
        return faultKey.startsWith(OVERDUE) || faultKey.startsWith(HALTED);
    }

    /// Returns the address in the key of a member, and any other key as it is.
    public static String hostOf(String faultKey) {
        return (faultKey.startsWith(AWAY) || isDelayedCall(faultKey))
                ? faultKey.substring(faultKey.indexOf('/') + 1)
                : faultKey;
    }
}
