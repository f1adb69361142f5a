package dev.quorate.core.detect.facts;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.Copies;
import dev.quorate.core.assessment.health.Copy;
import dev.quorate.core.assessment.health.RetiredHosts;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.hosts.StopAdvice;
import dev.quorate.core.assessment.members.Spares;
import dev.quorate.core.assessment.members.Whereabouts;
import dev.quorate.core.assessment.safety.StartRequest;
import dev.quorate.core.assessment.safety.StartSafety;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.past.Continuity;
import dev.quorate.core.cluster.past.HistoryBreak;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import dev.quorate.core.text.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The cures for a member whose host does not answer. No observation can tell a host that is off from one that is
/// gone for good, so a person is asked.
public final class AbsentHostCures {
    private static final String ONE_AT_A_TIME = " If the hosts are off, turn on one host at a time, and ask `diagnose`"
            + " after each. I cannot see their disks, and hosts that start together with empty or old disks can form"
            + " a cluster that lacks your data.";

    private AbsentHostCures() {}

    public static String askIfReturning(List<Address> hosts) {
        return Amounts.plural(hosts.size(), "Can ", "Can at least one of ") + Amounts.list(hosts)
                + " be brought back online?";
    }

    /// Asks whether the hosts come back. If so they are brought back, and if not, `otherwise` applies.
    public static Cure adviseBringBackOrElse(List<Address> hosts, List<Cure> otherwise, ClusterState seen) {
        return new Cure.Choice(askIfReturning(hosts), adviseBringBack(hosts, seen), otherwise);
    }

    /// etcd starts by itself on a host that comes back, and no gate is asked. So the members that could then outvote
    /// or overwrite the data are stopped first.
    public static List<Cure> adviseBringBack(List<Address> hosts, ClusterState seen) {
        var cures = new ArrayList<Cure>();
        for (var host :
                TrustedMemberList.voterHosts(seen).stream().distinct().sorted().toList()) {
            var unit = seen.unit(host).orElse(null);
            if (unit != null && !unit.stopped() && hasLostWrites(host, seen)) {
                var words = "Stop etcd on " + host + " before you bring back " + Amounts.list(hosts)
                        + ". The data on " + host
                        + " is missing or outdated. If etcd runs or restarts with that data, it could help elect a"
                        + " leader that lacks recent writes.";
                cures.add(new StopAdvice(host, seen).cure(words));
            }
        }
        cures.add(new Cure.ByHand((cures.isEmpty() ? "Check" : "Only when etcd is stopped, check")
                + " the power and the network of " + Amounts.list(hosts)
                + ", for example in your hypervisor or cloud console. If a host's address has changed,"
                + " update `endpoints` in my configuration."
                + (areMajority(hosts, seen) ? ONE_AT_A_TIME : "")));
        return List.copyOf(cures);
    }

    /// Whether these hosts need no other member for a quorum, whatever is left on their disks.
    private static boolean areMajority(List<Address> hosts, ClusterState seen) {
        var voters = TrustedMemberList.voterHosts(seen);
        return hosts.size() > 1 && 2 * voters.stream().filter(hosts::contains).count() > voters.size();
    }

    /// Beside a quorum that has all data, a member without data outvotes nobody.
    private static boolean hasLostWrites(Address host, ClusterState seen) {
        return switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Clear clear -> new Copies(seen, clear).lost().isPresent();
            case ClusterHealth.NoQuorum _ ->
                seen.data(host).filter(data -> !data.tellsWhoItIs()).isPresent()
                        || isAfterBreak(host, seen)
                        || new StartSafety(seen, StartRequest.toRejoin(host, seen))
                                .defect()
                                .isPresent();
            case ClusterHealth.Blind _ -> false;
        };
    }

    /// The cluster has lost data, and this host is not known to have it. One such member is left without a quorum
    /// when the other has been stopped.
    private static boolean isAfterBreak(Address host, ClusterState seen) {
        return seen.lineage().continuity() instanceof Continuity.Broken
                && Copy.on(host, seen)
                        .filter(copy -> copy.timeline() == HistoryBreak.Timeline.LOST)
                        .isEmpty();
    }

    /// There is no choice without a quorum, where `QuorumLoss` asks, or if the member lives or its data was seen at
    /// another address.
    public static List<Cure> advise(Address host, ClusterState seen) {
        var back = adviseBringBack(List.of(host), seen);
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear
                && clear.members().stream()
                        .anyMatch(member -> member.address().equals(host) && isGone(member, clear, seen))) {
            return List.of(
                    new Cure.Choice(askIfReturning(List.of(host)), back, adviseReplaceOrRemove(host, clear, seen)));
        }
        return back;
    }

    /// etcd adds no member while another voter is down.
    private static List<Cure> adviseReplaceOrRemove(Address host, ClusterHealth.Clear clear, ClusterState seen) {
        var isOnlyOne = clear.healthyVoters().size() + 1 == clear.members().size()
                && clear.learners().isEmpty();
        var replacement = Spares.in(seen).stream()
                .filter(_ -> isOnlyOne)
                .limit(1)
                .<Cure>map(spare -> new Cure.Command(
                        "Replace " + host + " with the spare host " + spare + ".", BotCommand.replace(host, spare)))
                .toList();
        var words = (replacement.isEmpty() ? "Remove " + host : "To continue without a replacement, remove " + host)
                + ". The cluster then has one member fewer.";
        return Stream.concat(replacement.stream(), Stream.of(new Cure.Command(words, BotCommand.remove(host))))
                .toList();
    }

    /// Whether the member does not answer, may be removed, and no host is seen to have its data.
    public static boolean isGone(Member member, ClusterHealth.Clear clear, ClusterState seen) {
        return seen.answeringAs(member.id()).isEmpty()
                && new RemovalCheck(seen, clear, member).findRefusal("").isEmpty()
                && Whereabouts.of(seen, clear.id(), member).isEmpty();
    }

    /// Whether etcd answers there.
    public static boolean isAnswering(Address host, ClusterState seen) {
        return seen.answered().stream().anyMatch(view -> seen.nameOf(view).equals(host));
    }

    /// Whether neither SSH nor etcd answers there.
    public static boolean isUnreachable(Address host, ClusterState seen) {
        return seen.host(host).orElse(null) instanceof HostView.Unreached gone
                && (gone.obstacle() == HostView.Obstacle.TIMEOUT
                        || gone.obstacle() == HostView.Obstacle.UNREACHABLE
                        || (gone.obstacle() == HostView.Obstacle.RETIRED
                                && !new RetiredHosts(seen).isGoneForGood(host)))
                && !isAnswering(host, seen);
    }
}
