package dev.quorate.core.port;

import java.io.IOException;

/// Cancels long work in the background. The work checks it several times a second.
public interface Cancellation {
    Cancellation NEVER = () -> {};

    /// Throws if the work must end now. The message is a clause for people.
    void throwIfCanceled() throws IOException;

    /// Nothing is wrong, but something else comes first. The work is done again later.
    class Preempted extends IOException {
        private static final long serialVersionUID = 1;

        public Preempted(String why) {
            super(why);
        }
    }
}
