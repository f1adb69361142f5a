package dev.quorate.core.delivery.chat;

import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import java.util.Optional;
import java.util.function.Supplier;

/// The refusals for an account or a room that a chat does not confirm as eligible.
///
/// - `chat`: as people call it
/// - `room`: the sentence that says where to go instead
public record AccountRefusals(String chat, String room) {
    /// The chat gave no usable answer to a question. Caches keep no exception, so the next one is asked again.
    public static final class LookupException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final String advice;

        public LookupException(String why) {
            this(why, "try again in a minute");
        }

        /// - `advice`: for the operator who runs `quorate check`
        LookupException(String why, String advice) {
            super(why);
            this.advice = advice;
        }

        String advice() {
            return advice;
        }
    }

    public static Optional<Refusal> refuse(RefusalCode code, String why, String instead) {
        return Optional.of(new Refusal(code, "I did not count this.", why, instead));
    }

    public Optional<Refusal> inDirectMessage() {
        return refuse(
                RefusalCode.WRONG_ROOM,
                "Votes and commands do not count in direct messages, because nobody else sees them.",
                room);
    }

    public Optional<Refusal> inUnknownRoom() {
        return refuse(RefusalCode.WRONG_ROOM, "I do not know the " + chat + " channel that this came from.", room);
    }

    /// Returns the verdict of `lookups`, or a refusal if one of them got no usable answer.
    public Optional<Refusal> refuseUnlessConfirmed(Supplier<Optional<Refusal>> lookups) {
        try {
            return lookups.get();
        } catch (LookupException e) {
            return refuse(
                    RefusalCode.CHAT_UNAVAILABLE,
                    "I could not look up the account or the channel in " + chat + " (" + e.getMessage() + ").",
                    "Try again in a minute.");
        }
    }
}
