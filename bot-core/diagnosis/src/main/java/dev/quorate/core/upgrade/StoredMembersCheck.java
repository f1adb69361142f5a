package dev.quorate.core.upgrade;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.data.StoredMembers;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.detect.start.StaleMembers;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Compares the members stored in the databases with the cluster's actual members. A starting member republishes its
/// record to all, and members on 3.5.20 or later replace the old record with it. From 3.5.26 on, it also deletes
/// removed members from its own database.
record StoredMembersCheck(ClusterHealth.Clear now, TargetRelease to, Map<MemberId, StoredMembers> stored) {
    /// - `restarting`: the members that are restarted anyway before these steps
    List<String> requiredSteps(List<Member> restarting) {
        var marked = new TreeSet<Member>();
        var staleMembers = new TreeMap<Member, Set<String>>();
        var steps = new ArrayList<String>();
        for (var member : UpgradeCheck.membersToRead(now, to)) {
            switch (stored.getOrDefault(member.id(), new StoredMembers.Unread("nobody read it"))) {
                case StoredMembers.Unread(var why) ->
                    steps.add("I could not read the database of " + member.where() + " (" + why
                            + "). Fix that first, because the database may list members that " + to.minorVersion()
                            + " cannot start with.");
                case StoredMembers.Listed(var records) -> {
                    var stale = StaleMembers.of(records, now);
                    marked.addAll(stale.learners());
                    for (var one : stale.removed()) {
                        var name = one.peerUrl().isEmpty() ? one.id().hex() : one.peerUrl();
                        staleMembers
                                .computeIfAbsent(member, _ -> new TreeSet<>())
                                .add(name);
                    }
                }
            }
        }
        if (now.versions().stream().noneMatch(VersionEffect.PROMOTION_NOT_SAVED::in)) {
            restarting.forEach(marked::remove);
        }
        if (!marked.isEmpty()) {
            steps.add((restarting.isEmpty() ? "Restart" : "Then restart") + " etcd on "
                    + marked.stream().map(Member::where).collect(Collectors.joining(", "))
                    + (marked.size() > 1 ? ", one after the other" : "") + ": the members' databases still list "
                    + Amounts.plural(marked.size(), "it as a learner", "them as learners") + ", and "
                    + to.minorVersion()
                    + " trusts the database.");
        }
        staleMembers.forEach((member, who) -> {
            if (!restarting.contains(member)) {
                steps.add("Restart etcd on " + member.where() + ": its database still lists removed members ("
                        + String.join(", ", who) + "), and " + to.minorVersion()
                        + " would add them to the cluster again.");
            }
        });
        return steps;
    }
}
