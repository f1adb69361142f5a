package dev.quorate.core.delivery.chat;

import java.time.Duration;
import java.util.function.Function;

/// The result of a call to a chat. Failures are values too, because each kind is handled differently.
public sealed interface Result<T> {
    /// An outcome that says what to do next: go on, wait, or give up. `ChatCaller` turns the other two into one of
    /// these.
    sealed interface Resolved<T> extends Result<T> {}

    record Done<T>(T value) implements Resolved<T> {}

    /// The call must wait for this time.
    record Later<T>(Duration retryAfter) implements Resolved<T> {}

    /// The chat could not be reached: nothing happened.
    record Unreached<T>(String why) implements Result<T> {}

    /// The chat refused the call, and would refuse it again.
    record Refused<T>(String error, String whatToDo, Scope reach) implements Resolved<T> {}

    /// The call broke off in flight, so it may or may not have taken effect.
    record Unknown<T>(String why) implements Result<T> {}

    /// The scope of a refusal.
    enum Scope {
        /// This one call; another one may pass.
        MESSAGE,
        /// The chat otherwise works, and does not say whether the refusal is about this call or the channel.
        UNCLEAR,
        /// Everything in this thread: it is gone, or closed to us.
        THREAD,
        /// Everything in this channel.
        CHANNEL,
        /// Everything but a private answer to a command: the bot is not part of this conversation, and cannot join
        /// it.
        CONVERSATION,
        /// Everything with this token.
        ACCOUNT
    }

    /// Makes the next call if this one succeeded.
    default <R> Result<R> flatMap(Function<T, Result<R>> next) {
        return switch (this) {
            case Done<T>(var value) -> next.apply(value);
            case Later<T>(var pause) -> new Later<>(pause);
            case Unreached<T>(var why) -> new Unreached<>(why);
            case Unknown<T>(var why) -> new Unknown<>(why);
            case Refused<T>(var error, var whatToDo, var scope) -> new Refused<>(error, whatToDo, scope);
        };
    }

    default <R> Result<R> map(Function<T, R> change) {
        return flatMap(value -> new Done<>(change.apply(value)));
    }
}
