package dev.quorate.core.keyvalue;

import dev.quorate.core.text.Amounts;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/// The deadline of a job that reads all keys. Each reader of a database, of the change log and of etcd checks it as it
/// goes. It is bound to the job's thread, so that no layer in between can forget to pass it on.
public record ReadDeadline(Duration limit, BooleanSupplier hasPassed) {
    private static final ScopedValue<ReadDeadline> CURRENT = ScopedValue.newInstance();

    /// The message is a clause for people.
    public static final class Passed extends IOException {
        private static final long serialVersionUID = 1;

        Passed(Duration limit) {
            super("reading them took more than " + Amounts.inWords(limit));
        }
    }

    public <T, X extends Throwable> T applyTo(ScopedValue.CallableOp<T, X> job) throws X {
        return ScopedValue.where(CURRENT, this).call(job);
    }

    /// Throws if this thread's job must end. It does nothing outside of a job.
    public static void check() throws IOException {
        if (!CURRENT.isBound()) {
            return;
        }
        if (Thread.currentThread().isInterrupted()) {
            throw new InterruptedIOException("I am shutting down");
        }
        if (CURRENT.get().hasPassed.getAsBoolean()) {
            throw new Passed(CURRENT.get().limit);
        }
    }
}
