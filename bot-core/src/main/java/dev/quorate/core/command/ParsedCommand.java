package dev.quorate.core.command;

import dev.quorate.core.cluster.ClusterName;
import dev.quorate.core.plan.Ask;
import dev.quorate.core.plan.Refusal;
import java.util.Map;
import java.util.Optional;

/// What a person's words mean.
public sealed interface ParsedCommand {
    /// A question: answered at once, changes nothing.
    record Question(Kind kind, Optional<ClusterName> cluster, String word) implements ParsedCommand {}

    /// `word` of a Question is the command to explain for HELP, the run or plan for STATUS and BRIEF, the
    /// version for UPGRADE, empty otherwise.
    enum Kind {
        HELP,
        HEALTH,
        MEMBERS,
        STATUS,
        BRIEF,
        WHOAMI,
        CLUSTERS,
        UPGRADE
    }

    /// A plan is wanted. `preview` shows it and asks nobody.
    record Wanted(
            String runbook,
            Optional<ClusterName> cluster,
            Map<String, Ask.Argument> slots,
            Optional<String> reason,
            boolean preview)
            implements ParsedCommand {
        public Wanted {
            slots = Map.copyOf(slots);
        }
    }

    /// A yes to a plan, named by the first characters of its digest.
    record Approve(String plan, Optional<String> reason, Optional<ClusterName> cluster) implements ParsedCommand {}

    record Deny(String plan, String reason) implements ParsedCommand {}

    record Withdraw(String plan) implements ParsedCommand {}

    /// Whether the plan still fits what is there; changes nothing.
    record Recheck(String plan) implements ParsedCommand {}

    /// A word to the run that is under way. `plan` is the one that is meant, where it was said.
    record Control(Order order, Optional<String> plan, Optional<ClusterName> cluster) implements ParsedCommand {}

    enum Order {
        STOP,
        RESUME,
        RETRY,
        ABORT
    }

    /// The text was not understood. `command` tells whether it begins as a command does.
    record NotUnderstood(Refusal refusal, boolean command) implements ParsedCommand {}
}
