package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DatabaseEnd;
import dev.quorate.core.cluster.data.WalIdentity;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.endpoints.EndpointView.Answered;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.keys.OwnKeys;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.metrics.Metric;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The hosts hold several versions of the data, and nothing proves which one is the cluster's. Only people can
/// choose. Either they are several clusters, or one whose voters disagree.
///
/// Equal ids prove nothing here. etcd computes them from the first peer URLs and the token, so all members that were
/// founded with its defaults have the same.
///
/// - `sides`: first the one that has writes from before a break, else the most keys of its own, else the furthest
public record SplitBrain(List<Side> sides) {

    /// Hosts with one version of the data.
    ///
    /// - `source`: the one to rebuild from. That is the leader where it is among them, because it has every write
    /// - `answers`: of those that answer
    public record Side(List<Address> hosts, Address source, Optional<Copy> copy, List<Answered> answers) {
        public boolean isServing() {
            return answers.stream().anyMatch(Answered::isServing);
        }

        /// Whether no key was ever written there.
        public boolean isEmpty() {
            return copy.filter(Copy::isEmpty).isPresent();
        }

        /// The members that it lists; none unless it serves.
        public List<Member> members() {
            return answers.stream()
                    .filter(Answered::isServing)
                    .findFirst()
                    .map(Answered::currentMembers)
                    .orElse(List.of());
        }

        /// What it has and another side lacks, if the keys were compared.
        public Optional<OwnKeys> ownKeys(ClusterState seen) {
            return answers.stream()
                    .flatMap(view -> Stream.ofNullable(
                            seen.exam().ownKeys().get(view.status().memberId())))
                    .findFirst();
        }

        public String joinHosts() {
            return hosts.stream().map(Address::value).collect(Collectors.joining(" and "));
        }

        /// For people: `10.0.1.1: 4 keys, revision 5, cluster cdf818194e3a8c32, serves clients`.
        public String describe(ClusterState seen) {
            var keys = answers.stream()
                    .flatMap(view -> seen.exam().findMetric(view.endpoint(), Metric.KEYS).stream())
                    .findFirst()
                    .map(count -> Amounts.count(count, "key") + ", ")
                    .orElse("");
            var data = copy.map(known -> (isEmpty()
                                    ? "never written to"
                                    : known.hasOnlyV2Keys()
                                            ? known.words()
                                            : keys + "revision "
                                                    + known.extent().revision())
                            + known.cluster().map(id -> ", cluster " + id).orElse(""))
                    .orElse("data that I could not read");
            return joinHosts() + ": " + data
                    + (isServing() ? ", serves clients" : answers.isEmpty() ? ", is down" : ", has no quorum");
        }
    }

