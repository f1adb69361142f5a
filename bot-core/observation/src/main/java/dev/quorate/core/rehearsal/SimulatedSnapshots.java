package dev.quorate.core.rehearsal;

import dev.quorate.core.cluster.members.Alarm;
import dev.quorate.core.cluster.snapshots.Snapshot;
import dev.quorate.core.port.CallOutcome;
import dev.quorate.core.port.Clock;
import dev.quorate.core.text.Sha256;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;

/// The snapshots that were kept, by file name, the newest last. Guarded by its cluster.
final class SimulatedSnapshots {
    private static final Pattern FILE_NAME = Pattern.compile("[A-Za-z0-9_-][A-Za-z0-9._-]{0,199}");

    private final Clock clock;
    private final LinkedHashMap<String, Snapshot> byFileName = new LinkedHashMap<>();

    SimulatedSnapshots(Clock clock) {
        this.clock = clock;
    }

    CallOutcome save(String file, long revision, long bytes, List<Alarm> alarms) {
        if (!FILE_NAME.matcher(file).matches()) {
            return new CallOutcome.Refused("\"" + file + "\" is no name for a snapshot file.");
        }
        if (byFileName.containsKey(file)) {
            return new CallOutcome.Refused("There is a snapshot " + file + " already, and I overwrite none.");
        }
        var sha256 = Sha256.of("snapshot of revision " + revision + (alarms.isEmpty() ? "" : alarms));
        byFileName.put(
                file,
                Snapshot.of(clock.now(), "snapshots/" + file, bytes, sha256, revision)
                        .withAlarms(alarms));
        return new CallOutcome.Done(List.of("saved " + file));
    }

    /// The newest first.
    List<Snapshot> snapshots() {
        return byFileName.sequencedValues().reversed().stream().toList();
    }
}
