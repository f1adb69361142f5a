package dev.quorate.runbooks.keys;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planned;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import java.util.Set;

/// Undoes the changes of some keys over etcd's API: deleted keys return, overwritten ones get their earlier value, and
/// created ones go. It stops no member, and loses no later write.
public final class RevertKeys extends BuiltInRunbook {

    public RevertKeys() {
        super(
                "revert-keys",
                "revert keys PREFIX:KEYS from WHEN:SNAPSHOT [to END:SNAPSHOT] [only KIND:NAME] [including"
                        + " changed:NAME]",
                "undo wrong writes");
    }

    @Override
    public Set<Detail> details() {
        return Set.of(Detail.DATABASES, Detail.DELETED_KEYS);
    }

    @Override
    public boolean touchesMembers() {
        return false;
    }

    @Override
    public Planned plan(Ask ask, ClusterState seen) {
        return KeyPlanner.plan(ask, phrase(), seen);
    }
}
