package dev.quorate.core.assessment.health;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.data.DataHash;
import dev.quorate.core.cluster.keys.OwnKeys;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.cluster.versions.Generation;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Whether the healthy voters hold the same data, as far as one observation shows. Lag is not a difference.
public sealed interface DataComparison {
    /// No difference was seen. If hashes were not compared, `unhashed` says why.
    record Equal(int members, long revision, Optional<String> unhashed, boolean hasV2Keys) implements DataComparison {

        /// Whether the hashes of several members were compared.
        public boolean isProven() {
            return members > 1 && unhashed.isEmpty();
        }

        public String words() {
            if (members == 1) {
                return "the only healthy member is at revision " + revision + ", so there is nothing to compare";
            }
            return unhashed.map(why -> members + " members have the same revision, " + revision
                            + "; their hashes were not compared: " + why)
                    .orElse(members + " members hold the same " + (hasV2Keys ? "visible keys" : "data")
                            + " at revision " + revision + (hasV2Keys ? "; hidden v2 keys were not compared" : ""));
        }
    }

    /// The data differs. `groups` has the largest group first. `voters` includes those that are down.
    ///
    /// - `ownKeys`: empty if the keys were not compared
    /// - `isAfterBreak`: whether the cluster is known to have lost data
    record Different(List<Group> groups, int voters, Map<MemberId, OwnKeys> ownKeys, boolean isAfterBreak)
            implements DataComparison {

        public Different {
            ownKeys = Map.copyOf(ownKeys);
            groups = groups.stream()
                    .sorted(Comparator.comparingInt(group -> -group.members().size()))
                    .toList();
        }

        /// Returns the group that has more than half of all voters.
        public Optional<Group> majority() {
            return groups.stream()
                    .filter(group -> 2 * group.members().size() > voters)
                    .findFirst();
        }

        /// Returns the members whose data differs from the majority's; none if no majority agrees.
        public List<Member> odd() {
            var others = majority().stream().flatMap(right -> groups.stream().filter(group -> !group.equals(right)));
            return others.flatMap(group -> group.members().stream()).toList();
        }

        public Optional<OwnKeys> ownKeysOf(Member member) {
            return Optional.ofNullable(ownKeys.get(member.id()));
        }

        /// Whether the majority is proven to have all keys of this member. Neither their number nor a higher revision
        /// proves that.
        public boolean isCoveredByMajority(Member member) {
            return odd().contains(member)
                    && !isAfterBreak
                    && ownKeysOf(member).filter(OwnKeys::isNone).isPresent()
                    && furthest()
                            .filter(most -> most.members().contains(member))
                            .isEmpty();
        }

        /// Whether either side may have writes that the other lacks, so that people must choose.
        public boolean needsChoice() {
            return odd().isEmpty() || !odd().stream().allMatch(this::isCoveredByMajority);
        }

        /// Returns the group with the highest revision. That need not be the one with the most data.
        public Optional<Group> furthest() {
            var revision = groups.stream().mapToLong(Group::revision).max().orElse(0);
            var first = groups.stream()
                    .filter(group -> group.revision() == revision)
                    .toList();
            return first.size() == 1 ? Optional.of(first.getFirst()) : Optional.empty();
        }

        public String words() {
            var odd = odd();
            var who = odd.isEmpty()
                    ? "the members hold different data and no majority agrees"
                    : joinHosts(odd) + Amounts.plural(odd.size(), " holds", " hold")
                            + " different data from the majority";
            return who + ": " + describeGroups();
        }

        /// The same facts, to follow the statement that the members hold different data.
        public String describeDetails() {
            var odd = odd();
            var who = odd.isEmpty()
                    ? "no majority agrees"
                    : joinHosts(odd) + Amounts.plural(odd.size(), " differs", " differ") + " from the majority";
            return who + " (" + describeGroups() + ")";
        }

        private String describeGroups() {
            return groups.stream().map(Group::words).collect(Collectors.joining("; "));
        }

        /// What a person can do about it, in whole sentences.
        public Remedy remedy() {
            if (needsChoice()) {
                return Remedy.unlessDiagnosed(
                                BotCommand.DIAGNOSE + " shows the data of each member, and how to keep the right copy.")
                        .withCaution("Do not remove or replace any member yet.");
            }
            var first = odd().getFirst();
            return Remedy.ofCommand(
                    "Replace " + first.where()
                            + ", so that it gets the data of the majority. Its own data is kept as a backup.",
                    BotCommand.replace(first.address()));
        }

        public String instead() {
            return remedy().inOneLine();
        }

        private static String joinHosts(List<Member> members) {
            return members.stream().map(Member::where).collect(Collectors.joining(" and "));
        }
    }

    /// This observation cannot tell; a later one may. `why` is a clause for people.
    record Open(String why) implements DataComparison {}

    /// Members with the same data. `hash` is of everything up to `revision`, and empty where only revisions were
    /// compared.
    record Group(List<Member> members, long revision, Optional<Long> hash) {
        public Group {
            members = List.copyOf(members);
        }

        public String where() {
            return members.stream().map(Member::where).collect(Collectors.joining(", "));
        }

        public String words() {
            return where() + " at revision " + revision
                    + hash.map(value -> String.format(Locale.ROOT, " with hash %08x", value))
                            .orElse("");
        }
    }

