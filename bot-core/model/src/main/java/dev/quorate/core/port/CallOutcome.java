package dev.quorate.core.port;

import java.util.List;

/// The result of a mutating call that was made exactly once.
public sealed interface CallOutcome {
    /// The call succeeded. `notes` are the other side's messages, for people.
    record Done(List<String> notes) implements CallOutcome {
        public Done {
            notes = List.copyOf(notes);
        }
    }

    /// A definite refusal: nothing was changed. `why` is one sentence that includes what to do about it.
    record Refused(String why) implements CallOutcome {}

    /// A definite but temporary refusal (`unhealthy cluster` in the first seconds after a reconnect, a learner that is
    /// not in sync yet). Nothing was changed, and the same call may be repeated later.
    record NotNow(String why) implements CallOutcome {}

    /// The call may or may not have taken effect: a timeout, a broken connection, a lost leader. Never treat it as a
    /// refusal.
    record Unknown(String why) implements CallOutcome {}
}
