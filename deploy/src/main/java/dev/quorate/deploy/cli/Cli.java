package dev.quorate.deploy.cli;

import dev.quorate.core.port.Clock;
import dev.quorate.core.text.TextEscaper;
import dev.quorate.deploy.cli.io.CommandOutput;
import dev.quorate.deploy.cli.io.ExitCode;
import dev.quorate.deploy.cli.io.UsageException;
import dev.quorate.deploy.setup.SetupException;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.deploy.yaml.ConfigException;
import java.io.PrintStream;
import org.slf4j.LoggerFactory;

/// Runs one command line. A failure prints a short message on stderr, never a stack trace.
public final class Cli {
    private final CommandOutput commandOutput;
    private final Clock clock = new SystemClock();

    public Cli(PrintStream out, PrintStream err) {
        commandOutput = new CommandOutput(out, err);
    }

    /// Returns the exit code.
    public int run(String... arguments) {
        if (arguments.length == 0) {
            return commandOutput.usageError(CommandList.WELCOME);
        }
        try {
            return CommandList.parse(clock, commandOutput, arguments).run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ExitCode.BAD;
        } catch (UsageException e) {
            return commandOutput.usageError("quorate: " + TextEscaper.escapeLine(String.valueOf(e.getMessage()))
                    + "\nUsage and examples: " + e.helpCommand());
        } catch (ConfigException e) {
            return commandOutput.usageError(String.join("\n", e.lines()));
        } catch (SetupException e) {
            commandOutput.fail(TextEscaper.escapeLine(String.valueOf(e.getMessage())));
            return e.isMisuse() ? ExitCode.USAGE : ExitCode.BAD;
        } catch (RuntimeException | Error e) {
            LoggerFactory.getLogger(Cli.class).debug("internal error", e);
            return commandOutput.fail("Internal error (" + e.getClass().getSimpleName()
                    + "). With QUORATE_LOG=debug, Quorate prints the details for a bug report.");
        }
    }
}
