package dev.quorate.host.script;

import dev.quorate.core.settings.ShellWords;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One run of a script, with its arguments and stdin. `after` runs in the same shell if the script succeeded.
public record ScriptCommand(
        HostScript script, List<String> arguments, Input input, Optional<ScriptCommand> after, String walDirectory) {
    /// Sets the log directory of a member that keeps its log apart from its data. Scripts read it as `QUORATE_WAL`.
    public ScriptCommand withWalDirectory(String directory) {
        return new ScriptCommand(script, arguments, input, after, directory);
    }

    /// A script's stdin: a text, one of our files unchanged, or questions that depend on the script's answers.
    public sealed interface Input permits TextInput, FileInput, ScriptRequests {
        void writeTo(OutputStream stdin) throws IOException;
    }

    public record TextInput(String text) implements Input {
        @Override
        public void writeTo(OutputStream stdin) throws IOException {
            stdin.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    public record FileInput(Path file) implements Input {
        @Override
        public void writeTo(OutputStream stdin) throws IOException {
            var _ = Files.copy(file, stdin);
        }
    }

    /// Exit statuses of `timeout`, which ends a script that takes too long.
    public static final int EXIT_TIMED_OUT = 124;

    public static final int EXIT_KILLED = 137;

    /// The host times out this much before we do, so that its answer still arrives.
    private static final Duration REPLY_MARGIN = Duration.ofMillis(250);

    private static final Duration MIN_TIMEOUT = Duration.ofMillis(200);

    public ScriptCommand {
        arguments = List.copyOf(arguments);
    }

    public static ScriptCommand of(HostScript script, String... arguments) {
        return new ScriptCommand(script, List.of(arguments), new TextInput(""), Optional.empty(), "");
    }

    public ScriptCommand withInput(Input stdin) {
        return new ScriptCommand(script, arguments, stdin, after, walDirectory);
    }

    /// Returns a command that reports how this one ended and then observes the host, in one SSH command with one
    /// deadline.
    public ScriptCommand thenObserve(ScriptCommand observation) {
        return new ScriptCommand(script, arguments, input, Optional.of(observation), walDirectory);
    }

    /// Writes the script's stdin: the start signal, if the script waits for one, and then its input.
    /// The host ignores a signal that takes longer than `holds` to arrive.
    public void writeStdin(OutputStream stdin, Duration signalValidity) throws IOException {
        if (script.changesHost()) {
            stdin.write(("go " + signalValidity.toMillis() / 10 + "\n").getBytes(StandardCharsets.US_ASCII));
        }
        input.writeTo(stdin);
    }

    /// Returns the script text, which is made only of our fixed texts. Values that vary by call are never part of it.
    private String scriptText() {
        var text = script.changesHost() ? HostScript.READY.text() + script.text() : script.text();
        return after.map(observation -> "(\n" + text + ")\n" + HostScript.AFTER_ACT.text()
                        + observation.script().text())
                .orElse(text);
    }

    /// Returns the line that sshd hands to the login shell. The host ends the command when the time is over, even if
    /// the connection is gone. That time starts when sudo lets the command through, which may be late, so an action
    /// then waits for our start signal.
    public String toShellLine(String user, Duration remaining) {
        var atMost = remaining.minus(REPLY_MARGIN);
        return sudoPrefix(user) + "timeout -k 1 "
                + formatSeconds(atMost.compareTo(MIN_TIMEOUT) < 0 ? MIN_TIMEOUT : atMost)
                + (walDirectory.isEmpty() ? "" : " env QUORATE_WAL=" + ShellWords.quoteAlways(walDirectory)) + " sh -c "
                + ShellWords.quoteAlways(scriptText()) + " " + script.title() + quoteArguments();
    }

    /// Returns the line for a script that runs until its stdin ends. Its first argument is the host's time of day in
    /// nanoseconds, read before anything else. `timeout` only ends a forgotten script.
    public String toStreamingShellLine(String user, Duration atMost) {
        return "exec sh -c "
                + ShellWords.quoteAlways("exec " + sudoPrefix(user) + "timeout -k 1 " + formatSeconds(atMost)
                        + " sh -c \"$0\" follow \"$(date +%s%N)\" \"$@\"")
                + " " + ShellWords.quoteAlways(script.text()) + quoteArguments();
    }

    /// Returns the command for a container. It reads the script from stdin, because a command is part of a URL, and
    /// proxies refuse long ones.
    public List<String> toContainerCommand() {
        var wal = walDirectory.isEmpty() ? "" : " QUORATE_WAL=" + ShellWords.quoteAlways(walDirectory);
        var loader = "QUORATE_IN_POD=yes" + wal + "; eval \"$(dd bs="
                + scriptText().getBytes(StandardCharsets.UTF_8).length + " count=1 iflag=fullblock status=none)\"";
        return Stream.concat(Stream.of("sh", "-c", loader, script.title()), arguments.stream())
                .toList();
    }

    /// Writes what the command for a container reads first.
    public void writeScript(OutputStream stdin) throws IOException {
        stdin.write(scriptText().getBytes(StandardCharsets.UTF_8));
        stdin.flush();
    }

    private String quoteArguments() {
        return Stream.concat(
                        arguments.stream(), after.stream().flatMap(observation -> observation.arguments().stream()))
                .map(argument -> " " + ShellWords.quoteAlways(argument))
                .collect(Collectors.joining());
    }

    private static String sudoPrefix(String user) {
        return user.equals("root") ? "" : "sudo -n ";
    }

    private static String formatSeconds(Duration time) {
        return String.format(Locale.ROOT, "%d.%03d", time.toSeconds(), time.toMillisPart());
    }
}
