package dev.quorate.snapshot;

import dev.quorate.core.port.Cancellation;
import dev.quorate.core.port.RestoreTester;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/// A private folder and the programs that run in it. Neither outlives the bot, even if that is killed: shells wait on
/// pipes from the bot, and the kernel closes those.
final class ScratchFolder implements Closeable {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final int SIGKILL_EXIT_CODE = 128 + 9;
    private static final Pattern NO_MEMORY = Pattern.compile("cannot allocate memory|out of memory");
    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);
    private static final int MAX_OUTPUT_BYTES = 64 << 10;

    /// Removes the folder unless the bot says that it has. A dying program may add a last file, hence twice.
    private static final String CLEANUP_SCRIPT = """
        trap '' HUP INT TERM
        read -r _ || { rm -rf -- "$1"; sleep 1; rm -rf -- "$1"; }
        """;

    /// Runs a program, and kills it when stdin ends. If memory runs out, the kernel takes the program and not the bot.
    private static final String SUPERVISOR_SCRIPT = """
        exec 3<&0
        ( { echo 1000 >/proc/self/oom_score_adj; } 2>/dev/null; exec "$@" ) </dev/null 3<&- &
        child=$!
        ( trap '' HUP INT TERM; read -r _ <&3; kill -9 "$child" ) >/dev/null 2>&1 &
        watcher=$!
        exec 2>/dev/null
        wait "$child"
        code=$?
        kill -9 "$watcher"
        wait "$watcher"
        exit "$code"
        """;

    private final Path folder;
    private final Process cleaner;
    private final List<Process> processes = new ArrayList<>();

    ScratchFolder(Path parent) throws IOException {
        Files.createDirectories(parent);
        // Only its owner can enter a temporary directory.
        folder = Files.createTempDirectory(parent, "drill-").toAbsolutePath();
        cleaner = isolatedProcess(List.of("/bin/sh", "-c", CLEANUP_SCRIPT, "quorate-drill", folder.toString()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
    }

    /// etcd reads every flag from the environment too, so the bot's own could point it at a real cluster.
    static ProcessBuilder isolatedProcess(List<String> command) {
        var builder = new ProcessBuilder(command);
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/bin:/bin");
        if (System.getProperty("os.arch").equals("aarch64")) {
            // etcd 3.4 demands it.
            builder.environment().put("ETCD_UNSUPPORTED_ARCH", "arm64");
        }
        return builder;
    }

    Path folder() {
        return folder;
    }

    /// A program's output stays in the folder, because it may hold keys of the cluster.
    record ChildProcess(String name, Process process, Path out, Path errors) {

        /// Waits until the program ends or the test is canceled. Returns whether it succeeded.
        boolean awaitSuccess(Cancellation cancellation) throws IOException, InterruptedException {
            do {
                cancellation.throwIfCanceled();
            } while (!process.waitFor(POLL_INTERVAL));
            throwIfOutOfMemory();
            return process.exitValue() == 0;
        }

        /// For a program that has ended.
        void throwIfOutOfMemory() throws IOException {
            if (process.exitValue() == SIGKILL_EXIT_CODE) {
                throw new RestoreTester.OutOfMemory(name + " got signal 9, so it was probably OOM-killed");
            }
            if (process.exitValue() != 0
                    && NO_MEMORY.matcher(readHead(errors) + findErrorLine()).find()) {
                throw new RestoreTester.OutOfMemory(name + " ran out of memory");
            }
        }

        /// Go's traces can be so long that their cause is not in the end of the file.
        private static String readHead(Path file) throws IOException {
            try (var in = Files.newInputStream(file)) {
                return new String(in.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
            }
        }

        /// Whether it has ended after a short wait.
        boolean hasEnded() throws InterruptedException {
            return process.waitFor(POLL_INTERVAL);
        }

        String readOutput() throws IOException {
            return readTail(out);
        }

        /// Returns the line that best says why it failed. A trace of Go follows the line that matters.
        String findErrorLine() throws IOException {
            var lines = readTail(errors).lines().filter(line -> !line.isBlank()).toList();
            return lines.stream()
                    .filter(Pattern.compile("^(panic|fatal error|Error): |\"level\":\"(fatal|panic)\"")
                            .asPredicate())
                    .findFirst()
                    .or(() -> lines.reversed().stream().findFirst())
                    .orElse("exit code " + process.exitValue());
        }

        private static String readTail(Path file) throws IOException {
            try (var in = Files.newInputStream(file)) {
                in.skipNBytes(Math.max(0, Files.size(file) - MAX_OUTPUT_BYTES));
                return new String(in.readNBytes(MAX_OUTPUT_BYTES), StandardCharsets.UTF_8);
            }
        }
    }

    ChildProcess start(Path program, List<String> arguments) throws IOException {
        var name = String.valueOf(program.getFileName());
        var out = folder.resolve(name + ".out");
        var errors = folder.resolve(name + ".errors");
        var command = new ArrayList<>(List.of("/bin/sh", "-c", SUPERVISOR_SCRIPT, "quorate-drill", program.toString()));
        command.addAll(arguments);
        var process = isolatedProcess(command)
                .directory(folder.toFile())
                .redirectOutput(out.toFile())
                .redirectError(errors.toFile())
                .start();
        processes.removeIf(old -> !old.isAlive());
        processes.add(process);
        return new ChildProcess(name, process, out, errors);
    }

    /// If this fails or is interrupted, the cleaner does the rest.
    @Override
    public void close() throws IOException {
        try (var word = cleaner.getOutputStream()) {
            for (var process : processes) {
                process.getOutputStream().close();
            }
            for (var process : processes) {
                process.waitFor(EXIT_TIMEOUT);
            }
            deleteRecursively(folder);
            word.write('\n');
            word.flush();
            cleaner.waitFor(EXIT_TIMEOUT);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    /// Follows no links. Whatever somebody else removes meanwhile is no failure.
    static void deleteRecursively(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            for (var name : Objects.requireNonNullElse(path.toFile().list(), new String[0])) {
                deleteRecursively(path.resolve(name));
            }
        }
        Files.deleteIfExists(path);
    }
}
