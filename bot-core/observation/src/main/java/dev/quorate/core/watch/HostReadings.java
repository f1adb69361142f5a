package dev.quorate.core.watch;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.past.Past;
import dev.quorate.core.detect.FailedReads;
import dev.quorate.core.watch.polling.PollResult;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// Remembers what was last read of each member that is down, for [FailedReads]. It learns from every diagnosis,
/// whoever has asked for it, and forgets a member at the first poll that finds it up or removed. Any thread may use it.
final class HostReadings {
    private final Map<Address, Past.HostReading> readings = new HashMap<>();

    /// For each member that is down, the time of the newest observation of it. A slow one may arrive after a later one.
    private final Map<Address, Instant> lastObserved = new HashMap<>();

    synchronized void notePoll(ClusterState polled) {
        var down = PollResult.downHosts(polled).stream().map(Address::new).toList();
        readings.keySet().retainAll(down);
        lastObserved.keySet().retainAll(down);
        down.forEach(host -> lastObserved.putIfAbsent(host, polled.at()));
    }

    /// Returns the observation with the earlier readings, and remembers what it has read itself.
    synchronized ClusterState exchange(ClusterState seen) {
        var withEarlier = seen.withExam(seen.exam().withPast(seen.exam().past().withHosts(readings)));
        for (var member : lastObserved.entrySet()) {
            if (!seen.at().isBefore(member.getValue())) {
                member.setValue(seen.at());
                readings.compute(
                        member.getKey(),
                        (host, _) ->
                                new FailedReads(withEarlier).updateReading(host).orElse(null));
            }
        }
        return withEarlier;
    }
}
