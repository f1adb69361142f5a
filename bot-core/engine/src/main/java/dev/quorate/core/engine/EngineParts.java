package dev.quorate.core.engine;

import dev.quorate.core.approval.ApprovalPolicy;
import dev.quorate.core.intake.RateLimit;
import dev.quorate.core.plan.Runbook;
import dev.quorate.core.port.Clock;
import dev.quorate.core.port.chat.People;
import dev.quorate.core.port.store.CheckpointRecipients;
import dev.quorate.core.port.store.Store;
import dev.quorate.core.runner.ManagedCluster;
import java.util.List;

/// Everything the engine needs, supplied by the code that wires the bot.
public record EngineParts(
        List<ManagedCluster> clusters,
        List<Runbook> runbooks,
        ApprovalPolicy policy,
        People people,
        Store store,
        CheckpointRecipients witness,
        Clock clock,
        RateLimit rateLimit) {

    public EngineParts {
        clusters = List.copyOf(clusters);
        runbooks = List.copyOf(runbooks);
    }
}
