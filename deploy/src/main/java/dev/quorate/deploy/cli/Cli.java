package dev.quorate.deploy.cli;

import dev.quorate.core.notice.TextEscaper;
import dev.quorate.core.port.Clock;
import dev.quorate.deploy.setup.CannotSetUp;
import dev.quorate.deploy.wiring.SystemClock;
import dev.quorate.deploy.yaml.InvalidValue;
import java.io.PrintStream;
import org.slf4j.LoggerFactory;

/// Runs one command line. A failure prints a short message on stderr, never a stack trace.
public final class Cli {
    private final Streams streams;
    private final Clock clock = new SystemClock();

    public Cli(PrintStream out, PrintStream err) {
        streams = new Streams(out, err);
    }

    /// Returns the exit code.
    public int run(String... arguments) {
        if (arguments.length == 0) {
            return streams.misused(CommandList.WELCOME);
        }
        try {
            return CommandList.parse(clock, streams, arguments).run();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Exit.BAD;
        } catch (WrongUsage e) {
            return streams.misused("quorate: " + TextEscaper.escapeLine(String.valueOf(e.getMessage()))
                    + "\nUsage and examples: " + e.helpCommand());
        } catch (InvalidValue e) {
            return streams.misused(String.join("\n", e.lines()));
        } catch (CannotSetUp e) {
            streams.failed(TextEscaper.escapeLine(String.valueOf(e.getMessage())));
            return e.isMisuse() ? Exit.USAGE : Exit.BAD;
        } catch (RuntimeException | Error e) {
            LoggerFactory.getLogger(Cli.class).debug("internal error", e);
            return streams.failed("Internal error (" + e.getClass().getSimpleName()
                    + "). With QUORATE_LOG=debug, Quorate prints the details for a bug report.");
        }
    }
}
