package dev.quorate.runbooks.steps;

import dev.quorate.core.assessment.health.ClusterHealth;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.cluster.members.Member;
import dev.quorate.core.cluster.members.MemberId;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/// Several hosts join in one plan, one at a time. Each is planned for the cluster as it will be by then.
///
/// - `first`: the cluster before the first host joins
public record SequentialJoinPlanner(PlanContext first, List<Address> hosts) {
    /// Plans how one host joins and hands that to `next`, or refuses.
    public interface HostPlanner {
        Planned plan(PlanContext then, Address host, Function<JoinSteps, Planned> next);
    }

    public Planned plan(HostPlanner one, Function<List<JoinSteps>, Planned> whole) {
        return planRemaining(first.health(), List.of(), one, whole);
    }

    /// Returns the steps of all hosts. A member that has finished joining stays, whatever happens to the next.
    public List<Step> steps(List<JoinSteps> joinings, Function<JoinSteps, List<Step>> toVoter) {
        var steps = new ArrayList<Step>();
        var voters = first.health().voters().size();
        for (var joining : joinings) {
            steps.addAll(
                    first.needsSecondVoter() && voters == 1
                            ? joining.joinLoneVoterAsNewHost(
                                    first.health().voters().getFirst().id())
                            : toVoter.apply(joining));
            steps.add(first.verifyHealth(++voters));
            steps.addAll(joining.cleanUpSteps());
            if (!joining.equals(joinings.getLast())) {
                steps.add(steps.removeLast()
                        .sealing(joining.place().address() + " has finished joining by then, and stays a member"));
            }
        }
        return steps;
    }

    private Planned planRemaining(
            ClusterHealth.Clear then,
            List<JoinSteps> planned,
            HostPlanner one,
            Function<List<JoinSteps>, Planned> whole) {
        if (planned.size() == hosts.size()) {
            return whole.apply(planned);
        }
        return one.plan(
                new PlanContext(first.ask(), first.seen(), then),
                hosts.get(planned.size()),
                joining -> planRemaining(
                        withPlannedMember(then, joining),
                        Stream.concat(planned.stream(), Stream.of(joining)).toList(),
                        one,
                        whole));
    }

    /// Adds a planned member. Its id is made up: it only becomes a name in the next one's `initial-cluster`, of which
    /// etcd compares the URLs.
    private static ClusterHealth.Clear withPlannedMember(ClusterHealth.Clear then, JoinSteps joining) {
        var member = Member.of(
                new MemberId(then.members().size() + 1),
                joining.place().memberName(),
                List.of(joining.peerUrl()),
                List.of(),
                false);
        var health = new TreeMap<>(then.health());
        health.put(
                member.id(),
                Objects.requireNonNull(
                        health.get(then.healthyVoters().getFirst().id())));
        var members = Stream.concat(then.members().stream(), Stream.of(member)).toList();
        return then.withMembers(members).withHealth(health).withAgreeing(Set.of());
    }
}
