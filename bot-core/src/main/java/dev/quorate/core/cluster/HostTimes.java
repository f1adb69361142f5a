package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// When things happened on a host, by its own clock.
///
/// - `ready`: when etcd last became ready, if that was searched for beyond the last lines of its log
/// - `files`: etcd's program, settings, certificates and keys, by path
public record HostTimes(Optional<Instant> booted, Optional<Instant> ready, Map<String, File> files) {
    public static final HostTimes UNKNOWN = new HostTimes(Optional.empty(), Optional.empty(), Map.of());

    public HostTimes {
        files = Map.copyOf(files);
    }

    /// `changed` also counts a new owner or mode, and a file that was put there with an old date, as packages do.
    public record File(Instant changed, long bytes) {}

    public Optional<File> of(String path) {
        return Optional.ofNullable(files.get(path));
    }
}
