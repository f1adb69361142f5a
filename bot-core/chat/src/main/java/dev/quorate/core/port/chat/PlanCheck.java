package dev.quorate.core.port.chat;

import dev.quorate.core.approval.PlanProof;

/// Whether a chat shows a whole plan at this moment.

public sealed interface PlanCheck {
    record Shown(PlanProof proof) implements PlanCheck {}

    /// `why` is the end of a sentence.
    record NotShown(String why) implements PlanCheck {}
}
