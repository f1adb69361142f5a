package dev.quorate.core.finding;

import java.util.Optional;
import java.util.function.Supplier;

/// The old and the new form of a [Question]'s method default to each other, so that either can be implemented and
/// either can be called. This ends the recursion if neither is implemented.
final class DefaultMethodGuard {
    private record Call(Question question, String method) {}

    private static final ScopedValue<Call> CURRENT_CALL = ScopedValue.newInstance();

    private DefaultMethodGuard() {}

    /// Returns the result of the other form, or nothing if that form has led back here.
    static <T> Optional<T> callUnlessRecursive(Question question, String method, Supplier<T> otherForm) {
        var call = new Call(question, method);
        return CURRENT_CALL.isBound() && CURRENT_CALL.get().equals(call)
                ? Optional.empty()
                : Optional.of(ScopedValue.where(CURRENT_CALL, call).call(otherForm::get));
    }
}
