package dev.quorate.core.cluster;

import java.time.Instant;
import java.util.List;

/// A backup file that was verified when it was written: its trailing SHA-256 matches its content. `bytes` is the
/// file's size. `revision` is at least the store's revision when the stream began.
///
/// - `alarms`: those stored in it. A cluster that is restored from it starts with them raised
public record Snapshot(Instant at, String path, long bytes, String sha256, long revision, List<Alarm> alarms) {
    public Snapshot {
        alarms = List.copyOf(alarms);
    }

    public Snapshot(Instant at, String path, long bytes, String sha256, long revision) {
        this(at, path, bytes, sha256, revision, List.of());
    }

    public Snapshot with(List<Alarm> stored) {
        return new Snapshot(at, path, bytes, sha256, revision, stored);
    }

    public String fileName() {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
