package dev.quorate.core.run;

import java.util.Locale;

/// Why a run needs a person, or has ended without its work. Scripts go by `id()`, which never changes.
public enum HaltCode {
    /// A check or a guard before a step did not hold.
    PRECONDITION_FAILED,
    PREFLIGHT_FAILED,
    /// etcd or the host refused the action, or said "not now" too often.
    ACTION_REFUSED,
    /// The start of etcd could lose data, or a fact for that check is missing.
    START_REFUSED,
    /// The action had no effect several times, or was interrupted and is not repeated unasked.
    ACTION_WITHOUT_EFFECT,
    /// The check after a step did not hold in time.
    VERIFICATION_FAILED,
    /// The cluster lacks data that it had before the run, or that the source of a recovery or a restore had.
    DATA_MISSING,
    /// A step failed before the bot was restarted. The audit record has the cause only as text.
    STEP_FAILED,
    OUTCOME_UNKNOWN,
    /// The cluster differs from the plan in a way that no step explains.
    CLUSTER_CHANGED,
    /// A host has rebooted, and what the boot took cannot be put back.
    HOST_REBOOTED,
    /// An undo would lose what clients have written to the restored cluster.
    UNDO_WOULD_LOSE_WRITES,
    /// The approval has expired, or somebody who gave it does not count any more.
    APPROVAL_LAPSED,
    /// The cluster was removed from the configuration or added again, or the rule for approvals has changed.
    CONFIGURATION_CHANGED,
    /// The audit record is an older copy, and may lack later events of the run.
    RECORD_OUTDATED,
    INTERNAL_ERROR;

    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
