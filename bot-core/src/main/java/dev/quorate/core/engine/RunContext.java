package dev.quorate.core.engine;

import dev.quorate.core.plan.Planner;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.Inventory;
import dev.quorate.core.port.Store;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/// What the runs of all clusters share. `planners` tell which advice for a halted run would be refused.
record RunContext(
        Ledger recorder,
        ApproverCheck approvers,
        Store store,
        Function<Inventory, Planner> planners,
        Clock clock,
        BooleanSupplier goingDown) {
    FurthestSeen revisions() {
        return new FurthestSeen(store.sightings(), recorder.lineages());
    }
}
