package dev.quorate.runbooks.grow;

import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.ClusterCheck;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Step;
import dev.quorate.runbooks.steps.HostWarnings;
import dev.quorate.runbooks.steps.Joining;
import dev.quorate.runbooks.steps.PlanContext;
import java.util.ArrayList;
import java.util.List;

/// The plan shared by `add member` and `promote proxy`: stop the new host's unit, join it as a learner, promote it,
/// and remove our files.
final class Growth {
    private Growth() {}

    static Plan plan(PlanContext now, String title, List<String> remarks, Joining joining) {
        var voters = now.health().voters().size() + 1;
        Check stranger = new ClusterCheck.NobodyAt(joining.peerUrl());
        var steps = new ArrayList<Step>();
        steps.add(now.backup());
        steps.add(joining.fence(stranger));
        steps.addAll(joining.toVoter());
        steps.add(now.verifyHealth(voters));
        steps.addAll(joining.tidy());
        var all = new ArrayList<>(remarks);
        now.forecast(steps).warning().ifPresent(warning -> all.add(warning + " Add one more afterwards."));
        all.addAll(HostWarnings.of(now.seen()));
        return now.plan(title, List.of(joining.place().focus()), all, steps);
    }

    /// Returns a remark if the member joins under a name that its own settings will change at its next restart.
    static List<String> renaming(Joining joining, String name) {
        var lasting = joining.place().unit().memberName();
        return lasting.equals(name)
                ? List.of()
                : List.of("The member joins as " + name + ". After its next restart it is called " + lasting
                        + ", as its own settings say.");
    }
}
