package dev.quorate.core.port;

import java.io.IOException;

/// Cancels long work in the background. The work checks it several times a second.
public interface Brake {
    Brake NEVER = () -> {};

    /// Throws if the work must end now. The message is a clause for people.
    void check() throws IOException;

    /// Nothing is wrong, but something else comes first. The work is done again later.
    class GaveWay extends IOException {
        private static final long serialVersionUID = 1;

        public GaveWay(String why) {
            super(why);
        }
    }
}
