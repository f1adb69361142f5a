package dev.quorate.runbooks.care;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planned;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import java.util.Set;

/// Makes room below the quota: compacts, defragments, disarms NOSPACE, and proves that with a write. Unlike
/// `defragment cluster` it does not wait for a member that is down, because writes may be refused meanwhile.
public final class FreeSpace extends BuiltInRunbook {
    public FreeSpace() {
        super("free-space", "free space", "compact, defragment and disarm the alarm NOSPACE");
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.USAGE, Detail.KEY_HISTORY);
    }

    @Override
    public boolean touchesMembers() {
        return false;
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return DefragmentSchedule.planIfAllowed(ask, seen, now -> new FreeSpacePlanner(now).plan());
    }
}
