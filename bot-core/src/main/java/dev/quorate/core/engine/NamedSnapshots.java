package dev.quorate.core.engine;

import dev.quorate.core.backup.SnapshotSupply;
import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.cluster.ScheduleState;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.notice.Notice;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.port.Incoming;
import java.util.List;

/// Gets the snapshot that an ask names, before the cluster is looked at.
final class NamedSnapshots {
    private final Notifier notifier;
    private volatile SnapshotSupply supply = SnapshotSupply.NONE;

    NamedSnapshots(Notifier notifier) {
        this.notifier = notifier;
    }

    void from(SnapshotSupply source) {
        supply = source;
    }

    ScheduleState state(ClusterName cluster) {
        return supply.state(cluster);
    }

    /// A stranger's preview fetches nothing. A script takes the first answer for the last, so it is told no progress.
    SnapshotSupply.Result obtain(Incoming incoming, ParsedCommand.Wanted wanted, ClusterName cluster, boolean isKnown)
            throws InterruptedException {
        if (!(wanted.slots().get("SNAPSHOT") instanceof Ask.ForName(var word)) || !isKnown) {
            return new SnapshotSupply.Ready(List.of());
        }
        return supply.obtain(cluster, word, text -> {
            if (!notifier.isLive(incoming.place())) {
                notifier.tell(incoming.place(), new Notice.Answered(text));
            }
        });
    }
}
