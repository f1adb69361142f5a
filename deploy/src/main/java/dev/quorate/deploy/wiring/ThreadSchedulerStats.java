package dev.quorate.deploy.wiring;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Reads from Linux how long the threads of a process were ready to run and had no CPU, whether for other work or for
/// a cgroup's quota.
final class ThreadSchedulerStats {
    private final Path procTaskFolder;
    private Map<Path, Long> lastNanosByThread = Map.of();

    /// `procTaskFolder` is a folder like /proc/self/task.
    ThreadSchedulerStats(Path procTaskFolder) {
        this.procTaskFolder = procTaskFolder;
    }

    /// Returns by how much their waiting has exceeded their running since the last call. Busy threads keep each other
    /// waiting for about as long as they run, which is no shortage. Zero if the kernel does not tell.
    Duration readExcessWait() {
        var now = new HashMap<Path, Long>();
        try (var threads = Files.newDirectoryStream(procTaskFolder)) {
            threads.forEach(thread -> readExcessNanos(thread).ifPresent(nanos -> now.put(thread, nanos)));
        } catch (IOException | DirectoryIteratorException _) {
            return Duration.ZERO;
        }
        var gained = now.entrySet().stream()
                .mapToLong(thread -> thread.getValue() - lastNanosByThread.getOrDefault(thread.getKey(), 0L))
                .sum();
        lastNanosByThread = now;
        return Duration.ofNanos(Math.max(0, gained));
    }

    /// The file begins with the nanoseconds on a CPU and those in the run queue. Empty if the thread has just ended.
    private static Optional<Long> readExcessNanos(Path thread) {
        try {
            var fields = Files.readString(thread.resolve("schedstat")).split(" ", -1);
            return fields.length < 3
                    ? Optional.empty()
                    : Optional.of(Long.parseLong(fields[1]) - Long.parseLong(fields[0]));
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }
}
