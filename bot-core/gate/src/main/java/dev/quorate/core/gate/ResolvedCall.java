package dev.quorate.core.gate;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.cluster.members.Url;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Effects;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.EtcdCall;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Turns an action of a plan into a call to etcd. It looks up ids by peer URL and chooses the endpoints.
///
/// - `fallbacks`: who is asked next if `via` says "not now", which means that it has changed nothing
public record ResolvedCall(EtcdCall call, Url via, List<Url> fallbacks) {

    /// Empty when the member that the action is about is not in the list.
    static Optional<ResolvedCall> resolve(
            Action.OnCluster action, Plan plan, ClusterState seen, ClusterHealth.Clear health) {
        return toCall(action, health)
                .flatMap(call -> chooseEndpoint(action, seen, health)
                        .map(url -> new ResolvedCall(call, url, chooseFallbacks(action, plan, seen, health))));
    }

    /// Returns the first outcome other than "not now", or else the last one.
    CallOutcome send(Function<Url, CallOutcome> sendTo) {
        var outcome = sendTo.apply(via);
        var others = fallbacks.iterator();
        while (outcome instanceof CallOutcome.NotNow && others.hasNext()) {
            outcome = sendTo.apply(others.next());
        }
        return outcome;
    }

    /// Returns the change that the guards must check. Undoing an add is an ordinary removal, and fencing a healthy
    /// voter stops it. That can happen on the way back: if somebody left the member in the list, undoing the
    /// previous step would mask its unit.
    public static Change guardedChange(Action action, ClusterHealth.Clear health) {
        return switch (action) {
            case Action.RemoveAdded(var url) ->
                findMemberId(url, health).<Change>map(Change.RemoveMember::new).orElse(new Change.None());
            case Action.OnHost stop
            when stop.effects().stops() && stop.change() instanceof Change.None ->
                health.voters().stream()
                        .filter(health::healthy)
                        .filter(voter -> voter.hasPeerUrlAt(stop.host())
                                || voter.address().equals(stop.host()))
                        .findFirst()
                        .<Change>map(voter -> new Change.Stop(voter.id()))
                        .orElse(new Change.None());
            case Action.Look _, Action.OnCluster _, Action.OnHost _ -> action.change();
        };
    }

    private static Optional<EtcdCall> toCall(Action.OnCluster action, ClusterHealth.Clear health) {
        return switch (action) {
            case Action.SaveSnapshot(_, var file) -> Optional.of(new EtcdCall.Save(file));
            case Action.MoveLeader(_, var to) -> Optional.of(new EtcdCall.MoveLeader(to));
            case Action.RemoveMember(var id) -> Optional.of(new EtcdCall.Remove(id));
            case Action.AddLearner(var url) -> Optional.of(new EtcdCall.Add(url, true));
            case Action.AddVoter(var url) -> Optional.of(new EtcdCall.Add(url, false));
            case Action.UpdatePeerUrl(var id, var url) -> Optional.of(new EtcdCall.Update(id, url));
            case Action.DisarmAlarms _ -> Optional.of(new EtcdCall.DisarmAlarms());
            case Action.DisarmNoSpace _ -> Optional.of(new EtcdCall.DisarmNoSpace());
            case Action.Compact(_, var revision) -> Optional.of(new EtcdCall.Compact(revision));
            // These are many calls, over a connection of their own.
            case Action.OnKeys _ -> Optional.empty();
            case Action.Defragment _ -> Optional.of(new EtcdCall.Defragment());
            case Action.DisarmCorrupt _ -> Optional.of(new EtcdCall.DisarmCorrupt());
            case Action.Promote(var url) -> findMemberId(url, health).map(EtcdCall.Promote::new);
            case Action.RemoveAdded(var url) -> findMemberId(url, health).map(EtcdCall.Remove::new);
        };
    }

    private static Optional<Url> chooseEndpoint(
            Action.OnCluster action, ClusterState seen, ClusterHealth.Clear health) {
        return switch (action.effects().via()) {
            case Effects.Via.Endpoint(var url) -> Optional.of(url);
            case Effects.Via.Leader _ -> seen.answeringAs(health.leader()).map(view -> view.endpoint());
            case Effects.Via.Host _, Effects.Via.Nowhere _ -> Optional.empty();
        };
    }

    /// A member whose message to a peer's former IP address has failed late may go on taking that peer for
    /// disconnected, and then refuses every add. Each member judges by its own connections, so all are asked.
    private static List<Url> chooseFallbacks(
            Action.OnCluster action, Plan plan, ClusterState seen, ClusterHealth.Clear health) {
        var mayBeMistaken = action.as(Action.AddLearner.class).stream()
                .map(add -> add.peerUrl().address())
                .anyMatch(host ->
                        plan.steps().stream().anyMatch(step -> step.action().mayRenumber(host)));
        if (!mayBeMistaken) {
            return List.of();
        }
        return health.healthyVoters().stream()
                .filter(voter -> !voter.id().equals(health.leader()))
                .flatMap(voter -> seen.answeringAs(voter.id()).stream())
                .map(view -> view.endpoint())
                .toList();
    }

    private static Optional<MemberId> findMemberId(Url url, ClusterHealth.Clear health) {
        return health.withPeerUrl(url).map(member -> member.id());
    }
}
