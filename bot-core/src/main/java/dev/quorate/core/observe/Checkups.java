package dev.quorate.core.observe;

import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.DataComparison;
import dev.quorate.core.cluster.DataHash;
import dev.quorate.core.cluster.Examination;
import dev.quorate.core.cluster.Generation;
import dev.quorate.core.cluster.HostFocus;
import dev.quorate.core.cluster.MemberData;
import dev.quorate.core.cluster.MemberId;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.port.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// Takes the looks for questions. They compare the members' data hashes only if no client would notice: the database
/// must be small, and hashing is not repeated within a minute unless the members change.
public final class Checkups {
    /// Hashing a larger database holds up a member's writes for longer than a slow disk does (HashCostTest).
    static final long MOST_BYTES = 64L << 20;

    private static final Duration AGAIN = Duration.ofMinutes(1);

    private final UnaryOperator<ClusterState> furthest;
    private final Clock clock;
    private final Map<ClusterName, Known> known = new ConcurrentHashMap<>();

    /// Hashes that were equal, and when they were asked for.
    private record Known(Map<MemberId, DataHash> hashes, Duration at) {}

    /// `furthest` adds what the bot remembers: how far the data went, and its open runs.
    public Checkups(UnaryOperator<ClusterState> furthest, Clock clock) {
        this.furthest = furthest;
        this.clock = clock;
    }

    /// HASHES among the details is only a wish.
    public ClusterState at(ClusterReader cluster, Set<Detail> details) throws InterruptedException {
        return at(cluster, details, List.of());
    }

    public ClusterState at(ClusterReader cluster, Set<Detail> details, List<HostFocus> focus)
            throws InterruptedException {
        var cheap = details.stream().filter(detail -> detail != Detail.HASHES).collect(Collectors.toSet());
        var look = furthest.apply(new DetailedLook(cluster, clock)
                .with(cheap, new Observer(cluster, clock, Patience.Purpose.ANSWER).look(focus)));
        var read = details.contains(Detail.ALL_STORED_DATA) ? new AsideCopies(cluster.hosts()).in(look) : look;
        var seen = read.with(read.exam().slowedBy(clock.lostLately()));
        if (details.contains(Detail.USAGE)) {
            return new DatabaseLook(cluster).withUsage(seen);
        }
        return details.contains(Detail.HASHES) && seen.health() instanceof ClusterHealth.Clear health
                ? compared(cluster, new LaggingVoters(cluster.etcd()).askAgain(seen), health)
                : seen;
    }

    /// Adds a second sample of the members' metrics to a look, and the trials of their next start that came too late.
    public ClusterState again(ClusterReader cluster, ClusterState first) throws InterruptedException {
        var exam = new NextStarts(cluster, clock).again(first).exam();
        return first.with(new Examination(
                exam.hosts(),
                new EndpointExams(cluster, clock).again(first),
                exam.runs(),
                exam.past(),
                clock.lostLately()));
    }

    private ClusterState compared(ClusterReader cluster, ClusterState seen, ClusterHealth.Clear health)
            throws InterruptedException {
        var members = MemberData.of(seen, health);
        // While the alarm is raised etcd takes no writes, so nobody waits for a hash.
        if (!health.isCorrupt()) {
            if (health.isAll(Generation.V2)) {
                return without(seen, members, "the keys of etcd 2 are only read at the end of a plan");
            }
            var most = members.stream().mapToLong(MemberData::bytes).max().orElse(0);
            if (most > MOST_BYTES) {
                return without(
                        seen, members, (most >> 20) + " MiB are in use, and writes wait while a member hashes them");
            }
            var before = known.get(seen.name());
            if (before != null && isStillGood(before, members)) {
                return seen.with(before.hashes());
            }
        }
        var hashed = new Hashes(cluster, clock).in(seen);
        if (DataComparison.of(hashed, health) instanceof DataComparison.Equal) {
            known.put(seen.name(), new Known(hashed.hashes(), clock.elapsed()));
        }
        return hashed;
    }

    private boolean isStillGood(Known before, List<MemberData> members) {
        return clock.elapsed().compareTo(before.at().plus(AGAIN)) < 0
                && before.hashes().keySet().equals(ids(members));
    }

    private static Set<MemberId> ids(List<MemberData> members) {
        return members.stream().map(one -> one.member().id()).collect(Collectors.toSet());
    }

    private static ClusterState without(ClusterState seen, List<MemberData> members, String why) {
        var none = new HashMap<MemberId, DataHash>();
        members.forEach(one -> none.put(one.member().id(), new DataHash.Unable(why)));
        return seen.with(none);
    }
}
