package dev.quorate.host;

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
record Command(Script script, List<String> arguments, Input input, Optional<Command> after, String walDirectory) {
    /// Sets the log directory of a member that keeps its log apart from its data. Scripts read it as `QUORATE_WAL`.
    Command withLogIn(String directory) {
        return new Command(script, arguments, input, after, directory);
    }

    /// A script's stdin: a text, one of our files unchanged, or questions that depend on the script's answers.
    sealed interface Input permits Text, Contents, Questions {
        void into(OutputStream stdin) throws IOException;
    }

    record Text(String text) implements Input {
        @Override
        public void into(OutputStream stdin) throws IOException {
            stdin.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    record Contents(Path file) implements Input {
        @Override
        public void into(OutputStream stdin) throws IOException {
            var _ = Files.copy(file, stdin);
        }
    }

    /// Exit statuses of `timeout`, which ends a script that takes too long.
    static final int TIMED_OUT = 124;

    static final int KILLED = 137;

    /// The host times out this much before we do, so that its answer still arrives.
    private static final Duration WAY_BACK = Duration.ofMillis(250);

    private static final Duration AT_LEAST = Duration.ofMillis(200);

    Command {
        arguments = List.copyOf(arguments);
    }

    static Command of(Script script, String... arguments) {
        return new Command(script, List.of(arguments), new Text(""), Optional.empty(), "");
    }

    Command withInput(Input stdin) {
        return new Command(script, arguments, stdin, after, walDirectory);
    }

    /// Returns a command that reports how this one ended and then observes the host, in one SSH command with one
    /// deadline.
    Command thenLook(Command look) {
        return new Command(script, arguments, input, Optional.of(look), walDirectory);
    }

    /// Writes the script's stdin: the start signal, if the script waits for one, and then its input.
    /// The host ignores a signal that takes longer than `holds` to arrive.
    void feed(OutputStream stdin, Duration holds) throws IOException {
        if (script.changes()) {
            stdin.write(("go " + holds.toMillis() / 10 + "\n").getBytes(StandardCharsets.US_ASCII));
        }
        input.into(stdin);
    }

    /// Returns the script text, which is made only of our fixed texts. Values that vary by call are never part of it.
    private String text() {
        var text = script.changes() ? Script.READY.text() + script.text() : script.text();
        return after.map(look -> "(\n" + text + ")\n" + Script.AFTER_ACT.text()
                        + look.script().text())
                .orElse(text);
    }

    /// Returns the line that sshd hands to the login shell. The host ends the command when the time is over, even if
    /// the connection is gone. That time starts when sudo lets the command through, which may be late, so an action
    /// then waits for our start signal.
    String line(String user, Duration remaining) {
        var atMost = remaining.minus(WAY_BACK);
        return asRoot(user) + "timeout -k 1 " + seconds(atMost.compareTo(AT_LEAST) < 0 ? AT_LEAST : atMost)
                + (walDirectory.isEmpty() ? "" : " env QUORATE_WAL=" + quoted(walDirectory)) + " sh -c "
                + quoted(text()) + " " + script.title() + words();
    }

    /// Returns the line for a script that runs until its stdin ends. Its first argument is the host's time of day in
    /// nanoseconds, read before anything else. `timeout` only ends a forgotten script.
    String endlessLine(String user, Duration atMost) {
        return "exec sh -c "
                + quoted("exec " + asRoot(user) + "timeout -k 1 " + seconds(atMost)
                        + " sh -c \"$0\" follow \"$(date +%s%N)\" \"$@\"")
                + " " + quoted(script.text()) + words();
    }

    /// Quotes a value for a shell. Inside single quotes, only the closing quote has a meaning.
    static String quoted(String value) {
        return "'" + value.replace("'", "'\\''") + "'";
    }

    private String words() {
        return Stream.concat(arguments.stream(), after.stream().flatMap(look -> look.arguments().stream()))
                .map(argument -> " " + quoted(argument))
                .collect(Collectors.joining());
    }

    private static String asRoot(String user) {
        return user.equals("root") ? "" : "sudo -n ";
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%d.%03d", time.toSeconds(), time.toMillisPart());
    }
}
