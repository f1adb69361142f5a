package dev.quorate.core.approval;

import java.util.List;
/// How the bot knew, at the moment of an approval, that a chat showed the whole plan. It is recorded with the vote, and
/// is not established again.
///
/// - `messages`: the chat's ids of the messages that hold the plan

public record PlanProof(String chat, Basis basis, List<String> messages) {
    public PlanProof {
        messages = List.copyOf(messages);
    }

    public enum Basis {
        /// The chat has accepted the messages, and nobody but the bot can edit them.
        DELIVERED,
        /// The vote came from a button of the card, which nobody but the bot can edit.
        CLICKED,
        /// The chat has confirmed that the messages are as the bot wrote them.
        CONFIRMED
    }
}
