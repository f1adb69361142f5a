package dev.quorate.chat.console.client;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/// The client of `quorate chat`, for a person at a terminal or a script with one or more commands.
///
/// `in` supplies a script's commands, `out` gets its output, and `err` gets messages about the connection.
public record ConsoleClient(ClientOptions options, InputStream in, PrintStream out, PrintStream err) {
    /// The command that means: read the commands from standard input.
    public static final String STDIN_ARGUMENT = "-";

    /// Runs to the end and returns the exit code.
    public int run() {
        try {
            var command = options.command();
            if (command.isEmpty()) {
                return InteractiveSession.runOnTerminal(options);
            }
            return command.get().equals(STDIN_ARGUMENT) ? runStdinCommands() : runCommand(command.get());
        } catch (BotUnreachableException e) {
            return reportUnreachable(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ChatExitCode.TIMED_OUT;
        }
    }

    /// Like `run`, for a pipe that the user has not declared to hold commands. Until it has one, the room is printed.
    public int runOnPipe() {
        var buffered = new BufferedInputStream(in);
        try {
            IdlePipeListener.listenUntilInput(buffered, options, out);
        } catch (BotUnreachableException e) {
            return reportUnreachable(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ChatExitCode.TIMED_OUT;
        }
        return new ConsoleClient(options, buffered, out, err).run();
    }

    /// Sends the commands in order, even if one fails, and prints an empty line after each one's output. Returns the
    /// last exit code that was not `SUCCESS`.
    private int runStdinCommands() throws InterruptedException {
        var exit = ChatExitCode.SUCCESS;
        try (var lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8))) {
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                if (!line.isBlank()) {
                    var code = runCommand(line.strip());
                    exit = code == ChatExitCode.SUCCESS ? exit : code;
                    out.println();
                    out.flush();
                }
            }
            return exit;
        } catch (IOException e) {
            throw new UncheckedIOException("the standard input cannot be read", e);
        }
    }

    /// Sends one command and only reports a missing bot, which may be back for the next command.
    private int runCommand(String command) throws InterruptedException {
        try {
            return new ScriptSession(options, command, out, err).run();
        } catch (BotUnreachableException e) {
            return reportUnreachable(e);
        }
    }

    private int reportUnreachable(BotUnreachableException why) {
        err.println("quorate: " + why.getMessage());
        return ChatExitCode.USAGE;
    }
}
