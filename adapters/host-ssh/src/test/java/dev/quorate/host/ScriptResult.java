package dev.quorate.host;

import dev.quorate.contract.SmallDisk;
import dev.quorate.core.testing.Await;
import dev.quorate.host.script.HostScript;
import dev.quorate.host.script.ScriptCommand;
import dev.quorate.host.ssh.ReadySignal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Consumer;

/// The result of a script that ran locally, with the exact line that sshd would pass to a login shell.
public record ScriptResult(int status, String out, String err) {
    /// For a script that is meant to run out of time.
    public static final Duration SHORT = Duration.ofMillis(900);

    public static ScriptResult of(HostScript script, String... arguments) throws IOException, InterruptedException {
        return of(ScriptCommand.of(script, arguments), Await.DEADLINE);
    }

    public static ScriptResult of(ScriptCommand command, Duration time) throws IOException, InterruptedException {
        return ofLine(command.toShellLine("root", time), process -> feed(process, command));
    }

    public static ScriptResult of(SmallDisk disk, ScriptCommand command) throws IOException, InterruptedException {
        return ofLine(disk.limits(command.toShellLine("root", Await.DEADLINE)), process -> feed(process, command));
    }

    /// Runs the command with a stdin that stays open and delivers no data.
    public static ScriptResult unfed(ScriptCommand command, Duration time) throws IOException, InterruptedException {
        return ofLine(command.toShellLine("root", time), process -> {
            begin(process);
            process.onExit().join();
        });
    }

    /// Runs a changed form of the command's line.
    public static ScriptResult ofLine(String line, ScriptCommand command) throws IOException, InterruptedException {
        return ofLine(line, process -> feed(process, command));
    }

    private static ScriptResult ofLine(String line, Consumer<Process> feeding)
            throws IOException, InterruptedException {
        var process = new ProcessBuilder("sh", "-c", line).start();
        var feeder = Thread.ofVirtual().start(() -> feeding.accept(process));
        new ReadySignal().readFrom(process.getInputStream());
        var out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        var err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        var status = process.waitFor();
        feeder.join();
        return new ScriptResult(status, out, err);
    }

    private static void begin(Process process) {
        try {
            process.getOutputStream().write("go\n".getBytes(StandardCharsets.US_ASCII));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void feed(Process process, ScriptCommand command) {
        try (var stdin = process.getOutputStream()) {
            command.writeStdin(stdin, Await.DEADLINE);
        } catch (IOException e) {
            // A script that ends without reading all input reports the reason itself.
        }
    }
}
