package dev.quorate.core.observe.access;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.endpoints.EndpointView;
import dev.quorate.core.cluster.hosts.HostView;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.observe.access.KnownMembers.Standing;
import dev.quorate.core.port.Inventory;
import java.util.List;
import java.util.Optional;

/// The one answer to "at which endpoints are the members?". It follows the cluster's member list:
///
/// 1. An endpoint counts as soon as a quorum lists its member.
/// 2. It stops counting when a quorum no longer lists it, no plan is under way, and the cluster has its own data.
/// 3. A former member is still asked, because its host may come back and serve other data. It is part of an
///    observation only if it answers.
public final class MemberEndpoints {
    private final HostNames names;
    private volatile KnownMembers known;
    private volatile List<EndpointView> lastHidden = List.of();

    MemberEndpoints(HostNames names, Inventory configured) {
        this.names = names;
        known = KnownMembers.atStart(configured);
    }

    public KnownMembers known() {
        return known;
    }

    /// Goes on from what was stored. Call it before the first observation.
    public synchronized void restore(KnownMembers stored) {
        known = stored;
    }

    /// The configuration with the endpoints of the present members. Former members stay among its hosts.
    Inventory inventory() {
        var now = known;
        var configured = names.renamedInventory();
        return now.changes().isEmpty() ? configured : configured.withEndpoints(names.rename(now.listMembers()));
    }

    /// Returns the endpoints of the members and of the former ones.
    public List<Url> listToAsk() {
        var now = known;
        return now.changes().isEmpty() ? names.renamedInventory().endpoints() : names.rename(now.listAll());
    }

    /// Adds the members that an observation of all endpoints shows, and returns it without the silent former ones.
    public ClusterState learnMembers(ClusterState seen) {
        // A former member's address may refuse the bot by now, which says nothing about this cluster.
        if (!seen.endpoints().stream().allMatch(this::isKnownAsMember)
                && ClusterHealth.of(hideFormerMembers(seen)) instanceof ClusterHealth.Clear health) {
            addMembers(seen, health);
        }
        var shown = hideFormerMembers(seen);
        lastHidden = seen.endpoints().stream()
                .filter(view -> !shown.endpoints().contains(view))
                .toList();
        return shown;
    }

    /// Returns the views that the last observation has left out.
    public List<EndpointView> lastHidden() {
        return lastHidden;
    }

    private synchronized void addMembers(ClusterState seen, ClusterHealth.Clear health) {
        for (var view : seen.endpoints()) {
            if (hasMember(view, seen, health)) {
                known = known.withStanding(names.urlToDial(view.endpoint()), Standing.MEMBER);
            }
        }
    }

    /// Stops counting the endpoints without a member, and returns the observation without them. It needs the
    /// cluster's lineage and open runs.
    public ClusterState retireFormerMembers(ClusterState seen) {
        if (ClusterHealth.of(seen) instanceof ClusterHealth.Clear health && isFinal(health, seen)) {
            retire(seen, health);
        }
        return hideFormerMembers(seen);
    }

    /// A plan may add a member back, and the list of a cluster that has lost its data says nothing about where that
    /// data is. While a member has no endpoint, any silent one may be its own under another name. The pods of a
    /// StatefulSet stay the same, also if one has no member.
    private boolean isFinal(ClusterHealth.Clear health, ClusterState seen) {
        return !names.configured().isStatefulSet()
                && seen.exam().underWay().isEmpty()
                && seen.lineage().accepts(health.id())
                && seen.lineage().continuity().openBreak().isEmpty()
                && health.members().stream()
                        .allMatch(member -> seen.answeringAs(member.id()).isPresent()
                                || seen.endpoints().stream().anyMatch(view -> seen.isEndpointOf(member, view)));
    }

    /// The hosts that an unfinished plan has left out count until they are back, or others have taken their place.
    private synchronized void retire(ClusterState seen, ClusterHealth.Clear health) {
        var voters = health.voters().size();
        var outside = seen.endpoints().stream()
                .filter(view -> !hasMember(view, seen, health))
                .toList();
        var leftOut = outside.stream()
                .filter(view ->
                        voters < known.voters() && seen.lineage().heldDown().contains(seen.nameOf(view)))
                .toList();
        var hasLostMost = 2 * voters < known.voters();
        for (var view : outside) {
            if (!leftOut.contains(view) && !findStanding(view).equals(Optional.of(Standing.RETIRED))) {
                known = known.withStanding(
                        names.urlToDial(view.endpoint()), hasLostMost ? Standing.MISSING : Standing.RETIRED);
            }
        }
        if (!hasLostMost && leftOut.isEmpty()) {
            known = known.withVoters(voters);
        }
    }

    /// A missing member shows beside a quorum, so that a finding can ask for it. It never counts toward a majority.
    /// A former member may have joined again while the bot was off, so it stays if a member still lists it.
    private ClusterState hideFormerMembers(ClusterState seen) {
        if (known.changes().isEmpty()) {
            return seen;
        }
        var hasQuorum = seen.answered().stream().anyMatch(EndpointView.Answered::isServing);
        var listed = seen.answered().stream()
                .flatMap(view -> view.listedMembers().stream())
                .toList();
        var shown = seen.withEndpoints(seen.endpoints().stream()
                .filter(view -> view instanceof EndpointView.Answered
                        || listed.stream().anyMatch(member -> seen.isEndpointOf(member, view))
                        || switch (findStanding(view).orElse(Standing.MEMBER)) {
                            case MEMBER -> true;
                            case MISSING -> hasQuorum;
                            case RETIRED -> false;
                        })
                .toList());
        for (var host : seen.hosts()) {
            if (host instanceof HostView.Unreached(var address, var evidence, var obstacle, var why, var instead)
                    && obstacle != HostView.Obstacle.NOT_CONFIGURED
                    && known.isRetired(names.hostToDial(address))
                    && shown.endpoints().stream()
                            .noneMatch(view -> view.endpoint().address().equals(address))) {
                shown = shown.replaceHost(
                        new HostView.Unreached(address, evidence, HostView.Obstacle.RETIRED, why, instead));
            }
        }
        return shown;
    }

    private static boolean hasMember(EndpointView view, ClusterState seen, ClusterHealth.Clear health) {
        return (view instanceof EndpointView.Answered answered
                        && health.member(answered.status().memberId()).isPresent())
                || health.members().stream().anyMatch(member -> seen.isEndpointOf(member, view));
    }

    private boolean isKnownAsMember(EndpointView view) {
        return findStanding(view).equals(Optional.of(Standing.MEMBER));
    }

    private Optional<Standing> findStanding(EndpointView view) {
        return known.standingOf(names.urlToDial(view.endpoint()));
    }
}
