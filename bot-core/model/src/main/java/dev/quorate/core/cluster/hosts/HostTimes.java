package dev.quorate.core.cluster.hosts;

import dev.quorate.core.cluster.logs.LogLine;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// When things happened on a host, by its own clock.
///
/// - `ready`: when etcd last became ready, if that was searched for beyond the last lines of its log
/// - `files`: etcd's program, settings, certificates and keys, by path
/// - `lifecycle`: of a unit that has started lately, the lines of the last half hour in which etcd became ready, and
///   those of systemd; the oldest first
public record HostTimes(
        Optional<Instant> booted, Optional<Instant> ready, Map<String, File> files, List<LogLine> lifecycle) {
    public static final HostTimes UNKNOWN = new HostTimes(Optional.empty(), Optional.empty(), Map.of(), List.of());

    public HostTimes {
        files = Map.copyOf(files);
        lifecycle = List.copyOf(lifecycle);
    }

    /// `changed` also counts a new owner or mode, and a file that was put there with an old date, as packages do.
    public record File(Instant changed, long bytes) {}

    public Optional<File> of(String path) {
        return Optional.ofNullable(files.get(path));
    }
}
