package dev.quorate.runbooks.night;

import java.util.Set;

/// Where a night is played: a healthy `Cluster`, a bot that knows all its hosts, and a client that writes numbered keys
/// all the time and compacts now and then. alice, bob and carol may ask and approve.
public interface Stage extends Console {
    /// Copies each member's data, for a later `STALE_DISK`. The cluster is as healthy afterwards as before.
    void copyDisks();

    /// Returns when the fault has had its effect, such as the election after a start. Returns false, and changes
    /// nothing, if it cannot happen now: a host without power cannot be wiped.
    boolean inject(Fault fault);

    /// Ends a fault that needs hands, and returns when that has had its effect. It starts no unit, except by a boot.
    void mend(Fault fault);

    /// Runs a line that the bot has printed, as root.
    void runOn(int host, String line);

    /// Changes the settings for the next start.
    void setQuota(int host, long bytes);

    /// A running etcd does not notice.
    void install(int host, String version);

    /// Returns the hosts of the members if there is one cluster, and each of its members serves and votes. Otherwise
    /// none.
    Set<Integer> hostsIfAllServe();

    /// Whether other members serve than at the last call of `hostsIfAllServe`, at once or within a short while. On
    /// hosts, a member that has returned takes its time.
    boolean changesByItself();

    /// Changes nothing, and may be called while a run is under way.
    Truth inspect();

    /// Adds what only the stage has judged, when the operator is done.
    default Verdict amend(Verdict verdict) {
        return verdict;
    }
}
