package dev.quorate.runbooks.keys;

import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Detail;
import dev.quorate.core.plan.Planned;
import dev.quorate.runbooks.steps.BuiltInRunbook;
import java.util.Set;

/// Brings deleted keys back over etcd's API. It stops no member, and overwrites no key.
public final class RestoreKeys extends BuiltInRunbook {

    public RestoreKeys() {
        super("restore-keys", "restore keys PREFIX:KEYS from WHEN:SNAPSHOT", "bring deleted keys back");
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
