package dev.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.core.port.ContainerShell;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Runs a container's commands on this machine, and never as root.
record LocalContainerShell(List<String> prefix, Tools tools) implements ContainerShell {
    private static final String NAMELESS_USER = "61001";

    enum Tools {
        GNU,
        /// Debian's static BusyBox runs its own applets, whatever the PATH is.
        BUSYBOX
    }

    /// Gives `folder` to the user that the commands run as.
    static LocalContainerShell owning(Path folder, Tools tools) throws IOException, InterruptedException {
        var prefix = new ArrayList<String>();
        var busybox = folder.resolve("busybox");
        if (!Files.exists(busybox)) {
            Files.copy(Path.of(System.getenv().getOrDefault("QUORATE_BUSYBOX", "/bin/busybox")), busybox);
        }
        if (System.getProperty("user.name").equals("root")) {
            new ProcessBuilder("chown", "-R", NAMELESS_USER, folder.toString())
                    .start()
                    .waitFor();
            prefix.addAll(List.of("setpriv", "--reuid=" + NAMELESS_USER, "--regid=" + NAMELESS_USER, "--clear-groups"));
        }
        if (tools == Tools.BUSYBOX) {
            prefix.add(busybox.toString());
        }
        return new LocalContainerShell(prefix, tools);
    }

    @Override
    public Result run(List<String> command, Input stdin, Output stdout, Duration deadline) {
        var builder = new ProcessBuilder(new ArrayList<>(prefix))
                .directory(Path.of("/").toFile());
        command.stream().map(this::hideOtherPrograms).forEach(builder.command()::add);
        try {
            var process = builder.start();
            CompletableFuture.delayedExecutor(deadline.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(process.toHandle()::destroyForcibly);
            var writer = Thread.ofPlatform().daemon().start(() -> write(stdin, process));
            stdout.readFrom(process.getInputStream());
            process.getInputStream().transferTo(OutputStream.nullOutputStream());
            var err = new String(process.getErrorStream().readAllBytes(), UTF_8);
            var status = process.onExit().join().exitValue();
            writer.interrupt();
            return new Exited(status, err);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Takes the PATH out of the script, or this machine would supply what BusyBox lacks.
    private String hideOtherPrograms(String word) {
        return tools == Tools.BUSYBOX
                ? word.replace("status=none)", "status=none | sed 's|^PATH=[^;]*|PATH=/none|')")
                : word;
    }

    private static void write(Input stdin, Process process) {
        try (var sink = process.getOutputStream()) {
            stdin.writeTo(sink);
        } catch (IOException _) {
            // The command has ended.
        }
    }
}
