package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.DataComparison;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.Version;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Shows a [ListDifference], and leads back to one list.
///
/// Up to 3.5, etcd reads the list from its v2 store, and from 3.6 on from its database. So while a member runs 3.5,
/// the usual repairs do harm. A new member gets the leader's database, with the same stale entries. And 3.6 panics at
/// every start once it has to remove a member that its v2 store lacks, whichever member was asked.
public final class MemberListDetector implements Detector {
    public static final Code ENDPOINTS_DISAGREE = new Code("endpoints-disagree", Layer.UNKNOWN, Severity.CRITICAL);

    private static final Version V3_5 = new Version(3, 5, 0);

    private static final Cure ASK_AGAIN =
            new Cure.Command("Then let me compare again.", BotCommand.DIAGNOSE, Cure.Turn.AFTERWARDS);

    @Override
    public List<Finding> in(ClusterState seen) {
        return ListDifference.in(seen).map(MemberListDetector::toFinding).stream()
                .toList();
    }

    private static Finding toFinding(ListDifference lists) {
        var seen = lists.seen();
        var entries = lists.listDisputed().stream().map(entry -> describeEntry(entry, lists));
        var data = switch (DataComparison.of(seen, lists.health())) {
            case DataComparison.Equal equal -> equal.words();
            case DataComparison.Different different -> different.words();
            case DataComparison.Open(var why) -> "not compared, because " + why;
        };
        return ENDPOINTS_DISAGREE
                .inCluster("The members have one cluster id, but their member lists differ.")
                .shownBy(entries.map(words -> Clue.read(seen.at(), words)).toList())
                .shownBy(Clue.read(seen.at(), "Data: " + data + "."))
                .meaning(explain(lists))
                .curedBy(advise(lists));
    }

    private static String describeEntry(Member entry, ListDifference lists) {
        return "Member " + entry.id() + " at " + Amounts.list(entry.peerUrls())
                + (entry.learner() ? " (learner)" : "") + " is listed only by "
                + Amounts.list(lists.findHostsListing(entry)) + ".";
    }

    private static String explain(ListDifference lists) {
        var leftovers = lists.listLeftovers().size();
        var hasNewRelease = !findHosts(lists, MemberListDetector::readsDatabase).isEmpty();
        var sentences = new ArrayList<String>();
        if (leftovers > 0) {
            sentences.add("No endpoint answers as " + leftovers + " of these, so "
                    + Amounts.plural(leftovers, "it looks like a former member.", "they look like former members."));
        }
        if (hasNewRelease && leftovers > 0) {
            sentences.add(describeBug(VersionEffect.REMOVED_MEMBERS_RETURN));
            sentences.add("Do not use `etcdctl member remove` now: etcd 3.6 can panic at it, and at every start"
                    + " afterwards.");
        } else if (hasNewRelease && lists.listDisputed().stream().anyMatch(Member::learner)) {
            sentences.add(describeBug(VersionEffect.PROMOTION_NOT_SAVED));
        }
        return String.join(" ", sentences);
    }

    static String describeBug(VersionEffect bug) {
        return "etcd " + bug.versions() + " " + bug.effect() + " (" + bug.source() + ").";
    }

    private static List<Cure> advise(ListDifference lists) {
        if (!lists.isWhole()) {
            return List.of(adviseWaiting("Bring back every member that does not serve, and check that my `endpoints`"
                    + " name all members."));
        }
        var leftovers = lists.listLeftovers();
        if (!lists.hasDifferentData() && !findHosts(lists, V3_5::sameMinor).isEmpty()) {
            if (!findHosts(lists, MemberListDetector::readsDatabase).isEmpty()) {
                return List.of(adviseNewest35(lists), ASK_AGAIN);
            }
            if (!leftovers.isEmpty()
                    && findHosts(lists, MemberListDetector::lacksFix).isEmpty()) {
                return List.of(adviseRemoval(leftovers), ASK_AGAIN);
            }
        }
        return lists.findOddHost()
                .map(odd -> adviseReplacement(odd, lists))
                .orElseGet(() -> List.of(adviseWaiting("I cannot tell which list is right. Save a snapshot of each"
                        + " member with `etcdctl snapshot save`, and compare their logs.")));
    }

    private static Cure adviseWaiting(String work) {
        return new Cure.ByHand(work + " Do not add, remove or replace a member meanwhile.");
    }

    private static Cure adviseNewest35(ListDifference lists) {
        return new Cure.ByHand("Install the newest etcd 3.5 on "
                + Amounts.list(findHosts(lists, MemberListDetector::lacksFix))
                + ". From 3.5.26 on, etcd corrects the list in its database when it starts. A member can go back from"
                + " 3.6 as long as another runs 3.5. Restart one member at a time, and wait until it serves. Upgrade"
                + " again only when `check upgrade 3.6` finds nothing.");
    }

    private static Cure adviseRemoval(List<Member> leftovers) {
        return new Cure.ByHand(
                "If no such member exists, remove its entry. That is safe while no member runs 3.6. Add your usual"
                        + " endpoint and certificate options. A member that does not list it answers \"member not"
                        + " found\".",
                leftovers.stream()
                        .map(entry -> "etcdctl member remove " + entry.id())
                        .toList());
    }

    /// Once the host is stopped, the cluster is clear, and the replacement makes its usual checks.
    private static List<Cure> adviseReplacement(Address odd, ListDifference lists) {
        var stop = new StopAdvice(odd, lists.seen())
                .cure("All other members agree, so stop etcd on " + odd + ". That deletes nothing.");
        var replace = new Cure.Command(
                "Then replace it, so that it gets their list.", BotCommand.replace(odd), Cure.Turn.AFTERWARDS);
        return List.of(stop, lists.hasDifferentData() ? ASK_AGAIN : replace);
    }

    private static boolean readsDatabase(Version version) {
        return version.isAtLeast(3, 6, 0);
    }

    private static boolean lacksFix(Version version) {
        return !V3_5.sameMinor(version) || VersionEffect.REMOVED_MEMBERS_RETURN.in(version);
    }

    private static List<Address> findHosts(ListDifference lists, Predicate<Version> runs) {
        return lists.seen().answered().stream()
                .filter(view -> runs.test(view.status().version()))
                .map(lists.seen()::nameOf)
                .toList();
    }
}
