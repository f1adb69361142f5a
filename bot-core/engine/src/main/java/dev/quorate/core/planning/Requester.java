package dev.quorate.core.planning;

import dev.quorate.core.approval.Person;
import dev.quorate.core.cluster.ClusterState;
import dev.quorate.core.command.ParsedCommand;
import dev.quorate.core.observe.access.ClusterReader;
import dev.quorate.core.plan.Plan;
import dev.quorate.core.plan.Planned;
import dev.quorate.core.plan.Refusal;
import java.util.Optional;

/// Whoever has asked for a plan, and what only the receiver of the message can answer for the planner.
public interface Requester {
    ParsedCommand.PlanRequest command();

    /// The message as it was typed.
    String text();

    /// Empty for somebody who is not in the configuration, and may only preview.
    Optional<Person> person();

    ClusterReader cluster();

    void tellProgress(String text);

    /// Unlike progress, this also reaches a terminal.
    void tellOfWait(String text);

    /// Refuses if a run is under way on the same etcd, under another entry of the configuration.
    Optional<Refusal> refuseIfBusy(ClusterState seen) throws InterruptedException;

    /// Returns the plan, or a refusal with the code `SECOND_PERSON_NEEDED`.
    Planned requireApprovers(Plan plan);

    ClusterState observeAsForQuestion() throws InterruptedException;
}
