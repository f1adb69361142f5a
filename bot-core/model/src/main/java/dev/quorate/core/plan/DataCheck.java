package dev.quorate.core.plan;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.LogEnd;
import dev.quorate.core.cluster.data.Shared;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.text.Amounts;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A check on the data that members hold, as opposed to whether they answer.
public sealed interface DataCheck extends Check {
    /// The member is still down, and its host holds nothing that the cluster lacks. Checked after the unit is fenced,
    /// because only then can its log be read reliably.
    record DownWithoutMore(MemberId member, Address host) implements DataCheck {
        @Override
        public Optional<Check> reason() {
            return Optional.of(new ClusterCheck.StillDown(member));
        }

        @Override
        public String words() {
            return host + " is still down, and the cluster has all its data";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return new ClusterCheck.StillDown(member).on(seen) instanceof Verdict.Holds(var down)
                    ? VerdictFactory.checkWithQuorum(
                            seen, health -> compareWithCluster(new Copies(seen, health), host, down))
                    : new ClusterCheck.StillDown(member).on(seen);
        }
    }

    /// A host without a member holds nothing that the cluster lacks.
    record Covered(Address host) implements DataCheck {
        @Override
        public String words() {
            return "the cluster has all data of " + host;
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen, health -> compareWithCluster(new Copies(seen, health), host, host + " is no member"));
        }
    }

    /// No other host holds more data. Checked while etcd is fenced everywhere, because only then can each log be read
    /// to its end; a running member does not report uncommitted entries.
    record HoldsMost(Address host, List<Address> others) implements DataCheck {
        public HoldsMost {
            others = List.copyOf(others);
        }

        @Override
        public String words() {
            return "no other host has newer data than " + host;
        }

        @Override
        public Optional<Check> reason() {
            return Optional.of(this);
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.ALL_STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            var own = storedCopyOn(seen, host);
            if (own.isEmpty()) {
                return VerdictFactory.reportUnreadRevision(host);
            }
            for (var other : others) {
                var found = storedCopyOn(seen, other);
                // A plan names every pod, and only those hosts on which it has seen a log.
                var isEmptyVolume = seen.pod(other).isPresent()
                        && seen.data(other).isPresent()
                        && seen.wal(other).isEmpty();
                if (found.isEmpty() && !isDamaged(seen, other) && !isEmptyVolume) {
                    return VerdictFactory.reportUnreadRevision(other);
                }
                if (found.filter(more -> more.isAheadOf(own.get())).isPresent()) {
                    return Verdict.never(other + " has newer data than " + host + ": "
                            + found.get().words() + " against " + own.get().words());
                }
            }
            var unread = others.stream()
                    .filter(other ->
                            isDamaged(seen, other) && storedCopyOn(seen, other).isEmpty())
                    .toList();
            return unread.isEmpty()
                    ? Verdict.holds(words())
                    : Verdict.unchecked("I could not compare the damaged data on " + Amounts.list(unread));
        }
    }

    /// No other host would be elected and overwrite entries that this host knows to be committed. Checked while etcd
    /// is fenced there.
    record NotOverruled(Address host, List<Address> others) implements DataCheck {
        public NotOverruled {
            others = List.copyOf(others);
        }

        @Override
        public String words() {
            return "no other member would overwrite the data of " + host;
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.ALL_STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            for (var other : others) {
                if (logEndOn(seen, host).isEmpty() || logEndOn(seen, other).isEmpty()) {
                    return VerdictFactory.reportUnreadRevision(
                            logEndOn(seen, host).isEmpty() ? host : other);
                }
                if (storedCopyOn(seen, other)
                        .orElseThrow()
                        .overrules(storedCopyOn(seen, host).orElseThrow())) {
                    return Verdict.never(other + " has less data than " + host
                            + " but a later Raft term, so it would become leader and overwrite the data of " + host
                            + ". Do not start etcd. End"
                            + " this run with `abort`, and ask " + BotCommand.DIAGNOSE);
                }
            }
            return Verdict.holds(words());
        }
    }

    /// Starting this host alone drops nothing from its log. For a damaged log, etcd decides what survives.
    record LogCommitted(Address host) implements DataCheck {
        @Override
        public String words() {
            return "all entries in the write-ahead log on " + host + " are committed";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.STORED_DATA);
        }

        @Override
        public Verdict on(ClusterState seen) {
            if (isDamaged(seen, host)) {
                return Verdict.holds("the write-ahead log on " + host + " is damaged, so I leave it unchanged");
            }
            return logEndOn(seen, host)
                    .map(end -> end.uncommitted() == 0
                            ? Verdict.holds(words() + ", up to index " + end.index())
                            : Verdict.not("the write-ahead log on " + host + " ends at index " + end.index()
                                    + ", but is committed only up to " + end.commit()))
                    .orElseGet(() -> VerdictFactory.reportUnreadRevision(host));
        }
    }

    /// `atLeast` or more voters are healthy, and all healthy ones hold the same data.
    record SameData(int atLeast) implements DataCheck {
        @Override
        public String words() {
            return "at least "
                    + Amounts.count(atLeast, "voter is healthy", "voters are healthy and hold the same data");
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.HASHES);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(seen, health -> {
                if (health.quorum().healthy() < atLeast) {
                    return Verdict.not("I need " + atLeast + " healthy members to compare the data, but only "
                            + health.quorum().tally());
                }
                return switch (DataComparison.of(seen, health)) {
                    case DataComparison.Equal equal when !equal.isProven() -> Verdict.unchecked(equal.words());
                    case DataComparison.Equal equal -> Verdict.holds(equal.words());
                    case DataComparison.Open(var why) -> Verdict.not(why);
                    case DataComparison.Different different ->
                        Verdict.never(different.words() + ". End this run with `abort`. "
                                + VerdictFactory.dropFinalPeriod(different.instead()));
                };
            });
        }
    }

    /// A majority of the voters holds the same data. This member is not among them: it is down or has different data.
    record OutsideMajority(MemberId member) implements DataCheck {
        @Override
        public String words() {
            return "a majority holds the same data without this member";
        }

        @Override
        public Set<Detail> details() {
            return Set.of(Detail.HASHES);
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkMemberById(seen, member, (health, found) -> {
                if (health.agreeing().isEmpty()) {
                    return Verdict.not("I see no majority with the same data");
                }
                return health.agreeing().contains(member)
                        ? Verdict.never(found.where() + " holds the same data as the majority")
                        : Verdict.holds(health.agreeing().size() + " members have the same data, and " + found.where()
                                + " is not one of them");
            });
        }
    }

    /// The cluster serves. A finished run with this check ends the break that the bot noticed at that time, and no
    /// later one. `lostAs` is the id that the cluster had before.
    record LossAccepted(ClusterId lostAs, Instant noticed) implements DataCheck {
        @Override
        public String words() {
            return "the cluster still serves its present data";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen, health -> Verdict.holds("the cluster goes on at revision " + health.revision()));
        }
    }

    /// The cluster serves, and has not gone back. A finished run with this check gives up all keys that were deleted up
    /// to that revision. So many `keys` were left.
    record DeletionAccepted(long revision, long keys) implements DataCheck {
        @Override
        public String words() {
            return "the cluster still serves its present data";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return new RecoveryCheck.Reached(revision).on(seen);
        }
    }

    record NotCorrupt() implements DataCheck {
        @Override
        public String words() {
            return "there is no CORRUPT alarm";
        }

        @Override
        public Verdict on(ClusterState seen) {
            return VerdictFactory.checkWithQuorum(
                    seen,
                    health -> health.isCorrupt()
                            ? Verdict.not("the CORRUPT alarm is raised")
                            : Verdict.holds("there is no CORRUPT alarm"));
        }
    }

    /// The cluster has this one member and no other, it is healthy, and it takes writes.
    record WritesAlone(MemberId member) implements DataCheck {
        @Override
        public String words() {
            return "the only member is healthy and accepts writes";
        }

        // After force-new-cluster, etcd silently discards one write for each log entry that it has dropped
        // (etcd-io/etcd#20339). Test writes are repeated until one succeeds, so that etcd discards those and not the
        // writes of clients.
        @Override
        public Set<Detail> details() {
            return EnumSet.of(Detail.WRITES);
        }

        @Override
        public Verdict on(ClusterState seen) {
            if (new ClusterCheck.StandsAlone(member).on(seen) instanceof Verdict.Not not) {
                return not;
            }
            var isFull = ClusterHealth.of(seen) instanceof ClusterHealth.Clear health && health.isFull();
            return Verdict.holds("one member is up, and "
                    + (isFull ? "its full database refuses writes" : "a test write succeeded"));
        }
    }

    private static Verdict compareWithCluster(Copies copies, Address host, String down) {
        return switch (copies.standing(host)) {
            case Copies.Covered _ ->
                hasOnlySharedWrites(copies.seen(), host)
                        ? Verdict.holds(down + "; the cluster has all its data")
                        : Verdict.unchecked(down + "; I could not compare its last write with the cluster");
            case Copies.Ruined _ -> Verdict.unchecked(down + "; its write-ahead log and its database are damaged");
            case Copies.Further _, Copies.Apart _ ->
                Verdict.never(copies.words(host) + ". End this run with `abort`, which leaves etcd"
                        + " stopped there, and ask " + BotCommand.DIAGNOSE);
            case Copies.Unsure _ ->
                Verdict.not("I can no longer tell whether the cluster has the last write of " + host);
            case Copies.Unread _ -> VerdictFactory.reportUnreadRevision(host);
        };
    }

    /// Whether the host has no writes, or the cluster was seen to have its last one. A lower index proves neither.
    private static boolean hasOnlySharedWrites(ClusterState seen, Address host) {
        return seen.data(host)
                .filter(data -> data.wal().isEmpty() || data.presence().isEmpty() || data.shared() == Shared.YES)
                .isPresent();
    }

    private static boolean isDamaged(ClusterState seen, Address host) {
        return seen.data(host).filter(HostView.DataDirectory::damaged).isPresent();
    }

    private static Optional<Copy> storedCopyOn(ClusterState seen, Address host) {
        return seen.data(host).flatMap(data -> Copy.of(data, seen.lineage()));
    }

    private static Optional<LogEnd> logEndOn(ClusterState seen, Address host) {
        return seen.data(host).flatMap(HostView.DataDirectory::end);
    }
}
