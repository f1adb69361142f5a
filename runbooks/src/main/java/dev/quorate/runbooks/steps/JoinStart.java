package dev.quorate.runbooks.steps;

import dev.quorate.core.cluster.members.ClusterId;
import dev.quorate.core.plan.Risk;
import dev.quorate.core.plan.Step;
import dev.quorate.core.plan.Undo;
import java.util.List;

/// The one start with other settings that makes an empty etcd a new member, and the way back to its usual settings.
/// [JoinSteps] puts the changes of the member list between these parts.
public sealed interface JoinStart permits SystemdJoin, PodJoin {
    /// Moves the old data aside. The step's undo puts it back, where that is possible.
    Step moveDataAside(String suffix);

    /// What a rollback does in place of that, once the old member is removed.
    Undo leaveWithoutMember();

    /// Comes first after the data is gone, for a host on which nothing would start etcd.
    List<Step> makeStartable();

    /// Puts the settings in place, and starts nothing.
    List<Step> prepare();

    /// `suffix` names the new data, if the undo moves that aside.
    Step start(Risk risk, String suffix);

    /// Waits for the learner, and restarts it where its usual settings need that. A restart costs nothing while the
    /// member has no vote.
    List<Step> settleLearner(Step catchUp);

    /// Removes what is left of the other settings, and verifies that.
    List<Step> cleanUp(ClusterId cluster, boolean wasLearner);

    /// What the card must say about this start.
    List<String> remarks();
}
