package dev.quorate.core.layout;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.layout.StepLabel.StepRole;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.RestartCheck;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Steps that follow each other and have one purpose. Phases are derived from the steps, so a plan that an earlier
/// release stored has them too.
///
/// - `host`: the one host that all its steps work on, if there is one
public record PlanPhase(String name, Optional<String> host, int first, int last) {
    private enum Purpose {
        CHECK("Check"),
        BACK_UP("Back up"),
        HAND_OVER("Hand over"),
        STOP("Stop"),
        REPAIR("Repair"),
        RENEW("Renew"),
        COMPACT("Drop history"),
        DEFRAGMENT("Shrink"),
        DISARM("Disarm"),
        TAKE_OUT("Take out"),
        ALONE("Start alone"),
        UPLOAD("Upload"),
        RESTORE("Restore"),
        JOIN("Join"),
        START("Start"),
        RESTART("Restart"),
        TIDY("Clean up"),
        VERIFY("Verify");

        private final String title;

        Purpose(String title) {
            this.title = title;
        }
    }

    /// `host` tells two joins apart. It is empty where a phase may span hosts.
    private record StepGoal(Purpose purpose, Optional<String> host) {
        static StepGoal of(Purpose purpose) {
            return new StepGoal(purpose, Optional.empty());
        }
    }

    /// Returns the phases in order. Each step is in exactly one.
    public static List<PlanPhase> of(Plan plan) {
        var labels = IntStream.rangeClosed(1, plan.steps().size())
                .mapToObj(number -> StepLabel.of(plan, number))
                .toList();
        var goals = assignGoals(labels);
        markRestartPhases(plan, goals);
        markUploadPhases(goals);
        var phases = new ArrayList<PlanPhase>();
        var from = 0;
        for (var to = 1; to <= goals.size(); to++) {
            if (to == goals.size() || !goals.get(to).equals(goals.get(from))) {
                var goal = goals.get(from);
                var host = goal.purpose() == Purpose.VERIFY
                        ? Optional.<String>empty()
                        : findSingleHost(labels.subList(from, to));
                phases.add(new PlanPhase(nameOf(plan, goal), host, from + 1, to));
                from = to;
            }
        }
        return phases;
    }

    public boolean containsStep(int step) {
        return first <= step && step <= last;
    }

    /// `Rejoin 10.0.1.2`.
    public String title() {
        return name + host.map(" "::concat).orElse("");
    }

    static boolean hasRollingRestart(Plan plan) {
        return plan.steps().stream().anyMatch(step -> step.before() instanceof RestartCheck.ComesBack);
    }

    /// The restart of a running member is one phase, from the move of the lead until it has caught up.
    private static void markRestartPhases(Plan plan, List<StepGoal> goals) {
        var steps = plan.steps();
        for (var stop = 0; stop < steps.size(); stop++) {
            if (steps.get(stop).before() instanceof RestartCheck.ComesBack check) {
                var at = stop > 0 && steps.get(stop - 1).action().change() instanceof Change.MoveLeader
                        ? stop - 1
                        : stop;
                var restart =
                        new StepGoal(Purpose.RESTART, Optional.of(check.host().value()));
                do {
                    goals.set(at, restart);
                } while (!(steps.get(at++).after() instanceof RestartCheck.Steady));
                if (at < steps.size() && steps.get(at).after() instanceof RestartCheck.DependentsRun) {
                    goals.set(at, goals.get(stop));
                }
            }
        }
    }

    /// A cluster that serves gets the snapshot before it is stopped.
    private static void markUploadPhases(List<StepGoal> goals) {
        goals.subList(0, Math.max(0, goals.indexOf(StepGoal.of(Purpose.STOP))))
                .replaceAll(goal -> goal.purpose() == Purpose.RESTORE ? StepGoal.of(Purpose.UPLOAD) : goal);
    }

