package dev.quorate.runbooks.steps;

import dev.quorate.core.plan.Action;
import dev.quorate.core.plan.Check;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.List;

/// The one start with force-new-cluster that makes a survivor the only member, and the way back to its usual settings.
public sealed interface LoneStart permits SystemdLoneStart, PodLoneStart {

    /// What is started, for the title of that step.
    String subject();

    /// Puts the settings in place once `before` holds, and starts nothing.
    List<Step> prepare(Check before);

    Action start();

    /// What an undo does before it moves the data of a start that has failed.
    List<Action> stop();

    /// Restarts a member that may have served clients, with all its data and its usual settings.
    Undo restartAsUsual(String words);

    /// Takes force-new-cluster away from a member for which `serves` holds. That is a point of no return, for the
    /// reason `whyFinal`.
    List<Step> dropOverride(Check serves, String whyFinal);
}
