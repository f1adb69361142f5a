package dev.quorate.core.engine;

import dev.quorate.core.advice.Advice;
import dev.quorate.core.advice.Advisor;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.cluster.OpenRun;
import dev.quorate.core.observe.DetailedLook;
import dev.quorate.core.plan.Detail;
import java.util.List;
import java.util.Set;

/// Asks the advisor about a run that is about to halt, with the stored data and the past that `diagnose` has too.
record HaltDiagnosis(DetailedLook closer, FurthestSeen past, Planning planning) {
    Advice of(ClusterState seen, OpenRun halting) throws InterruptedException {
        var cluster = closer.cluster().inventory();
        var examined = past.recall(closer.with(Set.of(Detail.ALL_STORED_DATA, Detail.CAUSES), seen), cluster);
        return new Advisor(planning.of(cluster), examined.with(examined.exam().beside(List.of(halting)))).advice();
    }
}
