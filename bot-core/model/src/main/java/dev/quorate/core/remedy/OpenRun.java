package dev.quorate.core.remedy;

import dev.quorate.core.cluster.members.Address;
import java.time.Instant;
import java.util.Set;

/// A plan of the bot's own that waits for votes or is under way.
///
/// - `plan`: the digest as people type it
/// - `where`: such as `step 3 of 15`
/// - `hosts`: those that it has changed so far
/// - `abort`: what `abort` would do, in whole sentences
/// - `started`: those of the hosts on which it has started etcd, and expects it to run
/// - `failure`: why it has halted, which may quote a host; empty if it has not
/// - `rollsBack`: whether it was aborted, and is undoing its steps
public record OpenRun(
        String plan,
        String title,
        State state,
        String where,
        Instant since,
        Set<Address> hosts,
        String abort,
        Set<Address> started,
        String failure,
        boolean rollsBack) {

    public enum State {
        WAITING,
        RUNNING,
        /// Somebody said `stop`.
        STOPPED,
        /// A step failed, and another try may work.
        HALTED,
        /// A step failed again after `retry`.
        HALTED_AGAIN,
        /// A step failed for good.
        STUCK
    }

    public OpenRun {
        hosts = Set.copyOf(hosts);
        started = Set.copyOf(started);
    }

    public boolean isUnderWay() {
        return state != State.WAITING;
    }
}
