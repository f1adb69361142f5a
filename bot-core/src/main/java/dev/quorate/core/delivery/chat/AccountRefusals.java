package dev.quorate.core.delivery.chat;

import dev.quorate.core.plan.Refusal;
import dev.quorate.core.plan.RefusalCode;
import java.util.Optional;

/// The refusals for an account or a room that a chat does not confirm as eligible.
///
/// - `chat`: as people call it
/// - `room`: the sentence that says where to go instead
public record AccountRefusals(String chat, String room) {
    /// The chat did not answer a question. Caches keep no exception, so the next one is asked again.
    public static final class LookupException extends RuntimeException {
        private static final long serialVersionUID = 1;

        private final String error;

        public LookupException(String why) {
            this(why, "");
        }

        /// - `error`: the chat's own word
        public LookupException(String why, String error) {
            super(why);
            this.error = error;
        }

        public String error() {
            return error;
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

    public Optional<Refusal> afterFailedLookup(LookupException failure) {
        return refuse(
                RefusalCode.ACCOUNT_NOT_TRUSTED,
                chat + " did not tell me who this account is and where this was said: " + failure.getMessage() + ".",
                "Say it again in a minute. If that fails too, run `quorate check` on the bot's host.");
    }
}