    /// Returns the voters with equal hashes if they are more than half of all voters; otherwise none.
    static Set<MemberId> agreeing(ClusterState seen, ClusterHealth.Clear health) {
        var agreeing = switch (of(seen, health)) {
            case Equal(_, _, var unhashed, _) ->
                unhashed.isEmpty() ? health.healthyVoters() : List.<Member>of();
            case Different different ->
                different
                        .majority()
                        .filter(group -> group.hash().isPresent())
                        .map(Group::members)
                        .orElse(List.of());
            case Open _ -> List.<Member>of();
        };
        return 2 * agreeing.size() > health.voters().size()
                ? agreeing.stream().map(Member::id).collect(Collectors.toSet())
                : Set.of();
    }

    static DataComparison of(ClusterState seen, ClusterHealth.Clear health) {
        var found = compare(seen, health);
        return found instanceof Different different
                ? new Different(
                        different.groups(),
                        different.voters(),
                        seen.exam().ownKeys(),
                        seen.lineage().continuity() instanceof Continuity.Broken)
                : found;
    }

    private static DataComparison compare(ClusterState seen, ClusterHealth.Clear health) {
        var all = MemberData.of(seen, health);
        var furthest = MemberData.furthest(all);
        var voters = health.voters().size();
        if (furthest.isEmpty()) {
            return new Open("no healthy member reports its revision");
        }
        var holders = seen.lineage()
                .continuity()
                .openBreak()
                .map(HistoryBreak::holders)
                .orElse(Set.of());
        var byRevision = Stream.of(true, false)
                .map(hasLostWrites -> all.stream()
                        .filter(one -> holders.contains(one.member().id()) == hasLostWrites)
                        .toList())
                .flatMap(side -> MemberData.groupByRevision(side).stream())
                .toList();
        if (byRevision.size() == 1) {
            return compareHashes(
                    all,
                    furthest.get().revision(),
                    voters,
                    health.isAll(Generation.V2)
                            || all.stream().anyMatch(one -> one.v2().mayHaveKeys()));
        }
        var groups = byRevision.stream().flatMap(group -> splitByHash(group).stream());
        return new Different(groups.toList(), voters, Map.of(), false);
    }

    /// Divides members of one revision further, if each has reported a hash.
    private static List<Group> splitByHash(List<MemberData> members) {
        var hashed = collectHashes(members);
        if (hashed.size() == members.size()) {
            return groupByHash(members, hashed);
        }
        var revision = MemberData.furthest(members).orElseThrow().revision();
        return List.of(new Group(members.stream().map(MemberData::member).toList(), revision, Optional.empty()));
    }

    private static DataComparison compareHashes(List<MemberData> all, long revision, int voters, boolean hasV2Keys) {
        var why = all.stream()
                .flatMap(member -> explainPendingHash(member).stream())
                .findFirst();
        if (why.isPresent()) {
            return new Open(why.get());
        }
        var unable = all.stream()
                .flatMap(member -> explainMissingHash(member).stream())
                .findFirst();
        if (all.size() == 1 || unable.isPresent()) {
            return new Equal(all.size(), revision, all.size() == 1 ? Optional.empty() : unable, hasV2Keys);
        }
        var hashed = collectHashes(all);
        if (hashed.stream().map(DataHash.Hashed::revision).distinct().count() > 1) {
            return new Open("clients wrote while I read the keys");
        }
        if (hashed.stream().map(DataHash.Hashed::compactRevision).distinct().count() > 1) {
            return new Open("a compaction ran while the members were hashed");
        }
        var groups = groupByHash(all, hashed);
        return groups.size() == 1
                ? new Equal(all.size(), hashed.getFirst().revision(), Optional.empty(), hasV2Keys)
                : new Different(groups, voters, Map.of(), false);
    }

    private static List<DataHash.Hashed> collectHashes(List<MemberData> all) {
        return all.stream()
                .flatMap(member -> member.hash().stream())
                .filter(DataHash.Hashed.class::isInstance)
                .map(DataHash.Hashed.class::cast)
                .toList();
    }

    private static List<Group> groupByHash(List<MemberData> all, List<DataHash.Hashed> hashed) {
        var groups = new LinkedHashMap<DataHash.Hashed, List<MemberData>>();
        for (var number = 0; number < all.size(); number++) {
            groups.computeIfAbsent(hashed.get(number), _ -> new ArrayList<>()).add(all.get(number));
        }
        var found = new ArrayList<Group>();
        groups.forEach((hash, members) -> {
            // The hash of etcd 2 belongs to no revision.
            var revision =
                    members.getFirst().v2().isOnlyStore() ? members.getFirst().later() : hash.revision();
            found.add(new Group(members.stream().map(MemberData::member).toList(), revision, Optional.of(hash.hash())));
        });
        return found;
    }

    private static Optional<String> explainPendingHash(MemberData member) {
        var where = member.member().where();
        return member.hash().flatMap(hash -> switch (hash) {
            case DataHash.Failed(var why) -> Optional.of(where + " returned no hash: " + why);
            case DataHash.Behind _ -> Optional.of(where + " has not applied everything yet");
            case DataHash.Compacted _ -> Optional.of("a compaction ran while the members were hashed");
            case DataHash.Unable _, DataHash.Hashed _ -> Optional.empty();
        });
    }

    private static Optional<String> explainMissingHash(MemberData member) {
        if (member.hash().isEmpty()) {
            return Optional.of("I did not request them");
        }
        var where = member.member().where();
        return member.hash().get() instanceof DataHash.Unable(var why)
                ? Optional.of(where + ": " + why)
                : Optional.empty();
    }
}
