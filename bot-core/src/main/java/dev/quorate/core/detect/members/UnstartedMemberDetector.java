package dev.quorate.core.detect.members;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.EndpointView;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.detect.data.RebootstrappedCluster;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Cure;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A voter was added and has never started. It counts for the quorum from the moment of the add.
public final class UnstartedMemberDetector implements Detector {

    static final Code UNSTARTED = new Code(
            "member-never-started",
            Layer.CLUSTER,
            Severity.WARNING,
            "`member list` shows an unstarted member, and adding a member fails with `unhealthy" + " cluster`.",
            "Somebody ran `member add`, and etcd never started there, or the peer URL is wrong.",
            "`remove member X`, then `add member`.");

    static final Code COSTS_QUORUM = new Code(
            "add-cost-the-quorum",
            Layer.CLUSTER,
            Severity.CRITICAL,
            "The cluster stopped right after `member add`.",
            "The new voter counts toward the quorum and has never started.",
            "Start it. If that is impossible, `recover cluster from X`.");

    @Override
    public List<Code> codes() {
        return List.of(UNSTARTED, COSTS_QUORUM);
    }

    @Override
    public List<Finding> in(ClusterState seen) {
        return switch (seen.health()) {
            case ClusterHealth.Clear clear ->
                findUnstarted(clear.members(), seen)
                        .map(member -> findingWithQuorum(member, clear, seen))
                        .toList();
            case ClusterHealth.NoQuorum _ -> detectWithoutQuorum(seen);
            case ClusterHealth.Blind _ -> List.of();
        };
    }

    /// A member that answers is starting right now.
    private static Stream<Member> findUnstarted(List<Member> listed, ClusterState seen) {
        return listed.stream()
                .filter(member -> member.voter()
                        && !member.started()
                        && seen.answeringAs(member.id()).isEmpty()
                        && !hasOwnWal(member, seen)
                        && ObservedPod.at(member.address(), seen)
                                .filter(ObservedPod::isLeftOutOfLoss)
                                .isEmpty()
                        && !RebootstrappedCluster.isUnstartedFounder(member, seen));
    }

    private static Finding findingWithQuorum(Member member, ClusterHealth.Clear clear, ClusterState seen) {
        var at = new Address(member.where());
        var words = peerUrlUsesClientPort(member, seen)
                ? "Remove the entry. It has no data:"
                : "If nobody is starting it right now, remove the entry. It has no data:";
        var finding = toFinding(UNSTARTED, member, seen)
                .meaning("It counts toward the quorum, but cannot vote. So only "
                        + clear.quorum().tally() + ", and no other member can be added.")
                .curedBy(new Cure.Command(words, BotCommand.remove(member.id())));
        var isTaken = clear.members().stream().anyMatch(other -> !other.equals(member) && other.isAt(at));
        var add = seen.unit(at).stream()
                .map(HostView.UnitFacts::memberName)
                .filter(name -> Address.isValid(name) && !isTaken)
                .map(name ->
                        new Cure.Command("Then add the host, if it should be a member:", BotCommand.add(name, at)));
        return finding.curedBy(add.toList());
    }

    private static List<Finding> detectWithoutQuorum(ClusterState seen) {
        var listed = seen.lastMemberList();
        // A list that was read from a disk has no names, so it does not tell who has started.
        if (listed.stream().noneMatch(Member::started)) {
            return List.of();
        }
        var started = listed.stream()
                .filter(member -> member.voter() && member.started())
                .toList();
        var up = started.stream()
                .flatMap(member -> seen.answeringAs(member.id()).stream())
                .toList();
        var voters = listed.stream().filter(Member::voter).count();
        var isCause = 2L * up.size() <= voters && 2 * up.size() > started.size();
        var isHopeless = 2L * started.size() <= voters;
        return findUnstarted(listed, seen)
                .map(member -> {
                    var finding = toFinding(isCause ? COSTS_QUORUM : UNSTARTED, member, seen)
                            .meaning("It counts toward the quorum, so " + (voters / 2 + 1) + " of " + voters
                                    + " members must be up. Without a quorum it cannot be removed.");
                    var mildest = peerUrlUsesClientPort(member, seen)
                            ? finding
                            : finding.curedBy(adviseStart(member, listed));
                    return isCause && isHopeless ? mildest.curedBy(adviseRecovery(up)) : mildest;
                })
                .toList();
    }

    /// etcd compares only the URLs of the list, and finds itself in it by its name.
    private static Cure adviseStart(Member member, List<Member> listed) {
        var seats = listed.stream()
                .flatMap(one -> one.peerUrls().stream()
                        .map(url -> (one.equals(member) ? "new" : one.id().hex()) + "=" + url))
                .collect(Collectors.joining(","));
        return new Cure.ByHand(
                "If " + member.where()
                        + " exists, start etcd there with an empty data directory and these settings. This loses"
                        + " no data.",
                "ETCD_NAME=new",
                "ETCD_INITIAL_CLUSTER=" + seats,
                "ETCD_INITIAL_CLUSTER_STATE=existing");
    }

    private static Cure adviseRecovery(List<EndpointView.Answered> up) {
        var furthest = up.stream()
                .max(Comparator.comparingLong(view -> view.status().raftIndex()))
                .orElseThrow();
        return new Cure.Command(
                "If it cannot be started, rebuild the cluster without it:",
                BotCommand.recover(furthest.endpoint().address()),
                Cure.Turn.INSTEAD);
    }

    private static Finding toFinding(Code code, Member member, ClusterState seen) {
        var url = member.peerUrls().getFirst();
        var hint = peerUrlUsesClientPort(member, seen) ? " Its peer URL has the client port, " + url.port() + "." : "";
        return code.on(url.address(), "A member was added at " + member.where() + " and has never started." + hint)
                .shownBy(Clue.read(seen.at(), "The member list has " + member.id() + " at " + url + " as unstarted."));
    }

    private static boolean peerUrlUsesClientPort(Member member, ClusterState seen) {
        return seen.endpoints().stream()
                .anyMatch(view ->
                        view.endpoint().port() == member.peerUrls().getFirst().port());
    }

    /// A restore gives a member its data before its first start. It then only has to be started.
    private static boolean hasOwnWal(Member member, ClusterState seen) {
        return seen.data(member.address())
                .filter(data ->
                        data.database().filter(stored -> stored.revision() > 1).isPresent())
                .flatMap(HostView.DataDirectory::wal)
                .filter(log -> log.member().equals(member.id()))
                .isPresent();
    }
}
