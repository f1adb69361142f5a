package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.hosts.Container;
import dev.quorate.core.cluster.hosts.HostExam;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.hosts.StaticPod;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.versions.VersionEffect;
import dev.quorate.core.detect.facts.AbsentHostCures;
import dev.quorate.core.detect.facts.RemovalCheck;
import dev.quorate.core.finding.Clue;
import dev.quorate.core.finding.Code;
import dev.quorate.core.finding.Detector;
import dev.quorate.core.finding.Finding;
import dev.quorate.core.finding.Layer;
import dev.quorate.core.finding.Severity;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Cure;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A voter is still in the member list, but its host has no etcd any more, or runs another member. Or Raft
/// does not know an entry of that list.
public final class LeftoverMemberDetector implements Detector {

    private static final String KUBEADM_DATA_DIR = "/var/lib/etcd";

    static final Code LEFTOVER = new Code("member-left-over", Layer.CLUSTER, Severity.WARNING);

    @Override
    public List<Finding> in(ClusterState seen) {
        if (!(ClusterHealth.of(seen) instanceof ClusterHealth.Clear clear)) {
            return List.of();
        }
        return clear.members().stream()
                .flatMap(member -> detect(member, clear, seen).stream())
                .toList();
    }

    private static Optional<Finding> detect(Member member, ClusterHealth.Clear clear, ClusterState seen) {
        var check = new RemovalCheck(seen, clear, member);
        if (check.isUnknownToRaft()) {
            return Optional.of(LEFTOVER.on(member.address(), member.where() + " is only an entry in the member list.")
                    .meaning(check.explainEntry())
                    .curedBy(check.adviseNewList().cures()));
        }
        return member.voter() && member.started() && AbsentHostCures.isGone(member, clear, seen)
                ? detectReplacedMember(member, clear, seen).or(() -> detectCleanedHost(member, clear, seen))
                : Optional.empty();
    }

    /// Several members may share a host, so only the same URL shows that one has taken the other's place.
    private static Optional<Finding> detectReplacedMember(Member member, ClusterHealth.Clear clear, ClusterState seen) {
        var ownUrls = member.clientUrls().stream()
                .filter(url -> url.host().equals(member.where()))
                .toList();
        var remove = new Cure.Command("Remove the old entry. The host is not touched:", BotCommand.remove(member.id()));
        return clear.members().stream()
                .filter(other -> clear.healthy(other)
                        && (!Collections.disjoint(other.clientUrls(), ownUrls) || sharesPeerUrl(other, member)))
                .findFirst()
                .map(other -> member.where() + " answers as member " + other.id() + ", not as " + member.id() + ".")
                .map(evidence -> toFinding(member, clear, "another member runs there now")
                        .shownBy(Clue.read(seen.at(), evidence))
                        .curedBy(remove));
    }

    private static boolean sharesPeerUrl(Member one, Member other) {
        return !one.id().equals(other.id()) && !Collections.disjoint(one.peerUrls(), other.peerUrls());
    }

    private static Optional<Finding> detectCleanedHost(Member member, ClusterHealth.Clear clear, ClusterState seen) {
        var at = new Address(member.where());
        if (!isEtcdRemoved(at, seen)
                || seen.hosts().stream().allMatch(host -> host.unit().isEmpty())) {
            return Optional.empty();
        }
        var remove = BotCommand.remove(at);
        if (!StaticPod.isOnAnyHost(seen.hosts())) {
            var words = "If the host was cleaned or reinstalled on purpose, remove the entry. Its disk is not"
                    + " touched:";
            return Optional.of(toFinding(member, clear, "etcd is not installed there any more")
                    .shownBy(Clue.read(seen.at(), at + " has no unit and no process of etcd."))
                    .curedBy(new Cure.Command(words, remove)));
        }
        var lacks = at + " has neither " + Container.MANIFEST + " nor a write-ahead log in " + KUBEADM_DATA_DIR + ".";
        var join = new Cure.ByHand(
                "To bring the node back, run this on another control-plane node. It prints the `kubeadm join` for " + at
                        + ".",
                "kubeadm token create --print-join-command --certificate-key"
                        + " \"$(kubeadm init phase upload-certs --upload-certs | tail -n 1)\"");
        return Optional.of(toFinding(member, clear, "the node has no etcd any more, as after `kubeadm reset`")
                .shownBy(Clue.read(seen.at(), lacks))
                .curedBy(
                        new Cure.Command("Remove the entry. Until then no control-plane node can join:", remove),
                        join));
    }

    /// Whether the host has no etcd and, as far as its files were listed, neither a manifest nor a log.
    public static boolean isEtcdRemoved(Address host, ClusterState seen) {
        var files = seen.exam().of(host).map(HostExam::files);
        return seen.facts(host).map(HostView.Facts::owner).orElse(null) instanceof HostView.Nobody
                && files.isPresent()
                && files.get().stream()
                        .noneMatch(file -> file.path().equals(Container.MANIFEST)
                                || file.path().endsWith(".wal"));
    }

    private static Finding toFinding(Member member, ClusterHealth.Clear clear, String why) {
        var summary = member.where() + " is still in the member list, but " + why + ".";
        var isOnlyInDatabase = clear.members().stream().anyMatch(other -> sharesPeerUrl(other, member));
        return LEFTOVER.on(new Address(member.where()), summary)
                .meaning(
                        isOnlyInDatabase
                                ? MemberListDetector.describeBug(VersionEffect.REMOVED_MEMBERS_RETURN)
                                : "The entry counts toward the quorum, but cannot vote. So only "
                                        + clear.quorum().tally() + ".");
    }
}
