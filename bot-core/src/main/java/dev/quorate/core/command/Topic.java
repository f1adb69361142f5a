package dev.quorate.core.command;

/// What a question in somebody's own words is about. The situation chooses the answer: the open plan, the diagnosis,
/// or the last incident. The topic only decides which part of it comes first, so a wrong guess costs little.
public enum Topic {
    /// How the cluster is now. Every complaint is about that.
    STATE,
    /// Whether the members vote and hold the same data.
    MEMBERS,
    /// The disk and the memory of hosts.
    RESOURCES,
    /// Why it happened, when, and for how long.
    CAUSE,
    /// Who has done what.
    HISTORY,
    /// A request for a summary.
    OVERVIEW,
    /// A question that was not understood.
    UNKNOWN,
    /// A plan as a whole, as `explain` asks.
    PLAN,
    /// A restore, which need not be the plan that is open or advised.
    RESTORE,
    STEPS,
    CLIENTS,
    DATA,
    RISK,
    UNDO,
    OLD_DATA,
    DURATION,
    APPROVAL;

    /// Whether an open plan answers it.
    public boolean isAnsweredByPlan() {
        return this != STATE && this != MEMBERS && this != RESOURCES && this != CAUSE;
    }
}
