package dev.quorate.core.watch;

import java.time.Duration;
import java.util.Set;

/// What decides, besides a poll, when people are called about one cluster.
///
/// - `brief`: how long a member may be away, as for a restart
/// - `memberDown`: how long a member may be down while the cluster can lose another
/// - `quietHosts`: the members that `quiet member` or `stop member` excuses
/// - `crowded`: whether other clusters are watched, whose silence would put the fault with the bot
record CallRules(Duration brief, Duration memberDown, Set<String> quietHosts, boolean crowded) {
    CallRules {
        quietHosts = Set.copyOf(quietHosts);
    }
}
