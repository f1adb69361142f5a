package dev.quorate.deploy.cli.io;

import dev.quorate.core.port.Clock;
import dev.quorate.deploy.setup.SetupException;

/// One call of a command of `quorate`. The class also declares the command's [Usage].
public interface Command {
    /// Returns the exit code.
    int run() throws InterruptedException, SetupException;

    interface Factory {
        Command of(Arguments given, Clock clock, CommandOutput commandOutput);
    }
}
