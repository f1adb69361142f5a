package dev.quorate.core.notice;

import dev.quorate.core.assessment.safety.Change;
import dev.quorate.core.cluster.members.Address;
import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.PodAction;
import dev.quorate.core.run.RunProgress;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Says what an aborted recovery has done with the member that it started alone.
final class AbortedRecoveryText {
    private AbortedRecoveryText() {}

    /// Whether the run has started a member alone, or has tried to.
    static boolean wasStartedAlone(RunProgress progress) {
        return IntStream.rangeClosed(1, progress.begun())
                .anyMatch(number -> startAloneActionAt(progress, number).isPresent());
    }

    /// Returns sentences with a leading space each, or an empty string unless the rollback has ended at the lone
    /// start. `stopped` are the hosts on which the rollback could not start etcd again.
    static String of(RunProgress progress, Set<Address> stopped) {
        var number = progress.mark().step();
        if (number < 1
                || !progress.isRollbackLimit(number)
                || startAloneActionAt(progress, number).isEmpty()) {
            return "";
        }
        var start = startAloneActionAt(progress, number).orElseThrow();
        if (progress.left().contains(number + 1) && start instanceof PodAction) {
            return " I did not roll back the data on " + start.host() + ", and its pod is still held.";
        }
        return progress.left().contains(number + 1)
                ? " I did not roll back the data on " + start.host()
                        + ", and force-new-cluster may still be set there. Do not add a member until"
                        + " that setting is removed. To find the drop-in that sets it, run `systemctl cat "
                        + start.effects().starts().orElseThrow().unit() + "` there."
                : " " + start.host()
                        + (stopped.contains(start.host())
                                ? " is the only member, and force-new-cluster is no longer set."
                                : " keeps running alone, without force-new-cluster.")
                        + " I did not roll back its data.";
    }

    private static Optional<Action.OnHost> startAloneActionAt(RunProgress progress, int number) {
        return progress.plan()
                .step(number)
                .action()
                .as(Action.OnHost.class)
                .filter(action -> action.change() instanceof Change.StandAlone);
    }
}
