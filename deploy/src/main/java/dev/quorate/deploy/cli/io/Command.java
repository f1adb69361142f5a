package dev.quorate.deploy.cli.io;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.setup.CannotSetUp;

/// One call of a command of `quorate`. The class also declares the command's [Usage].
public interface Command {
    /// Returns the exit code.
    int run() throws InterruptedException, CannotSetUp;

    interface Factory {
        Command of(Arguments given, Clock clock, CommandOutput commandOutput);
    }
}
