package dev.quorate.core.run;

import dev.quorate.core.approval.Vote;
import java.util.List;
import java.util.Locale;

/// The state of a run, as shown in cards, records and `--json`.
public enum RunState {
    /// Posted, not decided.
    WAITING,
    RUNNING,
    /// Paused between two steps because the bot shut down; continues automatically when the bot is back.
    PAUSED,
    /// It cannot go on without somebody's decision.
    NEEDS_PERSON,
    /// Somebody said stop; `resume` or `abort` go on from here.
    STOPPED,
    DONE,
    FAILED,
    DENIED,
    EXPIRED,
    /// The cluster is not in the state that the plan was made for.
    VOID;

    public boolean isOver() {
        return switch (this) {
            case WAITING, RUNNING, PAUSED, NEEDS_PERSON, STOPPED -> false;
            case DONE, FAILED, DENIED, EXPIRED, VOID -> true;
        };
    }

    /// Whether the run is permitted and not over, and so holds the cluster's lock.
    public boolean isUnderWay() {
        return this == RUNNING || this == PAUSED || this == NEEDS_PERSON || this == STOPPED;
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// Like `label`, and tells an aborted run from a failed one, and a withdrawn plan from a denied one.
    public String labelFor(Mark mark, List<Vote> votes) {
        if (this == FAILED && mark.isUndo()) {
            return "aborted";
        }
        return this == DENIED && Vote.findDenial(votes).isEmpty() ? "withdrawn" : label();
    }
}
