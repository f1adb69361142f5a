package dev.quorate.core.detect;

import dev.quorate.core.cluster.Address;
import dev.quorate.core.cluster.BotCommand;
import dev.quorate.core.cluster.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.Copies;
import dev.quorate.core.cluster.HostView;
import dev.quorate.core.cluster.Member;
import dev.quorate.core.cluster.Spares;
import dev.quorate.core.cluster.Whereabouts;
import dev.quorate.core.finding.Cure;
import java.util.List;

/// The cures for a member whose host is gone for good. No look can tell that from a host that is only off, so they
/// follow the advice to bring the host back, and get no button.
final class GoneHost {

    private GoneHost() {}

    /// None without a quorum, and none if the member lives or its data was seen at another address.
    static List<Cure> cures(Address host, ClusterState seen) {
        if (!(seen.health() instanceof ClusterHealth.Clear clear)
                || new Copies(seen, clear).lost().isPresent()) {
            return List.of();
        }
        var gone = clear.voters().stream()
                .filter(voter -> isGone(voter, clear, seen))
                .map(Member::where)
                .sorted()
                .toList();
        if (!gone.contains(host.value())) {
            return List.of();
        }
        var spares =
                Spares.in(seen).stream().limit(gone.size()).map(Address::value).toList();
        var areOthersUp =
                clear.healthyVoters().size() + gone.size() == clear.members().size();
        var only =
                "Only if " + String.join(" and ", gone) + (gone.size() == 1 ? " is" : " are") + " gone for good, ask ";
        return List.of(new Cure.ByHand(
                spares.size() == gone.size() && areOthersUp
                        ? only + "`replace member " + String.join(",", gone) + " with " + String.join(",", spares)
                                + "`."
                        : only + BotCommand.remove(host) + ". Later, `add member` brings in a new host."));
    }

    private static boolean isGone(Member voter, ClusterHealth.Clear clear, ClusterState seen) {
        return seen.answeringAs(voter.id()).isEmpty()
                && !voter.id().equals(clear.leader())
                && seen.host(new Address(voter.where())).orElse(null) instanceof HostView.Unreached host
                && (host.obstacle() == HostView.Obstacle.UNREACHABLE || host.obstacle() == HostView.Obstacle.TIMEOUT)
                && Whereabouts.of(seen, clear.id(), voter).isEmpty();
    }
}
