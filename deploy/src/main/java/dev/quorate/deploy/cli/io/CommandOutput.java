package dev.quorate.deploy.cli.io;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.chat.console.ConsoleProtocol;
import dev.quorate.core.mask.SecretMask;
import dev.quorate.deploy.setup.SetupDialog;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;

/// The program's output: results go to `out`, errors to `err`. Each method returns the matching exit code.
public record CommandOutput(PrintStream out, PrintStream err) {
    public int print(List<String> lines) {
        // `out` itself flushes after each line, and a list can have thousands.
        var buffered = new PrintWriter(out, false, out.charset());
        lines.forEach(buffered::println);
        buffered.flush();
        return ExitCode.GOOD;
    }

    /// Prints the JSON objects, one per line, or else the lines for people. Both are about clusters, and are masked.
    public int print(boolean json, List<ObjectNode> objects, List<String> lines) {
        var masked = json
                ? objects.stream().map(object -> ConsoleProtocol.mask(object).toString())
                : lines.stream().map(SecretMask::apply);
        return print(masked.toList());
    }

    /// Reports a usage or configuration error.
    public int usageError(String line) {
        err.println(line);
        return ExitCode.USAGE;
    }

    /// Says something that is not part of the result.
    public void note(String line) {
        err.println("quorate: " + line);
    }

    public int fail(String line) {
        err.println("quorate: " + line);
        return ExitCode.BAD;
    }

    public ProgressIndicator showProgress(String what) {
        return new ProgressIndicator(err, what);
    }

    /// Without a terminal, `System.console()` returns null in Java 25, as it did before 22.
    public static boolean isTerminal() {
        return Optional.ofNullable(System.console())
                .map(java.io.Console::isTerminal)
                .orElse(false);
    }

    public static boolean hasColor() {
        return isTerminal()
                && System.getenv().getOrDefault("NO_COLOR", "").isEmpty()
                && !"dumb".equals(System.getenv("TERM"));
    }

    public SetupDialog dialog() {
        return new SetupDialog(
                out,
                Optional.ofNullable(System.console()).filter(java.io.Console::isTerminal),
                what -> showProgress(what)::close);
    }
}
