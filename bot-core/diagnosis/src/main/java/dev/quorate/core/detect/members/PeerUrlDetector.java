package dev.quorate.core.detect.members;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.health.TrustedMemberList;
import dev.quorate.core.assessment.members.Whereabouts;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.detect.facts.HostSettings;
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

/// The member list leads the others to a place where the member is not.
public final class PeerUrlDetector implements Detector {

    static final Code PEER_URL_WRONG = new Code("peer-url-wrong", Layer.CLUSTER, Severity.WARNING);
    static final Code ADDRESS_CHANGED = new Code("address-changed", Layer.CLUSTER, Severity.WARNING);

    @Override
    public List<Finding> in(ClusterState seen) {
        return switch (ClusterHealth.of(seen)) {
            case ClusterHealth.Clear clear ->
                clear.voters().stream()
                        .flatMap(member -> Whereabouts.of(seen, clear.id(), member).stream())
                        .flatMap(found -> detectWithQuorum(found, clear, seen).stream())
                        .toList();
            case ClusterHealth.NoQuorum _ ->
                Whereabouts.ofStoredVoters(seen).stream()
                        .flatMap(found -> detectWithoutQuorum(found, seen).stream())
                        .toList();
            case ClusterHealth.Blind _ -> List.of();
        };
    }

    /// Lets the peers reach a member where the list has it, while the list cannot be changed.
    public static Cure adviseListedUrl(Whereabouts found) {
        var listed = found.member().peerUrls().getFirst();
        return new Cure.ByHand("On " + found.host() + ", "
                + (found.hasMoved() ? "add the address " + listed.host() + " if no other host has it, and " : "")
                + "let etcd listen for its peers at " + listed + " too.");
    }

    /// The list cannot be changed now, so the member has to go where the list has it. A lone member needs no peer,
    /// and [PeerSchemeDetector] reports a scheme.
    private static Optional<Finding> detectWithoutQuorum(Whereabouts found, ClusterState seen) {
        var at = found.host();
        var listed = found.member().peerUrls().getFirst();
        var fix = new Cure.Command("When the quorum is back, correct the member list:", BotCommand.fixPeerUrl(at));
        return found.peerUrl()
                .filter(real -> found.isMisaddressed()
                        && TrustedMemberList.of(seen).members().size() > 1)
                .filter(real -> !real.host().equals(listed.host()) || real.port() != listed.port())
                .map(_ -> describeMismatch(at, found, "The last known member list", seen)
                        .meaning("Other members cannot connect to it, and the list cannot be changed without a quorum."
                                + " The member does not need to be replaced.")
                        .curedBy(adviseListedUrl(found), fix));
    }

    private static Optional<Finding> detectWithQuorum(Whereabouts found, ClusterHealth.Clear clear, ClusterState seen) {
        var member = found.member();
        var at = found.host();
        var listed = member.peerUrls().getFirst();
        // A finding explains why a member is down only if it is about one of its listed addresses.
        var subject = member.isAt(at) ? at : listed.address();
        var isUp = clear.healthy(member);
        var start = isUp || found.unit().running()
                ? List.<Cure>of()
                : List.<Cure>of(new Cure.Command("Then start etcd:", BotCommand.start(at)));
        var fix = BotCommand.fixPeerUrl(at);
        if (found.isMisaddressed() || found.listensAtOldAndNewUrl()) {
            var isAlone =
                    isUp && clear.members().size() == 1 && seen.endpoints().size() == 1;
            var works = isUp && clear.members().size() > 1
                    ? " It still works over the connections that it opens itself, but cannot receive a" + " snapshot."
                    : "";
            var meaning = found.isMisaddressed()
                    ? "Other members cannot connect to it." + works + " The member does not need to be replaced."
                    : "For now it listens on both the old and the new URL. It will lose its peers when the old"
                            + " URL stops working.";
            return Optional.of(describeMismatch(subject, found, "The member list", seen)
                    .as(isAlone ? Severity.NOTE : Severity.WARNING)
                    .meaning(meaning)
                    .curedBy(new Cure.Command("Correct the member list:", fix))
                    .curedBy(start));
        }
        if (isUp || !found.hasMoved() || !peersUseClientNetwork(clear, seen)) {
            return Optional.empty();
        }
        var holds = at + " holds the data of member " + member.id() + ". The member list has it at " + listed + ".";
        return Optional.of(describeMove(subject, found)
                .shownBy(Clue.read(seen.at(), holds))
                .meaning("Its settings still name the old address. The member does not need to be replaced.")
                .curedBy(new Cure.ByHand("Give the host its old address back. Or, on " + at
                        + ", have any certificates signed for " + at + ", and "
                        + HostSettings.of(at, seen)
                                .locate("listen-peer-urls")
                                .edit("replace " + listed.host() + " by " + at + " in etcd's listen and advertise URLs")
                                .toClause()
                        + "."))
                .curedBy(new Cure.Command("If you keep the new address, correct the member list:", fix))
                .curedBy(start));
    }

    private static Finding describeMismatch(Address subject, Whereabouts found, String list, ClusterState seen) {
        var at = found.host();
        var finding = found.hasMoved()
                ? describeMove(subject, found)
                : PEER_URL_WRONG.on(subject, "The member list has a wrong peer URL for " + at + ".");
        var urls = list + " has " + found.member().peerUrls().getFirst() + ". "
                + found.unit().name() + " on " + at + " advertises "
                + found.peerUrl().orElseThrow() + ".";
        return finding.shownBy(Clue.read(seen.at(), urls));
    }

    private static Finding describeMove(Address subject, Whereabouts found) {
        var old = found.member().peerUrls().getFirst().host();
        return ADDRESS_CHANGED.on(subject, "The member at " + old + " has a new address, " + found.host() + ".");
    }

    /// Where the members talk over a network of their own, no host has the address at which I reach it.
    private static boolean peersUseClientNetwork(ClusterHealth.Clear clear, ClusterState seen) {
        return clear.healthyVoters().stream()
                .allMatch(voter -> seen.answeringAs(voter.id())
                        .map(seen::nameOf)
                        .equals(Optional.of(voter.peerUrls().getFirst().address())));
    }
}
