package dev.quorate.core.cluster.past;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What the bot remembers of where a cluster's data was.
///
/// - `folders`: for each host, the folder from which its member last served while no loss was open. For a pod it
///   is [PodFacts#findDataPlace()]
/// - `gap`: the time in which the cluster served other data, until earlier data came back. The cluster
///   lacks the writes of that time
/// - `newId`: the time between the last sighting under the earlier id and the first under one that no plan has made
/// - `predecessors`: for each such id, the earlier one, of whose snapshots and change log it had all data
/// - `knownMachines`: the hosts that the bot could tell from another machine at their address
/// - `retirements`: the hosts that a plan has removed or declared lost, and that have not joined again
@Copyable
public record DataTrail(
        Map<Address, String> folders,
        Optional<Gap> gap,
        Optional<Gap> newId,
        Map<ClusterId, ClusterId> predecessors,
        Set<Address> knownMachines,
        Map<Address, Retirement> retirements)
        implements DataTrailBuilder.With {
    public static final DataTrail NONE =
            new DataTrail(Map.of(), Optional.empty(), Optional.empty(), Map.of(), Set.of(), Map.of());

    public DataTrail {
        folders = Map.copyOf(folders);
        predecessors = Map.copyOf(predecessors);
        knownMachines = Set.copyOf(knownMachines);
        retirements = Map.copyOf(retirements);
    }

    public record Gap(Instant from, Instant until) {}

    /// - `run`: its id in the audit record; `at` is the time of its last event
    /// - `member`: the one that the host had, or NOBODY if the plan does not name it
    /// - `owesStop`: whether the card said that the bot stops etcd when the host comes back
    public record Retirement(String run, Instant at, MemberId member, boolean owesStop) {
        /// How long an approval covers that stop. The repair of a machine can take weeks.
        public static final Duration STOP_TIME = Duration.ofDays(30);

        public boolean isStopOwedAt(Instant now) {
            return owesStop && now.isBefore(at.plus(STOP_TIME));
        }
    }

    public DataTrail withoutRetirementOf(Address host) {
        var others = new HashMap<>(retirements);
        others.remove(host);
        return withRetirements(others);
    }

    /// Whether what was saved at this time has the data that the cluster served during the gap.
    public boolean isInGap(Instant time) {
        return gap.filter(known -> time.isAfter(known.from()) && time.isBefore(known.until()))
                .isPresent();
    }

    /// Whether the cluster has taken over all data of the earlier id without a plan, in one step or in several.
    public boolean continues(ClusterId cluster, ClusterId earlier) {
        // An id can come back, so the chain may be a circle.
        return Stream.iterate(predecessors.get(cluster), Objects::nonNull, predecessors::get)
                .limit(predecessors.size())
                .anyMatch(earlier::equals);
    }

    /// Whether a snapshot that was saved at this time, under an earlier id, has data that the new id has taken over.
    public boolean isBeforeNewId(Instant time) {
        return newId.filter(known -> time.isBefore(known.until())).isPresent() && !isInGap(time);
    }
}
