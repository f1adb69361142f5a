package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.detect.data.RebootstrappedCluster;
import dev.quorate.core.detect.pod.ObservedPod;
import dev.quorate.core.detect.survey.Candidate;
import dev.quorate.core.detect.survey.RebuildCommands;
import dev.quorate.core.detect.survey.Survey;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A voter was added and has never started. It counts for the quorum from the moment of the add.
public final class UnstartedMemberDetector implements Detector {

    static final Code UNSTARTED = new Code("member-never-started", Layer.CLUSTER, Severity.WARNING);
    static final Code COSTS_QUORUM = new Code("add-cost-the-quorum", Layer.CLUSTER, Severity.CRITICAL);

    @Override
    public List<Finding> in(ClusterState seen) {
        return switch (ClusterHealth.of(seen)) {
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
        var finding = toFinding(UNSTARTED, member, seen)
                .meaning("It counts toward the quorum, but cannot vote. So only "
                        + clear.quorum().tally() + ", and no other member can be added.");
        var join = findJoin(member, seen);
        if (join.isPresent()) {
            var remove = new Cure.Command(
                    "If it should not be a member, remove the entry instead.",
                    BotCommand.remove(member.id()),
                    Cure.Turn.INSTEAD);
            return finding.curedBy(join.get().cure(), remove);
        }
        var words = peerUrlUsesClientPort(member, seen)
                ? "Remove the entry. It has no data:"
                : "If nobody is starting it right now, remove the entry. It has no data:";
        var isTaken = clear.members().stream().anyMatch(other -> !other.equals(member) && other.isAt(at));
        var add = seen.unit(at).stream()
                .map(HostView.UnitFacts::memberName)
                .filter(name -> Address.isValid(name) && !isTaken)
                .map(name ->
                        new Cure.Command("Then add the host, if it should be a member:", BotCommand.add(name, at)));
        return finding.curedBy(new Cure.Command(words, BotCommand.remove(member.id())))
                .curedBy(add.toList());
    }

    private static List<Finding> detectWithoutQuorum(ClusterState seen) {
        var listed = TrustedMemberList.of(seen).members();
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
                    var mildest = finding.curedBy(adviseStart(member, listed, seen));
                    return isCause && isHopeless ? mildest.curedBy(adviseRecovery(seen)) : mildest;
                })
                .toList();
    }

    private static List<Cure> adviseStart(Member member, List<Member> listed, ClusterState seen) {
        if (peerUrlUsesClientPort(member, seen)) {
            return List.of();
        }
        return findJoin(member, seen)
                .map(join -> List.<Cure>of(join.cure()))
                .orElseGet(() -> JoinAdvice.adviseWithoutPlan(member, listed, seen));
    }

    private static Optional<JoinAdvice> findJoin(Member member, ClusterState seen) {
        return peerUrlUsesClientPort(member, seen) ? Optional.empty() : JoinAdvice.at(member.address(), seen);
    }

    private static List<Cure> adviseRecovery(ClusterState seen) {
        return Survey.of(seen).bestMember().flatMap(Candidate::host).stream()
                .<Cure>map(host -> new Cure.Command(
                        "If it cannot be started, rebuild the cluster without it:",
                        new RebuildCommands(seen).recover(host),
                        Cure.Turn.INSTEAD))
                .toList();
    }

    private static Finding toFinding(Code code, Member member, ClusterState seen) {
        var url = member.peerUrls().getFirst();
        var hint = peerUrlUsesClientPort(member, seen) ? " Its peer URL has the client port, " + url.port() + "." : "";
        return code.on(
                        member.label().orElse(url.address()),
                        "A member was added at " + member.where() + " and has never started." + hint)
                .shownBy(Clue.read(seen.at(), "The member list has " + member.id() + " at " + url + " as unstarted."))
                .shownBy(findJoin(member, seen).map(JoinAdvice::evidence).orElse(List.of()));
    }

    private static boolean peerUrlUsesClientPort(Member member, ClusterState seen) {
        return seen.endpoints().stream()
                .anyMatch(view ->
                        view.endpoint().port() == member.peerUrls().getFirst().port());
    }

    /// A restore gives a member its data before its first start. It then only has to be started.
    private static boolean hasOwnWal(Member member, ClusterState seen) {
        return seen.data(member.address())
                .filter(data -> data.presence().hasData())
                .flatMap(HostView.DataDirectory::wal)
                .filter(log -> log.member().equals(member.id()))
                .isPresent();
    }
}
