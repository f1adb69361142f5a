package dev.quorate.runbooks.grow;

import dev.quorate.core.cluster.hosts.HostFocus;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.RefusalCode;
import dev.quorate.core.plan.Remark;
import dev.quorate.core.plan.Remarks;
import dev.quorate.core.remedy.BotCommand;
import dev.quorate.core.remedy.Remedy;
import dev.quorate.runbooks.guards.HostWarnings;
import dev.quorate.runbooks.guards.JoinPlanner;
import dev.quorate.runbooks.steps.JoinSteps;
import dev.quorate.runbooks.steps.PlanContext;
import dev.quorate.runbooks.steps.RefusalFactory;
import dev.quorate.runbooks.steps.SequentialJoinPlanner;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// The plan shared by `add member`, `add members` and `promote proxy`: stop each new host's unit, join it as a
/// learner, promote it, and remove our files.
final class GrowthPlanner {
    private GrowthPlanner() {}

    static Plan plan(PlanContext now, String title, List<String> remarks, List<JoinSteps> joinings) {
        var places = joinings.stream().map(joining -> joining.place().focus()).toList();
        var steps = new ArrayList<>(List.of(now.snapshotStep()));
        steps.addAll(new SequentialJoinPlanner(
                        now, places.stream().map(HostFocus::address).toList())
                .steps(joinings, JoinSteps::joinAsNewHost));
        var all = new Remarks.Builder();
        if (now.needsSecondVoter()) {
            all.add(
                    Remark.Kind.WARNING,
                    describeSecondVoter(now, joinings.getFirst().place().address()));
        }
        all.addAll(remarks);
        now.forecast(steps).warning().ifPresent(warning -> all.add(warning + " Add one more member afterwards."));
        all.addAll(HostWarnings.of(now.seen()));
        return now.plan(title, places, all.build(), steps);
    }

    private static String describeSecondVoter(PlanContext now, Address second) {
        var lone = now.health().voters().getFirst().address();
        return "The cluster has no quorum from the moment " + second + " is added until etcd has started there."
                + " If it does not start, repair that host and say `retry`. Otherwise say `abort`, and then "
                + BotCommand.recover(lone).losing(List.of(second)) + " with that host switched off. No data is lost.";
    }

    static Planned planUnlessProxy(RefusalFactory refusals, JoinSteps joining, Function<JoinSteps, Planned> plan) {
        var host = joining.place().address();
        return JoinPlanner.explainNotAProxy(joining.place()).isEmpty()
                ? refusals.refuse(
                        RefusalCode.WRONG_MEMBER_ROLE,
                        host + " is a proxy: its data directory has a `proxy` folder.",
                        Remedy.ofCommand(BotCommand.promoteProxy(host)))
                : plan.apply(joining);
    }

    /// Returns a remark if the member joins under a name that its own settings will change at its next restart.
    static List<String> remarkOnRename(JoinSteps joining, String name) {
        var lasting = joining.place().memberName();
        return lasting.equals(name)
                ? List.of()
                : List.of("The member joins as " + name + ". After its next restart, its name will be " + lasting
                        + ", because that is the name in its own settings.");
    }
}
