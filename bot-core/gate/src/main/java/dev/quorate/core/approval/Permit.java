package dev.quorate.core.approval;

import dev.quorate.core.plan.Digest;
import dev.quorate.core.plan.Plan;
import java.util.List;

/// The right to run one plan. Only this package creates one, from a request and its votes. `gate.ClusterPorts`, the
/// only holder of the ports that change a cluster or a host, asks for it with every action.
public final class Permit {
    private final Request request;
    private final List<Vote.Yes> votes;

    Permit(Request request, List<Vote.Yes> votes) {
        this.request = request;
        this.votes = List.copyOf(votes);
    }

    public Plan plan() {
        return request.plan();
    }

    public Digest digest() {
        return request.digest();
    }

    public List<Vote.Yes> votes() {
        return votes;
    }

    @Override
    public String toString() {
        return "permit for " + digest() + " by "
                + String.join(", ", votes.stream().map(Vote::person).toList());
    }
}