    private static List<StepGoal> assignGoals(List<StepLabel> labels) {
        var goals = new ArrayList<StepGoal>();
        var verifying = findVerificationStart(labels);
        for (var at = 0; at < labels.size(); at++) {
            var next = labels.stream()
                    .skip(at)
                    .filter(label -> label.part().determinesPhase())
                    .findFirst();
            var before = at == 0 ? Optional.<StepGoal>empty() : Optional.of(goals.getLast());
            var goal = at >= verifying ? StepGoal.of(Purpose.VERIFY) : chooseGoal(labels.get(at), before, next);
            var startsNothing = labels.stream().skip(at).noneMatch(label -> label.part() == StepRole.START);
            goals.add(goal.purpose() == Purpose.START && startsNothing ? before.orElse(goal) : goal);
        }
        return goals;
    }

    /// Returns the index of the first read-only step after the last step that changes a member.
    private static int findVerificationStart(List<StepLabel> labels) {
        var from = labels.size();
        for (var at = labels.size() - 1; at >= 0; at--) {
            var stepRole = labels.get(at).part();
            if (stepRole == StepRole.LOOK) {
                from = at;
            } else if (stepRole != StepRole.TIDY && stepRole != StepRole.PREPARE) {
                break;
            }
        }
        return from;
    }

    /// `now` is the goal of the step before. `next` is the first step from here on that names a phase.
    private static StepGoal chooseGoal(StepLabel step, Optional<StepGoal> now, Optional<StepLabel> next) {
        var served = next.filter(later -> later.host().equals(step.host()))
                .filter(later -> later.part() != StepRole.BACK_UP
                        && later.part() != StepRole.RESTORE
                        && later.part() != StepRole.RENEW)
                .map(later -> chooseGoal(later, Optional.empty(), Optional.empty()));
        var going = now.filter(goal -> goal.host().equals(step.host()));
        return switch (step.part()) {
            case BACK_UP -> StepGoal.of(Purpose.BACK_UP);
            case COMPACT -> StepGoal.of(Purpose.COMPACT);
            case DEFRAGMENT -> StepGoal.of(Purpose.DEFRAGMENT);
            case DISARM -> StepGoal.of(Purpose.DISARM);
            case REPAIR -> StepGoal.of(Purpose.REPAIR);
            case RESTORE -> StepGoal.of(Purpose.RESTORE);
            case RENEW -> new StepGoal(Purpose.RENEW, step.host());
            case TAKE_OUT -> new StepGoal(Purpose.TAKE_OUT, step.host());
            case JOIN -> new StepGoal(Purpose.JOIN, step.host());
            case ALONE -> new StepGoal(Purpose.ALONE, step.host());
            case HAND_OVER ->
                next.filter(later -> later.part() == StepRole.TAKE_OUT)
                        .map(later -> new StepGoal(Purpose.TAKE_OUT, later.host()))
                        .orElse(StepGoal.of(Purpose.HAND_OVER));
            case STOP -> going.or(() -> served).orElse(StepGoal.of(Purpose.STOP));
            case PREPARE -> served.or(() -> going).orElse(StepGoal.of(Purpose.START));
            case START -> going.orElse(StepGoal.of(Purpose.START));
            case TIDY -> now.orElse(StepGoal.of(Purpose.TIDY));
            case LOOK -> now.orElse(StepGoal.of(Purpose.CHECK));
        };
    }

    private static Optional<String> findSingleHost(List<StepLabel> labels) {
        var hosts = labels.stream()
                .flatMap(label -> label.host().stream())
                .distinct()
                .toList();
        return hosts.size() == 1 ? Optional.of(hosts.getFirst()) : Optional.empty();
    }

    private static String nameOf(Plan plan, StepGoal goal) {
        var wasMember = plan.start().seats().stream()
                .anyMatch(seat -> goal.host().equals(Optional.of(seat.address().value())));
        return goal.purpose() == Purpose.JOIN && wasMember ? "Rejoin" : goal.purpose().title;
    }
}
