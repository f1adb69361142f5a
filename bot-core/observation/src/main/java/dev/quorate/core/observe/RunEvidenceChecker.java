package dev.quorate.core.observe;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.MemberData;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.data.V2Store;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.history.HistoryMark;
import dev.quorate.core.history.KeyEvidence;
import dev.quorate.core.history.StableKeys;
import dev.quorate.core.plan.Verdict;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.EtcdReader;
import dev.quorate.core.text.Amounts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Reads the [RunEvidence] of a serving cluster, and asks its members whether they still have that history.
///
/// Unlike [HistoryChecker], it needs no majority to object: one member that the run has started is enough.
public record RunEvidenceChecker(EtcdReader etcd, Clock clock) {
    private static final Duration DEADLINE = Duration.ofSeconds(3);

    /// Returns a mark of what most members serve. It has only their numbers if they do not agree on the keys.
    public HistoryMark readMark(ClusterState seen, ClusterHealth.Clear health) throws InterruptedException {
        var now = HistoryMark.sight(seen, health);
        var outcome = new HistoryChecker(etcd, clock).check(HistoryMark.of(now), seen, false);
        return outcome instanceof HistoryChecker.Continues(var mark, _)
                ? mark
                : new HistoryMark(now, health.term(), Set.of(), KeyEvidence.NONE, Optional.empty(), V2Store.OFF);
    }

    public StableKeys readStableKeys(HistoryMark mark, ClusterState seen, ClusterHealth.Clear health) {
        var oldest = mark.evidence().oldest();
        return health.findHealthyVoter(seen)
                .flatMap(voter -> etcd.readKeys(voter, DEADLINE, member -> StableKeys.read(oldest, member)))
                .orElse(StableKeys.NONE);
    }

    /// Whether every serving voter has these keys.
    public boolean areServed(StableKeys stable, ClusterState seen) throws InterruptedException {
        if (stable.keys().isEmpty() || !(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return false;
        }
        var answers = BatchRunner.mapAllInParallel(
                MemberData.of(seen, health), member -> etcd.readKeys(member.endpoint(), DEADLINE, stable::areKeptBy));
        return !answers.isEmpty() && answers.stream().allMatch(Optional.of(true)::equals);
    }

    /// - `started`: the hosts on which the run has started etcd
    /// - `termBeforeStart`: a term that their log had reached before that start; 0 if none is known
    public Verdict check(HistoryMark mark, ClusterState observed, Set<Address> started, long termBeforeStart)
            throws InterruptedException {
        // The observation may be older than the mark, or than the replay of a member's log.
        var isSuspect = findContradiction(mark, observed).isPresent();
        var seen = isSuspect ? new HistoryChecker(etcd, clock).observeAgain(observed) : observed;
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return findContradiction(mark, observed)
                    .map(Verdict::never)
                    .orElse(Verdict.unchecked("I cannot read from a quorum"));
        }
        var contradiction = findContradiction(mark, seen);
        if (contradiction.isPresent()) {
            return Verdict.never(contradiction.get());
        }
        var keys = compareKeys(mark, MemberData.of(seen, health), started);
        // A lone member elects itself at each start, in a term above the one in its log.
        if (keys instanceof Verdict.Unchecked
                && health.voters().size() == 1
                && health.term() > 0
                && health.term() <= termBeforeStart) {
            return Verdict.never("etcd has started with another Raft log than it had");
        }
        return keys;
    }

    private static Optional<String> findContradiction(HistoryMark mark, ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear health)) {
            return Optional.empty();
        }
        var then = mark.sighting();
        if (health.revision() < then.revision()) {
            return Optional.of("the cluster is at revision " + health.revision()
                    + ", and its data had reached revision " + then.revision());
        }
        // The v2 API has no revisions, so only the log shows its writes.
        var index = MemberData.of(seen, health).stream()
                .mapToLong(MemberData::committed)
                .max()
                .orElse(0);
        if (index > 0 && index < then.index()) {
            return Optional.of("the cluster is at Raft index " + index + ", and had reached " + then.index());
        }
        return mark.findContradiction(seen, health).map(sign -> switch (sign) {
            case OTHER_CLUSTER_ID -> "the cluster has the id " + health.id() + " instead of " + then.cluster();
            case OTHER_KEYS -> "the cluster has other v2 keys than it had";
            case LOWER_REVISION, LOWER_TERM, UNSTARTED_MEMBER, SHORTER_LOG ->
                "the cluster has another Raft log than it had";
        });
    }

    public Verdict compareKeys(HistoryMark mark, List<MemberData> members, Set<Address> started)
            throws InterruptedException {
        var answers = BatchRunner.mapAllInParallel(members, member -> ask(member, mark.evidence()));
        var lacking =
                answers.stream().filter(answer -> answer.shared() == Shared.NO).toList();
        var revision = mark.evidence().revision();
        if (2 * lacking.size() > members.size() || lacking.stream().anyMatch(answer -> answer.isOnAny(started))) {
            var hosts = lacking.stream()
                    .map(answer -> answer.member().where())
                    .sorted()
                    .toList();
            return Verdict.never("the keys on " + Amounts.list(hosts) + " are not those that the data had at revision "
                    + mark.sighting().revision());
        }
        var isConfirmed = answers.stream().anyMatch(answer -> answer.shared() == Shared.YES)
                && answers.stream().allMatch(answer -> answer.shared() == Shared.YES || !answer.isOnAny(started));
        return isConfirmed
                ? Verdict.holds("the cluster has its history up to revision " + revision)
                : Verdict.unchecked("I saw no loss, but could not compare the keys");
    }

    private record Answer(Member member, Shared shared) {
        boolean isOnAny(Set<Address> hosts) {
            return hosts.stream().anyMatch(member::isAt);
        }
    }

    /// A member that has just started may miss the first request.
    private Answer ask(MemberData member, KeyEvidence evidence) {
        Supplier<Optional<Shared>> read = () -> etcd.readKeys(member.endpoint(), DEADLINE, evidence::compareWith);
        return new Answer(member.member(), read.get().or(read).orElse(Shared.UNKNOWN));
    }
}
