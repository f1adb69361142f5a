package dev.quorate.core.cluster.snapshots;

import dev.quorate.core.annotation.Copyable;
import dev.quorate.core.cluster.members.ClusterName;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the running bot knows of a cluster's scheduled snapshots, beyond the files on its disk.
///
/// - `offSite`: empty until the off-site storage has answered
/// - `faults`: what is wrong now, each with its cause as a clause
/// - `notesWritten`: grows when the bot learns more of a file, so that readers know when to list the folder again
/// - `folder`: the absolute path of that folder
/// - `handedOver`: a file of another tool in it. It is looked for only while a restore may be needed
@Copyable
public record SnapshotScheduleState(
        Optional<OffSiteListing> offSite,
        Map<Fault, String> faults,
        long notesWritten,
        ChangeLogState changeLog,
        Optional<String> folder,
        Optional<String> handedOver)
        implements SnapshotScheduleStateBuilder.With {
    public static final SnapshotScheduleState UNKNOWN = new SnapshotScheduleState(
            Optional.empty(), Map.of(), 0, ChangeLogState.OFF, Optional.empty(), Optional.empty());

    public SnapshotScheduleState {
        faults = Map.copyOf(faults);
    }

    /// Names the folder of the cluster's snapshots in a sentence.
    public String describeFolder(ClusterName cluster) {
        return folder.map(path -> path + "/ on my machine")
                .orElse("snapshots/" + cluster + "/ in the folder that holds my database");
    }

    /// What the off-site storage held when it last answered. Each path is a bare file name.
    public record OffSiteListing(String place, Instant at, List<Snapshot> copies) {
        public OffSiteListing {
            copies = List.copyOf(copies);
        }
    }

    public enum Fault {
        /// A snapshot is overdue.
        LATE,
        /// Copies fail or are overdue. The clause begins with the off-site storage's name and a colon.
        COPY,
        /// The last restore test did not finish, or they are suspended.
        RESTORE_TEST,
        /// Snapshots on the bot's disk cannot be tested or deleted.
        FOLDER
    }
}
