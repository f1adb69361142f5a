package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.setup.CannotSetUp;

/// One call of a command of `quorate`. The class also declares the command's [Usage].
interface Command {
    /// Returns the exit code.
    int run() throws InterruptedException, CannotSetUp;

    interface Factory {
        Command of(Arguments given, Clock clock, Streams streams);
    }
}