    public static Optional<SplitBrain> detect(ClusterState seen) {
        var groups = switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Blind _ -> isAnyAccessDenied(seen) ? List.<Side>of() : groupByCluster(seen);
            case ClusterHealth.Clear health -> groupByData(seen, health);
            case ClusterHealth.NoQuorum _ -> findSingleMemberSides(seen);
        };
        return groups.size() < 2
                ? Optional.empty()
                : Optional.of(new SplitBrain(sortBestFirst(addStoppedHosts(groups, seen), seen)));
    }

    private static List<Side> sortBestFirst(List<Side> sides, ClusterState seen) {
        Function<Side, Long> countOwnKeys =
                side -> side.ownKeys(seen).map(OwnKeys::missing).orElse(0L);
        return Copy.furthestFirst(sides, Side::copy).stream()
                .sorted(Comparator.comparing((Side side) -> side.copy()
                                .filter(copy -> copy.timeline() == HistoryBreak.Timeline.LOST)
                                .isEmpty())
                        .thenComparing(side ->
                                side.ownKeys(seen).filter(OwnKeys::hasLostWrite).isEmpty())
                        .thenComparing(countOwnKeys, Comparator.reverseOrder()))
                .toList();
    }

    public Optional<Side> findSideOf(Address host) {
        return sides.stream().filter(side -> side.hosts().contains(host)).findFirst();
    }

    /// The sides that are worth keeping: those with data, or all if none has any.
    public List<Side> sidesWorthKeeping() {
        var written = sides.stream()
                .filter(side -> side.copy().isPresent() && !side.isEmpty())
                .toList();
        return written.isEmpty() ? sides : written;
    }

    /// Whether two endpoints serve as the same member and are not the same server. One server may well have two
    /// endpoints, but it has one member list, one term and one machine.
    static boolean areDuplicateMembers(Answered one, Answered other, ClusterState seen) {
        if (!one.status().memberId().equals(other.status().memberId())
                || one.endpoint().equals(other.endpoint())) {
            return false;
        }
        var machines = Stream.of(one, other).flatMap(view -> identifyMachine(view, seen).stream());
        return !one.currentMembers().equals(other.currentMembers())
                || one.status().term() != other.status().term()
                || machines.distinct().count() == 2;
    }

    /// Cloned machines may share their machine id, but not their boot id.
    private static Optional<String> identifyMachine(Answered view, ClusterState seen) {
        var host = seen.nameOf(view);
        var runs = seen.unit(host).filter(HostView.UnitFacts::running).isPresent();
        var ownWal =
                seen.wal(host).filter(wal -> wal.member().equals(view.status().memberId()));
        return seen.facts(host)
                .filter(_ -> runs && ownWal.isPresent())
                .map(facts -> facts.machineId() + " " + facts.bootId());
    }

    private static boolean isAnyAccessDenied(ClusterState seen) {
        return seen.endpoints().stream().anyMatch(view -> view.isSilent(EndpointView.Silence.DENIED));
    }

    private static List<Side> groupByCluster(ClusterState seen) {
        var groups = new ArrayList<List<Answered>>();
        seen.answered().stream()
                .sorted(Comparator.comparing(view -> !view.isServing()))
                .forEach(view -> groups.stream()
                        .filter(group -> isSameCluster(group.getFirst(), view, seen))
                        .findFirst()
                        .ifPresentOrElse(group -> group.add(view), () -> groups.add(new ArrayList<>(List.of(view)))));
        return groups.stream().map(group -> buildSide(group, List.of(), seen)).toList();
    }

    /// Members that serve belong together if they list the same members or follow the same leader. Either alone
    /// differs for a moment in one cluster. One without a quorum belongs to a cluster that lists it.
    private static boolean isSameCluster(Answered first, Answered other, ClusterState seen) {
        if (!first.status().clusterId().equals(other.status().clusterId())) {
            return false;
        }
        if (!other.isServing()) {
            return !first.isServing()
                    || listedMemberIds(first).contains(other.status().memberId());
        }
        return !areDuplicateMembers(first, other, seen)
                && (first.status().leader().equals(other.status().leader())
                        || listedMemberIds(first).equals(listedMemberIds(other)));
    }

    private static List<Side> groupByData(ClusterState seen, ClusterHealth.Clear health) {
        var sides = new ArrayList<Side>();
        if (DataComparison.of(seen, health) instanceof DataComparison.Different different && different.needsChoice()) {
            for (var group : different.groups()) {
                var answers = group.members().stream().flatMap(member -> seen.answeringAs(member.id()).stream());
                sides.add(buildSide(answers.toList(), List.of(), seen));
            }
        }
        return sides;
    }

    /// Without a quorum, a split shows only if every log is that of a cluster of one.
    private static List<Side> findSingleMemberSides(ClusterState seen) {
        var sides = new ArrayList<Side>();
        for (var host : seen.addresses()) {
            var wal = seen.wal(host);
            if (wal.isPresent()
                    && !new RetiredHosts(seen).seemsRetired(host)
                    && !new RetiredHosts(seen).isRetiredByPlan(host)) {
                var listed = seen.database(host).map(DatabaseEnd::members).orElse(List.of());
                if (listed.size() != 1
                        || !listed.getFirst().id().equals(wal.get().member())) {
                    return List.of();
                }
                sides.add(buildSide(List.of(), List.of(host), seen));
            }
        }
        return sides;
    }

    /// Any other log belongs to the one side that misses its member, or else is a side of its own.
    private static List<Side> addStoppedHosts(List<Side> groups, ClusterState seen) {
        var all = new ArrayList<>(groups);
        for (var host : seen.addresses()) {
            var wal = seen.wal(host);
            var isPlaced = groups.stream().anyMatch(group -> group.hosts().contains(host));
            if (isPlaced
                    || new RetiredHosts(seen).seemsRetired(host)
                    || new RetiredHosts(seen).isRetiredByPlan(host)
                    || wal.isEmpty()) {
                continue;
            }
            var missing = all.stream()
                    .filter(side -> listsSilentMember(side, wal.get()))
                    .toList();
            if (missing.size() == 1) {
                var own = missing.getFirst();
                var hosts = Stream.concat(own.hosts().stream(), Stream.of(host)).toList();
                all.set(all.indexOf(own), buildSide(own.answers(), hosts, seen));
            } else {
                all.add(buildSide(List.of(), List.of(host), seen));
            }
        }
        return all;
    }

    private static boolean listsSilentMember(Side side, WalIdentity wal) {
        return side.members().stream().anyMatch(member -> member.id().equals(wal.member()))
                && side.answers().stream()
                        .allMatch(view -> view.status().clusterId().equals(wal.cluster())
                                && !view.status().memberId().equals(wal.member()));
    }

    private static Side buildSide(List<Answered> answers, List<Address> more, ClusterState seen) {
        var hosts = Stream.concat(answers.stream().map(seen::nameOf), more.stream())
                .distinct()
                .sorted()
                .toList();
        Function<Answered, Optional<Copy>> copyOf = view -> Optional.of(Copy.of(view.status(), seen.lineage()));
        return Copy.furthestFirst(answers, copyOf).stream()
                .min(Comparator.comparing(view -> !view.status().isLeader()))
                .map(view -> new Side(hosts, seen.nameOf(view), copyOf.apply(view), answers))
                .orElseGet(() -> new Side(hosts, hosts.getFirst(), Copy.on(hosts.getFirst(), seen), answers));
    }

    private static List<MemberId> listedMemberIds(Answered view) {
        return view.currentMembers().stream().map(Member::id).toList();
    }
}
